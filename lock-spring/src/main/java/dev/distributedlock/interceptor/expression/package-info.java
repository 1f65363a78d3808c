/**
 * Determines the keys of locks by SpEL expressions, which use the arguments of a call.
 *
 * <pre>
 * LockKeyExpression    the LockKeys of an expression, with the variables that those of caches have
 * LockVariables        the parameters of the method; Root: what #root has
 * ExpressionCheck      finds misspelt parameters and constants without quotes before the first call
 * StableMethods        rejects texts and hashes that depend on the identity of an object; EnumComparator
 * LockKeyConversion    converts the value of an expression to keys; KeyStrings: within an expression
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.expression;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
