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
package dev.distributedlock.interceptor.expression;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;

import org.springframework.expression.EvaluationContext;
import org.springframework.expression.TypedValue;
import org.springframework.expression.spel.ExpressionState;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.Projection;
import org.springframework.expression.spel.ast.Selection;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.util.ObjectUtils;

/**
 * Finds out whether an expression reads a collection without a defined order. A list that
 * it derives from such a collection, as in {@code #set.![id]}, has no defined order
 * either.
 */
final class UnorderedValues {

	private UnorderedValues() {
	}

	static boolean areReadBy(SpelNode node, EvaluationContext context) {
		List<SpelNode> children = IntStream.range(0, node.getChildCount()).mapToObj(node::getChild).toList();
		if (node instanceof VariableReference) {
			return areOnPath(List.of(node), context);
		}
		if (node instanceof CompoundExpression) {
			return areOnPath(children, context) || children.stream()
				.anyMatch((step) -> !(step instanceof VariableReference) && areReadBy(step, context));
		}
		// Their operands are evaluated for each element.
		return !iterates(node) && children.stream().anyMatch((child) -> areReadBy(child, context));
	}

	private static boolean areOnPath(List<SpelNode> steps, EvaluationContext context) {
		ExpressionState state = new ExpressionState(context);
		Object value = null;
		try {
			for (SpelNode step : steps) {
				if (value instanceof Map && iterates(step)) {
					return true;
				}
				TypedValue result = step.getTypedValue(state);
				value = ObjectUtils.unwrapOptional(result.getValue());
				if (value instanceof Collection && !(value instanceof List || value instanceof Queue)) {
					return true;
				}
				state.pushActiveContextObject(result);
			}
		}
		catch (RuntimeException ex) {
			// The whole expression has a value, so this path is in a branch that it
			// skips.
		}
		return false;
	}

	private static boolean iterates(SpelNode node) {
		return node instanceof Projection || node instanceof Selection;
	}

}
