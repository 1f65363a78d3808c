/**
 * Determines lock keys from SpEL expressions, which use the arguments of a call.
 *
 * <pre>
 * LockKeyExpression    the LockKeys of an expression, with the same variables as cache expressions
 * LockVariables        the parameters of the method; Root: what #root has
 * ExpressionCheck      finds misspelled parameters and constants without quotes before the first call
 * StableMethods        rejects strings and hashes that depend on object identity; EnumComparator
 * LockKeyConversion    converts the value of an expression to keys; KeyStrings: within an expression
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.expression;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
