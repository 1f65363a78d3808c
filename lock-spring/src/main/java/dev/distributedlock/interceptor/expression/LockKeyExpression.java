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

import java.lang.reflect.InvocationTargetException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.KotlinFunctions;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.core.convert.ConversionException;
import org.springframework.expression.AccessException;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.Expression;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.ParserContext;
import org.springframework.expression.TypeLocator;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.common.LiteralExpression;
import org.springframework.expression.spel.SpelCompilerMode;
import org.springframework.expression.spel.SpelEvaluationException;
import org.springframework.expression.spel.SpelMessage;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.SpelParserConfiguration;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.OpPlus;
import org.springframework.expression.spel.ast.Projection;
import org.springframework.expression.spel.ast.StringLiteral;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.expression.spel.support.StandardTypeLocator;

/**
 * The key of a locked method: a single expression or the parts of a template, with the
 * same variables as in cache expressions. Messages contain the method, the expression and
 * the kind of its value, never argument values.
 */
public final class LockKeyExpression implements LockKeys {

	private static final List<Class<?>> OF_VALUES = List.of(IllegalArgumentException.class, NullPointerException.class,
			IndexOutOfBoundsException.class, NoSuchElementException.class, ArithmeticException.class,
			DateTimeException.class);

	private static final Set<SpelMessage> NOT_FOUND = Set.of(SpelMessage.CONSTRUCTOR_NOT_FOUND,
			SpelMessage.METHOD_NOT_FOUND, SpelMessage.FUNCTION_NOT_DEFINED, SpelMessage.PROPERTY_OR_FIELD_NOT_READABLE);

	private final List<Expression> parts;

	private final LockVariables variables;

	private final LockKeyConversion conversion;

	private final boolean several;

	/** Holds the state that all calls share, such as cached property accessors. */
	private final StandardEvaluationContext shared = new StandardEvaluationContext();

	private LockKeyExpression(List<Expression> parts, boolean several, LockVariables variables,
			LockKeyConversion conversion, BeanFactory beans, TypeLocator types) {
		this.parts = parts;
		this.several = several;
		this.variables = variables;
		this.conversion = conversion;
		this.shared.setBeanResolver(new BeanFactoryResolver(beans));
		this.shared.setTypeLocator(types);
		this.shared.setTypeConverter(new KeyStrings());
		this.shared.setPropertyAccessors(List.of(new KotlinProperties()));
		this.shared.setMethodResolvers(List.of(new StableMethods()));
		this.shared.setTypeComparator(new EnumComparator());
	}

	/**
	 * Parses a key expression and rejects unknown variables.
	 * @param source the expression
	 * @param name the first part of all keys, if the lock has a name
	 * @param beans the beans that the expression may refer to
	 * @param declaration where the lock is declared
	 * @return the keys
	 */
	public static LockKeys parse(String source, @Nullable LockKey name, BeanFactory beans,
			DeclarationSite declaration) {
		LockVariables variables = new LockVariables(declaration.method(), declaration.type());
		// The default would keep the context class loader of the first caller.
		TypeLocator types = new StandardTypeLocator((beans instanceof ConfigurableBeanFactory factory)
				? factory.getBeanClassLoader() : declaration.type().getClassLoader());
		ExpressionCheck check = new ExpressionCheck(source, name, variables, beans, types, declaration);
		List<Expression> parts = parts(source, check, declaration);
		parts.forEach(check::check);
		new QuotedParameters(source, variables, declaration).check(parts);
		return new LockKeyExpression(parts, parts.size() == 1 && check.isCollection(parts.get(0)), variables,
				new LockKeyConversion("Lock key \"" + source + "\" of " + declaration.location(), name), beans, types);
	}

	private static List<Expression> parts(String source, ExpressionCheck check, DeclarationSite declaration) {
		// The compiler stays off, even if a system property enables it. Code that SpEL
		// has compiled for the classes of earlier values can produce different keys than
		// a fresh instance, which interprets the expression. Spring Framework 7.0 lacks
		// the builder that replaces this constructor.
		@SuppressWarnings("deprecation")
		SpelExpressionParser parser = new SpelExpressionParser(new SpelParserConfiguration(SpelCompilerMode.OFF, null));
		try {
			Expression whole = (source.contains("#{"))
					? parser.parseExpression(source, ParserContext.TEMPLATE_EXPRESSION)
					: parser.parseExpression(source);
			return (whole instanceof CompositeStringExpression template) ? List.of(template.getExpressions())
					: List.of(whole);
		}
		// For some malformed input, SpEL's tokenizer throws other exceptions.
		catch (RuntimeException ex) {
			String reason = (ex instanceof ExpressionException known)
					? known.getSimpleMessage() + " (at position " + known.getPosition() + ")" : ex.toString();
			throw declaration.invalid("key", source, "is not a valid expression: " + reason, check.advice()
				.orElse("Write an expression such as #order.id, or a constant in quotes: \"'nightly'\"."), ex);
		}
	}

