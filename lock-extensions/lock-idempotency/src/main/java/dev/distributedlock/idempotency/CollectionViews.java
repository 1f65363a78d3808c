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

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds what a collection or a map is a view of, without reading its elements, which
 * would load a lazy association.
 */
final class CollectionViews {

	private static final Pattern WRAPPER = Pattern
		.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked).*");

	private static final String REVERSED = "java.util.ReverseOrderListView";

	private CollectionViews() {
	}

	static boolean isCollectionOrMap(@Nullable Object value) {
		return value instanceof Collection || value instanceof Map;
	}

	/** Returns the collections and maps to which one may delegate. */
	static List<Object> wrappedBy(Object view) {
		Class<?> type = view.getClass();
		if (isNeverAView(view)) {
			return List.of();
		}
		List<@Nullable Object> parts = new ArrayList<>();
		// The other fields of Hibernate's collections are snapshots and queued changes.
		if (!DataFields.isJdk(type) && !type.getName().startsWith("org.hibernate.")) {
			DataFields.of(type).references().forEach((field) -> parts.add(ReflectionUtils.getField(field, view)));
		}
		else if (type.getName().equals(REVERSED)) {
			parts.add(ReflectionUtils.invokeMethod(ClassUtils.getMethod(List.class, "reversed"), view));
		}
		else if (WRAPPER.matcher(type.getName()).matches()) {
			addFields(view, parts);
		}
		return parts.stream().filter(CollectionViews::isCollectionOrMap).map(Object.class::cast).toList();
	}

	/** Returns what is left after removing all wrappers that have no other state. */
	static Object unwrap(Object view) {
		if (isNeverAView(view)) {
			return view;
		}
		Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>(2));
		Object inner = view;
		while (visited.add(inner) && (DataFields.isJdk(inner.getClass()) || hasOneField(inner.getClass()))) {
			inner = wrappedBy(inner).stream().findFirst().orElse(inner);
		}
		return inner;
	}

	/** Recognizes the usual collections without allocating anything. */
	private static boolean isNeverAView(Object value) {
		String name = value.getClass().getName();
		// A lazy list never has random access.
		boolean wrapper = name.startsWith("java.util.Collections$") && !(value instanceof RandomAccess);
		return DataFields.isJdk(value.getClass()) && !wrapper && !name.equals(REVERSED);
	}

	/** The JDK's abstract collections have only counters and caches. */
	private static boolean hasOneField(Class<?> type) {
		long fields = 0;
		Class<?> each = type;
		for (; !DataFields.isJdk(each); each = each.getSuperclass()) {
			fields += Stream.of(each.getDeclaredFields())
				.filter((field) -> !Modifier.isStatic(field.getModifiers()))
				.count();
		}
		return fields == 1 && (each == Object.class || Modifier.isAbstract(each.getModifiers()));
	}

	/** The JDK's fields are closed to reflection, but not to serialization. */
	@SuppressWarnings("ReferenceEquality")
	private static void addFields(Object view, List<@Nullable Object> values) {
		try (ObjectOutputStream fields = new ObjectOutputStream(OutputStream.nullOutputStream()) {

			{
				enableReplaceObject(true);
			}

			@Override
			protected @Nullable Object replaceObject(Object value) {
				if (value == view) {
					return view;
				}
				values.add(value);
				return null;
			}

		}) {
			fields.writeObject(view);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
