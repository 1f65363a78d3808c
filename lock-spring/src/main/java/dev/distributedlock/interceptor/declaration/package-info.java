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
 * Determines how a method is locked. Its annotations and the related configuration are
 * read once per class and rejected if they cannot work.
 *
 * <pre>
 * LockedMethodSource      the locked methods of a class, cached by method and class
 * LockAnnotations          finds the annotations of a method, also LockedByRow
 * LockedMethodParser      converts all annotations of a method to a LockedMethod
 *   DeclaredLockParser     converts one annotation to a DeclaredLock; DeclaredStrings
 *   JobCheck               the rules for scheduled jobs
 *   ReturnStyle            when a call ends, determined by its return type
 * UnfinishedWork           results whose work would continue without the lock
 * ContainerMethods         methods that are not called through the proxy of their bean
 * LockHintsAotProcessor    registers hints for native images
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.declaration;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
