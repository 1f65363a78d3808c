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
package dev.distributedlock.interceptor.declaration;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.distributedlock.annotation.DistributedLock;

/**
 * Declares the transaction-scoped lock of {@code @Idempotent}. It is a type of its own,
 * because an alias for an attribute of {@link DistributedLock} would apply to both locks
 * of an annotation that combines the two.
 */
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface LockedByRow {

	/**
	 * See {@link DistributedLock#name()}.
	 * @return the name
	 */
	String name() default "";

	/**
	 * See {@link DistributedLock#key()}.
	 * @return the expression
	 */
	String key() default "";

	/**
	 * See {@link DistributedLock#waitTime()}.
	 * @return the wait time
	 */
	String waitTime() default "";

}
