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
package dev.distributedlock;

import java.util.Optional;

import kotlin.internal.LowPriorityInOverloadResolution;
import org.jspecify.annotations.Nullable;

/**
 * Runs code under a lock.
 *
 * <pre>{@code
 * Receipt receipt = locks.execute(LockRequest.of("orders", id), (lease) -> pay(id));
 * }</pre>
 *
 * If the lease is lost while the code runs, a {@link LockLostException} is thrown after
 * the code has returned. If the code itself throws an exception, the caller always
 * receives that exception, with the loss added as a suppressed one.
 * <p>
 * <strong>Asynchronous results.</strong> If the code returns an unfinished
 * {@code CompletionStage}, the lock is held until that stage completes. A publisher, such
 * as a {@code Mono}, causes an {@link IllegalStateException}, because its work would run
 * without the lock.
 * <p>
 * <strong>Transactions.</strong> Start transactions inside the callback, so that they
 * commit before the lock is released. If a Spring transaction is already active, the
 * {@code LockOperations} bean behaves like {@code @DistributedLock}: it holds the lock
 * until that transaction has completed, and not only until the code has returned. A
 * {@link LockRegistry} leaves this to its caller.
 */
@SuppressWarnings({ "overloads", "FunctionalInterfaceClash" })
public interface LockOperations {

	/*-
	 * Kotlin cannot infer X from a lambda ("Cannot infer type for type parameter X"), so
	 * each method has a second form without X. The two languages choose between the forms
	 * in different ways:
	 *
	 * Java prefers the more specific parameter type. Body extends ThrowingBody, so a
	 * lambda is always a Body, with the checked exceptions that it throws.
	 *
	 * Kotlin would do the same and then fail. The annotation on the first form makes
	 * Kotlin consider it only if the second form does not match, that is, if a call
	 * specifies two type arguments. The annotation is absent at run time, and javac does
	 * not need it on the class path.
	 */

	/**
	 * Runs code under a lock.
	 * @param <T> the type of the result
	 * @param <X> the type of the exception thrown by the code
	 * @param request what to lock
	 * @param body the code
	 * @return what the code returned
	 * @throws X what the code threw
	 * @throws DistributedLockException as for {@link LockRegistry#acquire}, and
	 * {@link LockLostException}
	 */
	@LowPriorityInOverloadResolution
	<T extends @Nullable Object, X extends Throwable> T execute(LockRequest request, Body<T, X> body) throws X;

	/**
	 * Runs code under a lock unless another holder keeps it for the whole wait time.
	 * @param <T> the type of the result
	 * @param <X> the type of the exception thrown by the code
	 * @param request what to lock
	 * @param body the code
	 * @return what the code returned, or empty if it did not run. It is also empty if the
	 * code returned {@code null}, which causes one warning: use {@code tryRun}, or return
	 * an {@link Optional}
	 * @throws X what the code threw
	 * @throws DistributedLockException as for {@link LockRegistry#tryAcquire}, and
	 * {@link LockLostException}
	 */
	@LowPriorityInOverloadResolution
	<T, X extends Throwable> Optional<T> tryExecute(LockRequest request, Body<T, X> body) throws X;

	/**
	 * Runs code under a lock. This form is for languages without checked exceptions, such
	 * as Kotlin: <code>locks.execute(request) { lease -&gt; ... }</code>. Exceptions
	 * thrown by the code are propagated to the caller unchanged.
	 * @param <T> the type of the result
	 * @param request what to lock
	 * @param body the code
	 * @return what the code returned
	 * @throws DistributedLockException as for {@link LockRegistry#acquire}, and
	 * {@link LockLostException}
	 */
	default <T extends @Nullable Object> T execute(LockRequest request, ThrowingBody<T> body) {
		return execute(request, LockOperations.<T, RuntimeException>throwing(body));
	}

