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

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.interceptor.CalledMethod;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.interceptor.InvalidLockDeclarationException.Mistake;
import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.internal.Guides;

import org.springframework.core.annotation.AliasFor;
import org.springframework.core.annotation.AnnotationConfigurationException;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotationPredicates;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Finds the annotations of a method, on the method or on those that it overrides.
 */
public final class LockAnnotations {

	private static final Set<String> ATTRIBUTES = Arrays.stream(DistributedLock.class.getDeclaredMethods())
		.map(Method::getName)
		.collect(Collectors.toUnmodifiableSet());

	/** A variable, a template, a class, a bean or an argument by its position. */
	private static final Pattern EXPRESSION = Pattern.compile("#[{\\p{L}_]|\\bT\\(|(?<!\\w)@\\w+\\.\\w|\\bargs\\[");

	private static final String ARRAYS = Guides.URL + "migration/own-aspect.md#convert-an-array-of-keys";

	private final Map<Class<?>, Boolean> declaring = new ConcurrentHashMap<>();

	/**
	 * Returns whether an annotation is present anywhere in a class or its supertypes.
	 * Checks each class and interface only once, so that the many beans without locks are
	 * cheap to check.
	 */
	boolean areAnywhereIn(Class<?> type) {
		return TypeHierarchy.of(type).stream().anyMatch(this::isDeclaredIn);
	}

	private boolean isDeclaredIn(Class<?> type) {
		Boolean known = this.declaring.get(type);
		if (known == null) {
			known = AnnotationUtils.isCandidateClass(type, DistributedLock.class) && (isDeclaredOn(type)
					|| Arrays.stream(type.getDeclaredMethods()).anyMatch(LockAnnotations::isDeclaredOn));
			this.declaring.put(type, known);
		}
		return known;
	}

	private static boolean isDeclaredOn(AnnotatedElement element) {
		return hasLock(MergedAnnotations.from(element));
	}

	private static boolean hasLock(MergedAnnotations annotations) {
		return annotations.isPresent(DistributedLock.class) || annotations.isPresent(LockedByRow.class);
	}

	private static Stream<MergedAnnotation<Annotation>> locksIn(MergedAnnotations annotations) {
		return annotations.stream().filter(MergedAnnotationPredicates.typeIn(DistributedLock.class, LockedByRow.class));
	}

	/**
	 * Finds locks on a class or its supertypes. The compiler allows them if they are part
	 * of an annotation without a {@code @Target}.
	 */
	static List<InvalidLockDeclarationException> misplacedIn(Class<?> type) {
		return TypeHierarchy.of(type)
			.stream()
			.flatMap((annotated) -> locksIn(MergedAnnotations.from(annotated))
				.map((lock) -> InvalidLockDeclarationException.of(new Mistake(
						"@" + lock.getRoot().getType().getSimpleName(), annotated.getName(), "the annotation",
						"is on a type, where it has no effect: the methods would run without the lock",
						"Put it on each method that needs the lock, and give it @Target(ElementType.METHOD)."))))
			.toList();
	}

	/**
	 * Returns the locks of a method that are declared closest to it.
	 * @return the annotations, none if the method is not locked
	 */
	static List<DistributedLock> find(Method method, Class<?> type) {
		List<MergedAnnotation<Annotation>> found = merged(method, type);
		found.forEach((lock) -> rejectIgnoredAttributes(lock, method, type));
		return found.stream().map(LockAnnotations::synthesize).toList();
	}

	private static DistributedLock synthesize(MergedAnnotation<?> lock) {
		if (lock.synthesize() instanceof DistributedLock declared) {
			return declared;
		}
		Map<String, Object> attributes = new HashMap<>(lock.asMap());
		attributes.put("inTransaction", true);
		return MergedAnnotation.of(DistributedLock.class, attributes).synthesize();
	}

