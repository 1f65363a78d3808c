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

import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;

/**
 * What code inherits from the locked calls around it. A Reactor context and a coroutine
 * context each carry one.
 *
 * @param leases the leases that nested calls share, innermost first. These are the leases
 * of the call, unless the application has replaced them
 * @param call the innermost call, or {@code null} if there is none
 */
public record Enclosing(List<LockLease> leases, @Nullable Call call) {

	/** The code runs outside of all locked calls. */
	public static final Enclosing NONE = new Enclosing(List.of(), null);

}
