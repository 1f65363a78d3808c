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

import dev.distributedlock.LockStoreException;

/**
 * The failure of a command to a store that is available, but grants nothing until holders
 * have reclaimed their locks. Unlike an outage, that takes a limited time.
 */
public final class StoreRecoveringException extends LockStoreException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates a retryable exception.
	 * @param message what failed
	 */
	public StoreRecoveringException(String message) {
		super(message, /* cause= */ null, /* retryable= */ true);
	}

}
