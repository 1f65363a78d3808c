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
package dev.distributedlock.internal;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks a lock exception that was thrown by the body of a locked call. It is attached as
 * a suppressed exception, so that callers still catch the original one.
 */
public final class NestedFailure extends Exception {

	/** What a response says if a failure {@linkplain #followsWork follows work}. */
	public static final String ABORTED = "The request was aborted after its work had begun: check the outcome before "
			+ "trying again.";

	private static final long serialVersionUID = 1L;

	/** Whether the outermost call that it has left so far was rolled back. */
	private volatile boolean rolledBack;

	/** Whether an inner call was not. It may have written in another transaction. */
	private volatile boolean innerWork;

	private NestedFailure() {
		super("Not retryable: the enclosing locked call had already begun", /* cause= */ null,
				/* enableSuppression= */ false, /* writableStackTrace= */ false);
	}

	/**
	 * Returns whether an exception is marked.
	 * @param failure the exception
	 * @return whether it has left the body of a locked call
	 */
	public static boolean marks(Throwable failure) {
		return of(failure).isPresent();
	}

	/**
	 * Marks an exception that leaves the body of a call.
	 * @param failure the exception
	 */
	public static void mark(Throwable failure) {
		of(failure).ifPresentOrElse(NestedFailure::leaveAnotherCall, () -> failure.addSuppressed(new NestedFailure()));
	}

	/**
	 * Records that the transaction of the call that an exception has just left was rolled
	 * back.
	 * @param failure the exception; nothing changes unless it is marked
	 */
	public static void rolledBack(Throwable failure) {
		of(failure).ifPresent((marker) -> marker.rolledBack = true);
	}

	/**
	 * Returns whether the work of an enclosing call may have taken effect, so that a
	 * response must not say that the request was not processed.
	 * @param failure the exception
	 * @return {@code false} if it is not marked, or the work was rolled back
	 */
	public static boolean followsWork(Throwable failure) {
		return of(failure).filter((marker) -> !marker.rolledBack || marker.innerWork).isPresent();
	}

	private void leaveAnotherCall() {
		if (!this.rolledBack) {
			this.innerWork = true;
		}
		this.rolledBack = false;
	}

	private static Optional<NestedFailure> of(Throwable failure) {
		return Stream.of(failure.getSuppressed())
			.filter(NestedFailure.class::isInstance)
			.map(NestedFailure.class::cast)
			.findAny();
	}

}
