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
package dev.distributedlock.engine;

import org.jspecify.annotations.Nullable;

/**
 * Carries the current stack trace of a holder to the log. It is never thrown.
 */
@SuppressWarnings("serial")
final class HolderStackTrace extends Exception {

	private HolderStackTrace(Thread thread) {
		super("Thread '" + thread.getName() + "' is " + thread.getState() + " here");
		setStackTrace(thread.getStackTrace());
	}

	/** Returns {@code null} if no thread runs under the section. */
	static @Nullable HolderStackTrace of(CriticalSection section) {
		Thread thread = section.runningThread();
		if (thread == null) {
			return null;
		}
		HolderStackTrace trace = new HolderStackTrace(thread);
		// A thread that has left the section meanwhile may have shown unrelated work.
		return thread.equals(section.runningThread()) ? trace : null;
	}

}