	@Override
	public List<LockKey> of(MethodInvocation invocation) {
		EvaluationContext context = context(invocation);
		if (this.parts.size() == 1) {
			return this.conversion.keysOf(value(this.parts.get(0), context));
		}
		// SpEL would omit a part that is null and join a collection with commas.
		List<String> texts = new ArrayList<>();
		for (Expression part : this.parts) {
			texts.add((part instanceof LiteralExpression literal) ? literal.getExpressionString()
					: this.conversion.stringOf(value(part, context)));
		}
		return this.conversion.keysOf(String.join("", texts));
	}

	@Override
	public boolean areOrdered(MethodInvocation invocation) {
		return !(this.parts.get(0) instanceof SpelExpression spel) || spel.getAST() instanceof InlineList
				|| !UnorderedValues.areReadBy(spel.getAST(), context(invocation));
	}

	@Override
	public boolean areSeveral() {
		return this.several;
	}

	@Override
	public String pattern() {
		return this.parts.stream()
			.map((part) -> (part instanceof SpelExpression spel) ? pattern(spel.getAST()) : part.getExpressionString())
			.collect(Collectors.joining());
	}

	private static String pattern(SpelNode node) {
		if (node instanceof StringLiteral literal) {
			return String.valueOf(literal.getLiteralValue().getValue());
		}
		List<SpelNode> children = IntStream.range(0, node.getChildCount()).mapToObj(node::getChild).toList();
		if (node instanceof OpPlus || node.toStringAST().matches("('[^']*'\\.)?concat\\(.*")) {
			return children.stream().map(LockKeyExpression::pattern).collect(Collectors.joining());
		}
		// The keys of a list or a projection are usually alike.
		SpelNode last = (node instanceof CompoundExpression) ? children.get(children.size() - 1) : node;
		boolean several = last instanceof Projection || last instanceof InlineList;
		return (several && last.getChildCount() > 0) ? pattern(last.getChild(0)) : "*";
	}

	private EvaluationContext context(MethodInvocation invocation) {
		@Nullable Object[] arguments = KotlinFunctions.arguments(invocation);
		StandardEvaluationContext context = new StandardEvaluationContext(new Root(invocation, arguments)) {

			@Override
			public @Nullable Object lookupVariable(String name) {
				return LockKeyExpression.this.variables.value(name, arguments);
			}

		};
		this.shared.applyDelegatesTo(context);
		return context;
	}

	private @Nullable Object value(Expression part, EvaluationContext context) {
		try {
			return part.getValue(context);
		}
		catch (RuntimeException ex) {
			Throwable cause = ex;
			while (cause.getCause() != null && (cause instanceof ExpressionException || cause instanceof AccessException
					|| cause instanceof InvocationTargetException)) {
				cause = cause.getCause();
			}
			SpelMessage mistake = mistakeIn(ex);
			if (mistake != null) {
				throw new IllegalStateException(
						this.conversion.subject() + " could not be evaluated: " + mistake + ". Correct the expression",
						ex);
			}
			if (!meansInvalidValue(cause)) {
				// The application's code has failed, perhaps temporarily.
				throw (cause instanceof RuntimeException failure) ? failure : ex;
			}
			String reason = (cause instanceof InvalidLockKeyException) ? cause.getMessage()
					: (ex instanceof SpelEvaluationException spel)
							? spel.getMessageCode() + " at position " + spel.getPosition() : ex.getClass().getName();
			throw new InvalidLockKeyException(this.conversion.subject() + " could not be evaluated: " + reason, ex);
		}
	}

	private static @Nullable SpelMessage mistakeIn(Throwable failure) {
		for (Throwable each = failure; each instanceof SpelEvaluationException
				|| each instanceof AccessException; each = each.getCause()) {
			if (each instanceof SpelEvaluationException spel && isMistake(spel)) {
				return spel.getMessageCode();
			}
		}
		return null;
	}

	/**
	 * Returns whether no value from a client could correct a failure. A client may choose
	 * between the JDK's types, and {@code null} matches no primitive parameter.
	 */
	private static boolean isMistake(SpelEvaluationException failure) {
		return failure.getMessageCode() == SpelMessage.TYPE_NOT_FOUND
				|| (NOT_FOUND.contains(failure.getMessageCode()) && Stream.of(failure.getInserts())
					.noneMatch((name) -> String.valueOf(name).matches("java\\..*|.*\\bnull\\b.*")));
	}

	/**
	 * As with {@code UUID.fromString(#id)} or {@code #ids.get(0)}, whose messages contain
	 * values.
	 */
	private static boolean meansInvalidValue(Throwable failure) {
		return failure instanceof ExpressionException || failure instanceof AccessException
				|| failure instanceof ConversionException || failure instanceof InvalidLockKeyException
				|| (failure.getClass().getName().matches("java\\.(lang|util|time)\\..*")
						&& OF_VALUES.stream().anyMatch((type) -> type.isInstance(failure)));
	}

}
