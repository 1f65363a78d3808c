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
 * Determines lock keys from SpEL expressions, which use the arguments of a call.
 *
 * <pre>
 * LockKeyExpression    the LockKeys of an expression, with the same variables as cache expressions
 * LockVariables        the parameters of the method; Root: what #root has
 * ExpressionCheck      finds misspelled parameters and constants without quotes before the first call
 * KeyAdvice            suggests a declaration for a key that was written as plain text
 * StableMethods        rejects strings and hashes that depend on object identity; EnumComparator
 * LockKeyConversion    converts the value of an expression to keys; KeyStrings: within an expression
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.expression;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
