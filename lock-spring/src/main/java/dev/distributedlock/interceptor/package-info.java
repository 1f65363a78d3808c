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
/**
 * Turns annotated methods into calls that run under locks. Each of the following packages
 * depends only on those below it:
 *
 * <pre>
 * validation     startup checks for locks that cannot work
 * call           calls to locked methods: blocking, asynchronous, reactive, coroutines
 * declaration    reads annotations and configuration into LockedMethods, once per class
 * expression     keys
 * </pre>
 *
 * This package contains what all of them need: the place where a lock is declared
 * ({@code DeclarationSite}), the exception for a declaration that cannot work, the target
 * method of a call ({@code CalledMethod}), and a view of methods as their source declares
 * them ({@code KotlinFunctions}). Types are public for use by the other packages, not by
 * applications.
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
