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
package dev.distributedlock.idempotency;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.distributedlock.interceptor.TypeHierarchy;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * The fields that hold the data of a class, as opposed to caches and bookkeeping. When in
 * doubt, a field is data: comparing too much rejects a call, but comparing too little
 * returns the result of another request.
 *
 * @param fields the fields, including inherited ones, in the same order in every JVM
 * @param getters the getters of those fields that have one, with their fields
 * @param references the accessible fields that refer to objects, whether or not they are
 * data
 * @param hierarchy the class and all its supertypes
 * @param entity whether it is a JPA entity, a proxy of one, or a Spring Data projection
 * @param mapped whether it has an annotation of JPA
 */
record DataFields(Set<Field> fields, Map<Method, Field> getters, List<Field> references, Set<Class<?>> hierarchy,
		boolean entity, boolean mapped) {

	/** The annotation is matched by name, because JPA is optional. */
	static final String ENTITY = "jakarta.persistence.Entity";

	/** They mark projections, and entities that are mapped in XML. */
	private static final Set<String> ENTITY_MARKERS = Set.of("org.springframework.data.projection.TargetAware",
			"org.hibernate.proxy.HibernateProxy", "org.hibernate.engine.spi.ManagedEntity");

	/** The prefix of the fields that bytecode enhancement adds. */
	private static final String OF_HIBERNATE = "$$_hibernate_";

	/** The fields of their collections only store the elements. */
	private static final Pattern COLLECTION_LIBRARIES = Pattern
		.compile("(kotlinx?|scala|com\\.google|org\\.(apache|bson|eclipse|hibernate|springframework))\\..*");

	private static final Map<Class<?>, DataFields> cache = new ConcurrentReferenceHashMap<>();

	static DataFields of(Class<?> type) {
		// computeIfAbsent() locks even if the entry exists.
		DataFields known = cache.get(type);
		return (known != null) ? known : cache.computeIfAbsent(type, DataFields::find);
	}

	private static DataFields find(Class<?> type) {
		boolean collection = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
		Set<Field> fields = new LinkedHashSet<>();
		for (Class<?> each = type; each != null && !isJdk(each); each = each.getSuperclass()) {
			if (!collection || !COLLECTION_LIBRARIES.matcher(each.getName()).matches()) {
				Arrays.stream(each.getDeclaredFields())
					.filter((field) -> isData(field, type))
					.sorted(Comparator.comparing(Field::getName))
					.forEach(fields::add);
			}
		}
		Map<Method, Field> getters = new LinkedHashMap<>();
		fields.forEach((field) -> getter(field, type).ifPresent((getter) -> getters.putIfAbsent(getter, field)));
		Set<Class<?>> hierarchy = TypeHierarchy.of(type);
		return new DataFields(fields, getters, references(type), hierarchy,
				hierarchy.stream().anyMatch(DataFields::isEntity), isMapped(type));
	}

	private static List<Field> references(Class<?> type) {
		List<Field> references = new ArrayList<>();
		ReflectionUtils.doWithFields(type, references::add,
				(field) -> !Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()
						&& !isJdk(field.getDeclaringClass()) && !field.getName().startsWith(OF_HIBERNATE)
						&& field.trySetAccessible());
		return references;
	}

	private static boolean isEntity(Class<?> type) {
		return MergedAnnotations.from(type).isPresent(ENTITY) || ENTITY_MARKERS.contains(type.getName());
	}

	private static boolean isMapped(Class<?> type) {
		return Stream.of(type.getAnnotations())
			.anyMatch((annotation) -> annotation.annotationType().getPackageName().equals("jakarta.persistence"));
	}

	/**
	 * Decided by class loader, so that {@code --add-opens} does not change any digest.
	 */
	@SuppressWarnings("ReferenceEquality")
	static boolean isJdk(Class<?> type) {
		return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
	}

	private static boolean isData(Field field, Class<?> type) {
		int modifiers = field.getModifiers();
		String name = field.getName();
		// The variables that a local class captures are synthetic, but they are its data.
		if (Modifier.isStatic(modifiers) || (field.isSynthetic() && !name.startsWith("val$"))) {
			return false;
		}
		boolean memoized = field.getType().isPrimitive() && !Modifier.isFinal(modifiers) && name.startsWith("memoized");
		if (memoized || name.startsWith(OF_HIBERNATE) || field.getType().getName().equals("kotlin.Lazy")) {
			return false;
		}
		// Secrets are often transient, and so is all state of a class that serializes
		// itself.
		return !Modifier.isTransient(modifiers) || Modifier.isPublic(modifiers) || method(type, 0, name).isPresent()
				|| field.isAnnotationPresent(JsonProperty.class) || getter(field, type).isPresent()
				|| method(type, 1, "set" + StringUtils.capitalize(name)).isPresent()
				|| Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
					.anyMatch((method) -> !isJdk(method.getDeclaringClass())
							&& method.getName().matches("write(Object|Replace|External)"));
	}

	static Optional<Method> getter(Field field, Class<?> type) {
		String name = StringUtils.capitalize(field.getName());
		return method(type, 0, "get" + name).or(() -> method(type, 0, "is" + name));
	}

	private static Optional<Method> method(Class<?> type, int parameters, String name) {
		return Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
			.filter((method) -> method.getName().equals(name) && method.getParameterCount() == parameters)
			.findFirst();
	}

	/** Returns whether a field is named and typed like a cached hash code. */
	static boolean mayCacheHashCode(Field field) {
		return (field.getType() == int.class || field.getType() == Integer.class)
				&& field.getName().toLowerCase(Locale.ROOT).contains("hash") && !field.getDeclaringClass().isRecord();
	}

	/** Returns whether a getter returns a default for a field that stays {@code null}. */
	boolean returnsDefault(Method getter, Object owner) throws ReflectiveOperationException {
		Field field = this.getters.get(getter);
		return field != null && field.getType() == getter.getReturnType() && field.trySetAccessible()
				&& getter.trySetAccessible() && getter.invoke(owner) != null && field.get(owner) == null;
	}

	/**
	 * Calls the getters of unset fields, so that a lazily initialized field has the same
	 * value whether or not the application has read it. Other getters, and those of
	 * entities, could load data.
	 */
	void initialize(Object owner) {
		if (this.mapped) {
			return;
		}
		this.getters.forEach((getter, field) -> {
			try {
				field.setAccessible(true);
				getter.setAccessible(true);
				if (field.getType().isPrimitive() || field.get(owner) == null) {
					getter.invoke(owner);
				}
			}
			catch (ReflectiveOperationException ex) {
				// A getter may throw if its field is not set. The field still counts.
			}
		});
	}

}
