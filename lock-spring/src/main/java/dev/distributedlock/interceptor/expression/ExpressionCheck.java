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

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.expression.EvaluationException;
import org.springframework.expression.Expression;
import org.springframework.expression.ParseException;
import org.springframework.expression.TypeLocator;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.Assign;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.ConstructorReference;
import org.springframework.expression.spel.ast.Elvis;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.OpDec;
import org.springframework.expression.spel.ast.OpInc;
import org.springframework.expression.spel.ast.OpPlus;
import org.springframework.expression.spel.ast.Projection;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.Selection;
import org.springframework.expression.spel.ast.Ternary;
import org.springframework.expression.spel.ast.TypeReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ClassUtils;

/**
 * Finds common mistakes in a key expression before the first call: a misspelled
 * parameter, property, bean or class, and a constant without quotes.
 */
final class ExpressionCheck {

	private static final Logger logger = LoggerFactory.getLogger(ExpressionCheck.class);

	private static final KotlinProperties PROPERTIES = new KotlinProperties();

	/** Types that say nothing about the properties of their values. */
	private static final Set<Class<?>> OPEN = Set.of(Object.class, Optional.class, Class.class);

	private static final Pattern UNREPEATABLE = Pattern
		.compile("T\\((?:java\\.(?:lang|util)\\.)?(?:UUID|Math|System|Thread)\\)"
				+ "\\.(randomUUID|random|nanoTime|identityHashCode|currentThread)\\b");

	/** An operand with such a name shows that a sum is intended. */
	private static final Pattern OFFSET = Pattern.compile("(?i)(offset|delta)\\b");

	private final String source;

	private final @Nullable LockKey lockName;

	private final LockVariables variables;

	private final BeanFactory beans;

	private final TypeLocator types;

	private final DeclarationSite declaration;

	/**
	 * Creates an instance.
	 * @param source the whole expression
	 * @param lockName the name of the lock, if it has one
	 * @param variables the parameters of the method
	 * @param beans the beans that the expression may refer to
	 * @param types finds the classes that the expression refers to
	 * @param declaration where the lock is declared
	 */
	ExpressionCheck(String source, @Nullable LockKey lockName, LockVariables variables, BeanFactory beans,
			TypeLocator types, DeclarationSite declaration) {
		this.source = source;
		this.lockName = lockName;
		this.variables = variables;
		this.beans = beans;
		this.types = types;
		this.declaration = declaration;
	}

	void check(Expression part) {
		if (part instanceof SpelExpression expression) {
			check(expression.getAST(), /* onRoot= */ true);
			checkRepeatable(expression.getAST());
		}
	}

	private void check(SpelNode node, boolean onRoot) {
		if (node instanceof VariableReference) {
			checkVariable(node.toStringAST().substring(1), node.getStartPosition());
		}
		if (node instanceof CompoundExpression) {
			typeOf(node, this::reject);
		}
		if (node instanceof BeanReference) {
			checkBean(node.toStringAST().replaceAll("^@|'", ""));
		}
		if (node instanceof TypeReference || node instanceof ConstructorReference) {
			checkClass(node.getChild(0).toStringAST());
		}
		if (node instanceof Assign || node instanceof OpInc || node instanceof OpDec) {
			throw this.declaration.invalid("key", this.source,
					"changes a value (at position " + node.getStartPosition() + ")", "Compare values with ==.");
		}
		if (node instanceof OpPlus && node.getChildCount() == 2 && isNumber(node.getChild(0))
				&& isNumber(node.getChild(1)) && !OFFSET.matcher(node.toStringAST()).find()) {
			warn("adds two numbers, so 1 and 2 get the same lock as 3 and 0. For a composite key, write "
					+ "#{#first}/#{#second}");
		}
		if (onRoot && node instanceof PropertyOrFieldReference property && Root.PROPERTIES.contains(property.getName())
				&& this.variables.contains(property.getName())) {
			warn("reads #root." + property.getName() + ". The parameter is written as #" + property.getName());
		}
		if (onRoot && node instanceof PropertyOrFieldReference property
				&& !Root.PROPERTIES.contains(property.getName())) {
			throw this.declaration.invalid("key", this.source,
					"reads the property '" + property.getName() + "' (at position " + node.getStartPosition()
							+ ") of the call, which has only " + Root.PROPERTIES,
					advice().orElse(
							"A parameter is written as #" + property.getName() + ". A constant is written in quotes."));
		}
		for (int i = 0; i < node.getChildCount(); i++) {
			check(node.getChild(i), onRoot && !(node instanceof CompoundExpression && i > 0)
					&& !(node instanceof Projection) && !(node instanceof Selection));
		}
	}

	/** Returns what to write instead of the invalid expression, if that is clear. */
	Optional<String> advice() {
		return new KeyAdvice(this.lockName, this.variables, this.declaration, this::findType).insteadOf(this.source);
	}

