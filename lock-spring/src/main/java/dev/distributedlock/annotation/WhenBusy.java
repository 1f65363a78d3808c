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
package dev.distributedlock.annotation;

/**
 * How to handle a call that timed out waiting for its lock. Store failures are not
 * affected by this setting and are always thrown.
 */
public enum WhenBusy {

	/** Throw a {@link dev.distributedlock.LockBusyException}. */
	THROW,

	/**
	 * Return without running the method. The result is an empty
	 * {@link java.util.Optional}, the default value of a primitive type, or {@code null}.
	 * Completion stages complete with that value, and reactive types complete empty.
	 */
	SKIP

}