	private static void rejectIgnoredAttributes(MergedAnnotation<?> lock, Method method, Class<?> type) {
		String target = (lock.getType() != LockedByRow.class) ? "DistributedLock" : "Idempotent";
		// If the lock has a name or a key, 'value' and expressions probably have another
		// purpose. Otherwise, each method would have its own lock.
		boolean identified = !(lock.getString("name") + lock.getString("key")).isEmpty();
		for (MergedAnnotation<?> outer = lock.getMetaSource(); outer != null; outer = outer.getMetaSource()) {
			DeclarationSite site = new DeclarationSite(method, type, "@" + outer.getType().getSimpleName());
			for (Method attribute : outer.getType().getDeclaredMethods()) {
				String name = attribute.getName();
				if (overridesMetaAnnotation(attribute)) {
					continue;
				}
				// Up to version 6, Spring treated attributes with the same name as
				// aliases.
				if (ATTRIBUTES.contains(name) && !(identified && name.equals(MergedAnnotation.VALUE))) {
					throw site.invalid("has an annotation whose attribute '" + name + "' has no effect on its lock",
							"Declare it with @AliasFor(annotation = " + target
									+ ".class) and the type that it has there, "
									+ "such as String for a duration. Rename it only if it is not meant for the lock. "
									+ "See " + Guides.URL
									+ "migration/own-aspect.md#keep-your-annotation-and-your-exception.");
				}
				if (!identified && hasExpression(outer.getValue(name).orElse(""))) {
					throw site.invalid(
							"has an annotation whose attribute '" + name + "' has no effect on its lock, although it "
									+ "contains an expression, so the method would exclude no other method",
							"Declare it as a String with @AliasFor(annotation = DistributedLock.class, attribute = \"key\"). "
									+ "If it is not meant for the lock, give the lock a name. For an array, see "
									+ ARRAYS + ".");
				}
			}
		}
	}

	/** Two attributes of one annotation may be aliases only for each other. */
	private static boolean overridesMetaAnnotation(Method attribute) {
		AliasFor alias = attribute.getAnnotation(AliasFor.class);
		return alias != null && alias.annotation() != Annotation.class
				&& alias.annotation() != attribute.getDeclaringClass();
	}

	private static boolean hasExpression(Object value) {
		return (value instanceof String[] parts) ? Arrays.stream(parts).anyMatch(LockAnnotations::hasExpression)
				: value instanceof String text && EXPRESSION.matcher(text).find();
	}

	/** Returns the annotations as written in the source: {@code @ScheduledLock}. */
	static List<String> written(Method method, Class<?> type) {
		return merged(method, type).stream().map((lock) -> "@" + lock.getRoot().getType().getSimpleName()).toList();
	}

	/**
	 * Returns the declaration site of a method, with all of its annotations.
	 * @param method the method
	 * @param type the bean class
	 * @return the site
	 */
	public static DeclarationSite site(Method method, Class<?> type) {
		return new DeclarationSite(method, type,
				written(method, type).stream().distinct().collect(Collectors.joining(", ")));
	}

	private static List<MergedAnnotation<Annotation>> merged(Method method, Class<?> type) {
		try {
			MergedAnnotations onMethod = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
			if (hasLock(onMethod)) {
				return nearest(onMethod);
			}
			return ofLentMethod(method, type).map(LockAnnotations::nearest).orElseGet(List::of);
		}
		catch (AnnotationConfigurationException ex) {
			throw new DeclarationSite(method, type, "@DistributedLock").invalid(
					"has an annotation that contradicts itself: " + ex.getMessage(),
					"Set 'key' or its alias 'value', not both. An attribute with @AliasFor needs the type of its "
							+ "target, such as String for a duration. For an array, see " + ARRAYS + ".");
		}
	}

	/**
	 * Finds the annotations of an interface method that is implemented by a class which
	 * does not declare the interface itself, because only a subclass does. Also finds
	 * those of a generic method that Kotlin overrides with a primitive parameter, which
	 * Spring treats as a different method.
	 */
	private static Optional<MergedAnnotations> ofLentMethod(Method method, Class<?> type) {
		boolean primitive = CalledMethod.hasPrimitiveOfKotlin(method);
		return CalledMethod.overriddenBy(method, type)
			.filter((other) -> primitive || !other.getDeclaringClass().isAssignableFrom(method.getDeclaringClass()))
			.map((other) -> MergedAnnotations.from(other, SearchStrategy.TYPE_HIERARCHY))
			.filter(LockAnnotations::hasLock)
			.findFirst();
	}

	private static List<MergedAnnotation<Annotation>> nearest(MergedAnnotations annotations) {
		int nearest = locksIn(annotations).mapToInt(MergedAnnotation::getAggregateIndex).min().orElseThrow();
		return locksIn(annotations).filter((lock) -> lock.getAggregateIndex() == nearest).toList();
	}

}
