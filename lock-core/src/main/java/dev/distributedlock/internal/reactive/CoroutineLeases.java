/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.internal.reactive;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.CallParts;
import dev.distributedlock.internal.call.Enclosing;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.ContinuationInterceptor;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.CoroutineDispatcher;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import kotlinx.coroutines.reactor.ReactorContext;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.util.context.Context;

/**
 * The locked call that a coroutine belongs to, for the annotation and for
 * {@code withLock}. While the coroutine runs on a thread, the {@link LockContext} of that
 * thread contains its leases. Child coroutines inherit it, and so do those that Spring's
 * proxies start.
 */
// Spring runs a proxied suspending function as a coroutine without a parent, which a
// canceled caller does not await. Each coroutine is therefore registered as a part of the
// work before its first line runs. One that is canceled earlier never runs, unless it is
// unconfined: it then checks for a cancellation before it is registered. See start().
public final class CoroutineLeases extends AbstractCoroutineContextElement
		implements ThreadContextElement<LockContext.Scope> {

	private static final CoroutineContext.Key<CoroutineLeases> KEY = new CoroutineContext.Key<>() {
	};

	private static final boolean REACTOR_IS_PRESENT = isPresent("kotlinx.coroutines.reactor.ReactorContext");

	private final Call call;

	private final Set<Job> registered = ConcurrentHashMap.newKeySet();

	/** The coroutine of the locked function. */
	private final CompletableFuture<Job> first = new CompletableFuture<>();

	/** Stands for that coroutine while a thread starts it. */
	private final AtomicReference<CallParts.@Nullable Part> starting = new AtomicReference<>();

	/**
	 * Creates the element for the coroutines of a call.
	 * @param call the call
	 */
	public CoroutineLeases(Call call) {
		super(KEY);
		this.call = call;
		call.runsAsCoroutine(UnconfinedLoop::isRunning);
	}

	private static boolean isPresent(String type) {
		try {
			Class.forName(type, /* initialize= */ false, CoroutineLeases.class.getClassLoader());
			return true;
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return false;
		}
	}

	/**
	 * Returns what a coroutine must add to its context to run as a call. The publishers
	 * that it awaits then share the locks as well.
	 * @param context the context of the coroutine
	 * @param call the call
	 * @return the elements to add
	 */
	public static CoroutineContext elementsFor(CoroutineContext context, Call call) {
		CoroutineLeases element = new CoroutineLeases(call);
		return REACTOR_IS_PRESENT ? element.plus(Reactor.with(context, call)) : element;
	}

	/**
	 * Returns what a coroutine inherits, which may come from a locked publisher.
	 * @param context the context of the coroutine
	 * @return the innermost call, and the leases
	 */
	public static Enclosing of(CoroutineContext context) {
		CoroutineLeases element = context.get(KEY);
		Enclosing ofPublisher = REACTOR_IS_PRESENT ? Reactor.enclosing(context) : Enclosing.NONE;
		if (element == null || element.call.forNested().equals(ofPublisher)) {
			return ofPublisher;
		}
		Set<LockLease> all = new LinkedHashSet<>(ofPublisher.leases());
		all.addAll(element.call.forNested().leases());
		return new Enclosing(List.copyOf(all), Objects.requireNonNullElse(ofPublisher.call(), element.call));
	}

	/**
	 * Returns the element that a coroutine lacks, because it was started as a publisher.
	 * That keeps the Reactor context of a call, but drops all other elements.
	 * @param context the context of the coroutine
	 * @return the element, or {@code null} if nothing is missing
	 */
	public static @Nullable CoroutineLeases missingFrom(CoroutineContext context) {
		CoroutineLeases element = context.get(KEY);
		Call call = of(context).call();
		return (call == null || (element != null && element.call == call)) ? null : new CoroutineLeases(call);
	}

	/**
	 * Lets a coroutine request a lock. It may have been resumed on the thread of a
	 * holder, whose leases are hidden.
	 * @param context the context of the coroutine
	 * @return a scope that must be closed by the current thread, before it suspends
	 */
	public static LockContext.Scope enterCaller(CoroutineContext context) {
		return CallContext.runCoroutine(of(context), isUnconfined(context), UnconfinedLoop::isRunning);
	}

	/**
	 * Returns whether a coroutine runs on any thread that resumes it. The flow of a
	 * publisher does not count: as for any subscriber, that thread has usually started
	 * it.
	 * @param context the context of the coroutine
	 * @return {@code true} for {@code Dispatchers.Unconfined} and its like
	 */
	public static boolean isUnconfined(CoroutineContext context) {
		return context.get(ContinuationInterceptor.Key) instanceof CoroutineDispatcher dispatcher
				&& !dispatcher.isDispatchNeeded(context) && !(REACTOR_IS_PRESENT && Reactor.isSubscription(context));
	}

	/**
	 * Returns whether a coroutine runs in one of Spring's reactive transactions.
	 * @param context the context of the coroutine
	 * @return {@code true} also if that transaction is suspended
	 */
	public static boolean isInTransaction(CoroutineContext context) {
		return REACTOR_IS_PRESENT && Reactor.hasTransaction(context);
	}

	/**
	 * Runs code of the call outside its coroutines, such as the advice that starts them.
	 * @param context the context of these coroutines
	 * @return a scope that must be closed by the current thread
	 */
	public LockContext.Scope enter(CoroutineContext context) {
		return CallContext.runCoroutine(this.call.forNested(), isUnconfined(context), UnconfinedLoop::isRunning);
	}

	/**
	 * Starts the coroutine of a locked function, unless its call has been canceled. A
	 * call that is canceled or fails in the meantime keeps its locks until the coroutine
	 * is registered.
	 * @param context the context of the coroutine
	 * @param start starts the coroutine
	 * @return {@code false} if it was not started
	 */
	public static boolean start(CoroutineContext context, Runnable start) {
		CoroutineLeases element = context.get(KEY);
		if (element == null) {
			start.run();
			return true;
		}
		CallParts.Part part = element.call.parts().add(element.call.parts().cutShortFromNow());
		try {
			element.replaceStart(part);
			// Read after the part has begun, so that a later cancellation finds the part.
			if (element.call.isCanceled()) {
				return false;
			}
			start.run();
			return true;
		}
		finally {
			part.end();
		}
	}

	private void replaceStart(CallParts.@Nullable Part next) {
		CallParts.Part previous = this.starting.getAndSet(next);
		if (previous != null) {
			previous.end();
		}
	}

	/**
	 * Makes a coroutine part of the call's work, unless it already is.
	 * @param context the context of the coroutine
	 */
	public void register(CoroutineContext context) {
		Job job = context.get(Job.Key);
		if (job != null && this.registered.add(job)) {
			CallParts.Part part = this.call.parts().add(job::isCancelled);
			job.invokeOnCompletion((cause) -> {
				if (cause instanceof CancellationException) {
					this.call.parts().cutShort();
				}
				this.registered.remove(job);
				part.end();
				return Unit.INSTANCE;
			});
			this.first.complete(job);
			// The thread may go on to run other coroutines, which can wait for the lock.
			replaceStart(null);
		}
	}

	/**
	 * Cancels the coroutine of the locked function, now or before its first line. The
	 * operators between its publisher and its caller can lose a cancellation, and it
	 * would then be mistaken for background work.
	 */
	public void cancelFirst() {
		var ignored = this.first.thenAccept((job) -> job.cancel(null));
	}

	@Override
	public LockContext.Scope updateThreadContext(CoroutineContext context) {
		register(context);
		return enter(context);
	}

	@Override
	public void restoreThreadContext(CoroutineContext context, LockContext.Scope scope) {
		scope.close();
	}

	/** Separate, because {@code withLock} does not need Reactor. */
	private static final class Reactor {

		/** The key of a transaction, by name because this module does not use Spring. */
		private static final String TRANSACTION = "org.springframework.transaction.reactive.TransactionContext";

		static Enclosing enclosing(CoroutineContext context) {
			return ReactorLeases.of(of(context));
		}

		static boolean hasTransaction(CoroutineContext context) {
			return of(context).stream()
				.anyMatch((entry) -> entry.getKey() instanceof Class<?> key && key.getName().equals(TRANSACTION));
		}

		static boolean isSubscription(CoroutineContext context) {
			return context.get(Job.Key) instanceof Subscription;
		}

		static CoroutineContext with(CoroutineContext context, Call call) {
			return new ReactorContext(ReactorLeases.put(of(context), call.forNested()));
		}

		private static Context of(CoroutineContext context) {
			ReactorContext element = context.get(ReactorContext.Key);
			return (element != null) ? element.getContext() : Context.empty();
		}

	}

}
