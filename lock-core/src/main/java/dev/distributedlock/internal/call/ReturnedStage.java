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
package dev.distributedlock.internal.call;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * An unfinished stage that a call has returned, whatever type it declares. The call keeps
 * its locks until the stage completes.
 */
// The caller gets another future, which completes after the release. Code that reacts to
// it therefore finds the lock free, and it can report a lost lock. Canceling it does not
// cancel the stage, since that would release the lock while the work continues.
public final class ReturnedStage {

	/**
	 * The packages whose futures callers only know as {@link CompletableFuture}. A caller
	 * may cast any other stage to its own type, and so gets the stage itself.
	 */
	private static final List<String> REPLACEABLE = List.of("java.", "jdk.", "reactor.");

	private final Object returned;

	private final CompletableFuture<@Nullable Object> work;

	private final Consumer<@Nullable Object> check;

	private final CompletableFuture<@Nullable Object> result = new CompletableFuture<>();

	private ReturnedStage(Object returned, CompletableFuture<@Nullable Object> work, Consumer<@Nullable Object> check) {
		this.returned = returned;
		this.work = work;
		this.check = check;
	}

	/**
	 * Observes the result of a call.
	 * @param returned the result
	 * @param check checks the value with which a stage completes
	 * @return {@code null} unless the result is an unfinished stage
	 */
	public static @Nullable ReturnedStage of(@Nullable Object returned, Consumer<@Nullable Object> check) {
		if (!(returned instanceof CompletionStage<?> stage)) {
			return null;
		}
		CompletableFuture<@Nullable Object> work = new CompletableFuture<>();
		try {
			stage.whenComplete((value, failure) -> complete(work, value, failure));
		}
		// The completion of a custom stage may not be observable.
		catch (RuntimeException ex) {
			return null;
		}
		return work.isDone() ? null : new ReturnedStage(returned, work, check);
	}

	/**
	 * Checks the result of a blocking call, and takes over its locks if that is an
	 * unfinished stage.
	 * @param held the locks, which the caller still closes
	 * @param returned the result
	 * @param check checks any other result, and the value of the stage
	 * @return the result for the caller
	 */
	public static @Nullable Object resultOf(LeaseGroup held, @Nullable Object returned,
			Consumer<@Nullable Object> check) {
		ReturnedStage stage = of(returned, check);
		if (stage == null) {
			check.accept(returned);
			return returned;
		}
		Runnable endPart = beginPart(stage.result);
		LeaseGroup kept = held.handOver();
		stage.thenRelease(() -> {
			endPart.run();
			return kept.closeAsync();
		});
		return stage.forCaller();
	}

	/**
	 * Makes a stage part of the enclosing publisher or coroutine, if there is one.
	 * @param result the future that the caller gets
	 * @return what to run when the stage has completed
	 */
	public static Runnable beginPart(CompletableFuture<?> result) {
		Call enclosing = CallContext.call();
		// A coroutine that is canceled while it awaits the result cancels only the
		// result.
		return (enclosing != null) ? enclosing.parts().add(() -> result.isDone() || enclosing.isCanceled())::end
				: Timeline.NO_TASK;
	}

	/**
	 * Returns what the caller gets instead of the stage.
	 * @return an object of each type that the caller can expect
	 */
	public Object forCaller() {
		return REPLACEABLE.stream().anyMatch(this.returned.getClass().getName()::startsWith) ? this.result
				: this.returned;
	}

	/**
	 * Releases the locks when the stage has completed. Must be called once.
	 * @param release releases them
	 */
	public void thenRelease(Supplier<CompletionStage<Void>> release) {
		var ignored = this.work.whenComplete((value, failure) -> {
			Throwable outcome = (failure != null) ? failure : rejection(value);
			completeAfter(release.get(), this.result, value, outcome);
		});
	}

	private @Nullable Throwable rejection(@Nullable Object value) {
		try {
			this.check.accept(value);
			return null;
		}
		catch (RuntimeException | Error ex) {
			return ex;
		}
	}

	/**
	 * Passes the outcome of a stage to its caller after the release.
	 * @param release the release, which fails if a lock was lost
	 * @param result the future that the caller has
	 * @param value the value of the stage
	 * @param failure the failure of the stage, which takes precedence over a loss
	 */
	public static void completeAfter(CompletionStage<Void> release, CompletableFuture<@Nullable Object> result,
			@Nullable Object value, @Nullable Throwable failure) {
		release.whenComplete((done, lost) -> {
			Throwable further = (lost != null) ? Futures.unwrapCompletion(lost) : null;
			complete(result, value, (failure != null) ? ofCall(failure, further) : further);
		});
	}

	private static Throwable ofCall(Throwable failure, @Nullable Throwable further) {
		Throwable cause = Futures.unwrapCompletion(failure);
		Throwable converted = LockLosses.outOfBody(cause);
		if (further != null) {
			LockLosses.addTo(converted, further);
		}
		return (converted != cause) ? converted : failure;
	}

	private static void complete(CompletableFuture<@Nullable Object> future, @Nullable Object value,
			@Nullable Throwable failure) {
		if (failure != null) {
			future.completeExceptionally(failure);
		}
		else {
			future.complete(value);
		}
	}

}