	private Optional<Class<?>> findType(String path) {
		if (!this.variables.contains(path.substring(1).split("\\.", -1)[0])) {
			return Optional.empty();
		}
		try {
			List<PropertyOrFieldReference> missing = new ArrayList<>();
			Class<?> type = typeOf(new SpelExpressionParser().parseRaw(path).getAST(),
					(property, owner) -> missing.add(property));
			return missing.isEmpty() ? Optional.of(type) : Optional.empty();
		}
		catch (ParseException ex) {
			// A part of the path is an operator, such as 'mod'.
			return Optional.empty();
		}
	}

	private void checkVariable(String name, int position) {
		if (name.equals("root") || name.equals("this") || this.variables.contains(name)) {
			return;
		}
		if (this.variables.names().contains(name)) {
			throw this.declaration.invalid("key", this.source,
					"has the variable '#" + name + "' (at position " + position
							+ "), which refers to different parameters",
					"Rename the parameter, or use its position, as in #root.args[0].");
		}
		String known = this.variables.names().stream().map((other) -> "#" + other + ", ").collect(Collectors.joining());
		throw this.declaration.invalid("key", this.source,
				"has the unknown variable '#" + name + "' (at position " + position + "); known variables: " + known
						+ "#root",
				(this.variables.areNamed()) ? "Use the name of a parameter."
						: "Compile with -parameters, or use the position, as in #p0.");
	}

	/**
	 * In one branch of a conditional, a random key is a deliberate way to leave some
	 * calls unlocked.
	 */
	private void checkRepeatable(SpelNode node) {
		Matcher call = UNREPEATABLE.matcher(node.toStringAST());
		if (node instanceof CompoundExpression && call.lookingAt()) {
			throw this.declaration.invalid("key", this.source,
					"uses " + call.group(1) + "(), which differs between calls, so they would not exclude each other",
					"Use a property that identifies what is locked, such as its id.");
		}
		for (int i = 0; i < node.getChildCount() && !(node instanceof Elvis || node instanceof Ternary); i++) {
			checkRepeatable(node.getChild(i));
		}
	}

	private void checkBean(String name) {
		if (!this.beans.containsBean(name)) {
			throw this.declaration.invalid("key", this.source,
					"refers to the bean '" + name + "', which does not exist", "Use the name of a bean.");
		}
	}

	private void checkClass(String name) {
		try {
			if (ClassUtils.resolvePrimitiveClassName(name) == null) {
				this.types.findType(name);
			}
		}
		catch (EvaluationException ex) {
			throw this.declaration.invalid("key", this.source,
					"refers to the class '" + name + "', which does not exist", "Use the fully qualified class name.");
		}
	}

	private void warn(String problem) {
		logger.warn("The key \"{}\" of {} {}.", this.source, this.declaration.location(), problem);
	}

	/** Returns whether the value of an expression is known to have several elements. */
	boolean isCollection(Expression part) {
		if (!(part instanceof SpelExpression expression)) {
			return false;
		}
		SpelNode node = expression.getAST();
		SpelNode last = (node instanceof CompoundExpression) ? node.getChild(node.getChildCount() - 1) : node;
		Class<?> type = typeOf(node, (property, owner) -> {
		});
		return last instanceof InlineList || last instanceof Projection || Collection.class.isAssignableFrom(type)
				|| (type.isArray() && type != byte[].class && type != char[].class);
	}

	private boolean isNumber(SpelNode node) {
		return Number.class.isAssignableFrom(typeOf(node, (property, owner) -> {
		}));
	}

	/**
	 * Follows the properties of a parameter as long as their types are known.
	 * @param missing receives a property that its owner does not have
	 * @return the type of the last one, {@code Object} if it is not known
	 */
	private Class<?> typeOf(SpelNode path, BiConsumer<PropertyOrFieldReference, Class<?>> missing) {
		SpelNode first = (path instanceof CompoundExpression) ? path.getChild(0) : path;
		int parameter = (first instanceof VariableReference) ? this.variables.indexOf(first.toStringAST().substring(1))
				: -1;
		if (parameter < 0) {
			return Object.class;
		}
		ResolvableType owner = ResolvableType.forMethodParameter(this.declaration.method(), parameter,
				this.declaration.type());
		for (int i = 1; i < path.getChildCount(); i++) {
			Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(owner.toClass());
			if (!(path.getChild(i) instanceof PropertyOrFieldReference property) || OPEN.contains(type)
					|| type.isArray()) {
				return Object.class;
			}
			ResolvableType next = PROPERTIES.typeOf(property.getName(), type, owner);
			if (next == null) {
				missing.accept(property, type);
				return Object.class;
			}
			owner = next;
		}
		return ClassUtils.resolvePrimitiveIfNecessary(owner.toClass());
	}

	private void reject(PropertyOrFieldReference property, Class<?> type) {
		InvalidLockDeclarationException missing = this.declaration.invalid("key", this.source,
				"reads the property '" + property.getName() + "' (at position " + property.getStartPosition()
						+ "), which " + ClassUtils.getShortName(type) + " does not have",
				"Use one of its properties: " + KotlinProperties.namesOf(type) + ".");
		if (Modifier.isFinal(type.getModifiers())) {
			throw missing;
		}
		logger.warn("{} Calls fail unless their argument is an instance of a subclass that has this property.",
				missing.getMessage());
	}

}
