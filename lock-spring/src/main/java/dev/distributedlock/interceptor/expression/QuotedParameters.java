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

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import dev.distributedlock.interceptor.DeclarationSite;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.expression.Expression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.StringLiteral;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;

/**
 * Finds a parameter that a key mentions only within a constant, as in
 * {@code 'order-#id'}. Such a key does not exclude the calls that lock the parameter's
 * value.
 */
final class QuotedParameters {

	private static final Logger logger = LoggerFactory.getLogger(QuotedParameters.class);

	/** Matches {@code #id} and <code>{id}</code>. */
	private static final Pattern VARIABLE = Pattern
		.compile("[#{](\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*)");

	private final String source;

	private final LockVariables variables;

	private final DeclarationSite declaration;

	private final List<String> constants = new ArrayList<>();

	private final List<String> used = new ArrayList<>();

	QuotedParameters(String source, LockVariables variables, DeclarationSite declaration) {
		this.source = source;
		this.variables = variables;
		this.declaration = declaration;
	}

	void check(List<Expression> parts) {
		for (Expression part : parts) {
			if (part instanceof SpelExpression expression) {
				collect(expression.getAST());
			}
			else {
				this.constants.add(part.getExpressionString());
			}
		}
		this.constants.forEach((text) -> VARIABLE.matcher(text)
			.results()
			.filter((match) -> isUnused(match.group(1)))
			.forEach((match) -> report(text, match)));
	}

	private void collect(SpelNode node) {
		if (node instanceof StringLiteral literal) {
			this.constants.add(String.valueOf(literal.getLiteralValue().getValue()));
		}
		if (node instanceof VariableReference) {
			this.used.add(node.toStringAST().substring(1));
		}
		for (int i = 0; i < node.getChildCount(); i++) {
			collect(node.getChild(i));
		}
	}

	private boolean isUnused(String name) {
		int parameter = this.variables.indexOf(name);
		return parameter >= 0 && this.used.stream().noneMatch((other) -> this.variables.indexOf(other) == parameter);
	}

	private void report(String text, MatchResult match) {
		String name = match.group(1);
		String problem = "has '" + name + "' in a constant, so all values of that parameter share one lock";
		String remedy = "Use a template, as in order-#{#" + name + "}.";
		boolean braces = match.group().startsWith("{");
		if (!braces && (this.used.isEmpty() || followsSeparator(text, match))) {
			throw this.declaration.invalid("key", this.source, problem, remedy);
		}
		// Before the variable part of a key, braces are a hash tag of Redis.
		if (!braces || this.source.indexOf('#', this.source.indexOf(match.group())) < 0) {
			logger.warn("The key \"{}\" of {} {}. {}", this.source, this.declaration.location(), problem, remedy);
		}
	}

	/**
	 * Otherwise, the '#' may itself be the separator, as in {@code #tenant + '#order'}.
	 */
	private static boolean followsSeparator(String text, MatchResult match) {
		return match.start() > 0 && !Character.isLetterOrDigit(text.charAt(match.start() - 1));
	}

}