	/**
	 * Runs code under a lock unless another holder keeps it for the whole wait time. This
	 * form is for languages without checked exceptions.
	 * @param <T> the type of the result
	 * @param request what to lock
	 * @param body the code
	 * @return what the code returned, or empty if it did not run. It is also empty if the
	 * code returned {@code null}, which causes one warning: use {@code tryRun}, or return
	 * an {@link Optional}
	 * @throws DistributedLockException as for {@link LockRegistry#tryAcquire}, and
	 * {@link LockLostException}
	 */
	default <T> Optional<T> tryExecute(LockRequest request, ThrowingBody<T> body) {
		return tryExecute(request, LockOperations.<T, RuntimeException>throwing(body));
	}

	/**
	 * Runs code without a result under a lock.
	 * @param <X> the type of the exception thrown by the code
	 * @param request what to lock
	 * @param action the code
	 * @throws X what the code threw
	 * @throws DistributedLockException as for {@link LockRegistry#acquire}, and
	 * {@link LockLostException}
	 */
	@LowPriorityInOverloadResolution
	default <X extends Throwable> void run(LockRequest request, Action<X> action) throws X {
		execute(request, withResult(action));
	}

	/**
	 * Runs code without a result under a lock. This form is for languages without checked
	 * exceptions.
	 * @param request what to lock
	 * @param action the code
	 * @throws DistributedLockException as for {@link LockRegistry#acquire}, and
	 * {@link LockLostException}
	 */
	default void run(LockRequest request, ThrowingAction action) {
		execute(request, withResult(action));
	}

	/**
	 * Runs code without a result under a lock unless another holder keeps it for the
	 * whole wait time.
	 * @param <X> the type of the exception thrown by the code
	 * @param request what to lock
	 * @param action the code
	 * @return whether the code ran
	 * @throws X what the code threw
	 * @throws DistributedLockException as for {@link LockRegistry#tryAcquire}, and
	 * {@link LockLostException}
	 */
	@LowPriorityInOverloadResolution
	default <X extends Throwable> boolean tryRun(LockRequest request, Action<X> action) throws X {
		return tryExecute(request, withResult(action)).isPresent();
	}

	/**
	 * Runs code without a result under a lock unless another holder keeps it for the
	 * whole wait time. This form is for languages without checked exceptions.
	 * @param request what to lock
	 * @param action the code
	 * @return whether the code ran
	 * @throws DistributedLockException as for {@link LockRegistry#tryAcquire}, and
	 * {@link LockLostException}
	 */
	default boolean tryRun(LockRequest request, ThrowingAction action) {
		return tryExecute(request, withResult(action)).isPresent();
	}

	private static ThrowingBody<Boolean> withResult(ThrowingAction action) {
		return (lease) -> {
			action.run(lease);
			return true;
		};
	}

	// The cast is erased, so any throwable passes through at run time.
	@SuppressWarnings("unchecked")
	private static <T extends @Nullable Object, X extends Throwable> Body<T, X> throwing(ThrowingBody<T> body) {
		return (lease) -> {
			try {
				return body.run(lease);
			}
			catch (Throwable ex) {
				throw (X) ex;
			}
		};
	}

	/**
	 * Code that runs under a lock and may throw anything.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	interface ThrowingBody<T extends @Nullable Object> {

		/**
		 * Runs the code.
		 * @param lease the lease under which it runs
		 * @return the result
		 * @throws Throwable if it fails
		 */
		T run(LockLease lease) throws Throwable;

	}

	/**
	 * Code that runs under a lock.
	 *
	 * @param <T> the type of the result
	 * @param <X> the type of the exception
	 */
	@FunctionalInterface
	interface Body<T extends @Nullable Object, X extends Throwable> extends ThrowingBody<T> {

		/**
		 * Runs the code.
		 * @param lease the lease under which it runs
		 * @return the result
		 * @throws X if it fails
		 */
		@Override
		T run(LockLease lease) throws X;

	}

	/** Code without a result that runs under a lock and may throw anything. */
	@FunctionalInterface
	interface ThrowingAction {

		/**
		 * Runs the code.
		 * @param lease the lease under which it runs
		 * @throws Throwable if it fails
		 */
		void run(LockLease lease) throws Throwable;

	}

	/**
	 * Code without a result that runs under a lock.
	 *
	 * @param <X> the type of the exception
	 */
	@FunctionalInterface
	interface Action<X extends Throwable> extends ThrowingAction {

		@Override
		void run(LockLease lease) throws X;

	}

}
