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

import java.util.stream.Stream;

/**
 * Marks a lock exception that was thrown by the body of a locked call. It is attached as
 * a suppressed exception, so that callers still catch the original one.
 */
public final class NestedFailure extends Exception {

	private static final long serialVersionUID = 1L;

	/** Creates a marker without a stack trace. */
	public NestedFailure() {
		super("Not retryable: the enclosing locked call had already begun", /* cause= */ null,
				/* enableSuppression= */ false, /* writableStackTrace= */ false);
	}

	/**
	 * Returns whether an exception is marked.
	 * @param failure the exception
	 * @return whether it has left the body of a locked call
	 */
	public static boolean marks(Throwable failure) {
		return Stream.of(failure.getSuppressed()).anyMatch(NestedFailure.class::isInstance);
	}

}
