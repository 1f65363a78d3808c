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
package dev.distributedlock.transaction;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Searches the arguments of a call and what they contain: the elements of collections,
 * maps, arrays and optionals, and the fields of the application's objects. Requires
 * Hibernate.
 */
// Runs for each call of a method that has not caused a warning, so it samples: it visits
// a limited number of objects, those closest to the arguments first. The limit also ends
// cycles. It calls no getters, which could load lazy associations.
final class ArgumentContents {

	private static final int MAX_OBJECTS = 64;

	private static final int MAX_ELEMENTS = 8;

	/** Requests, sessions and contexts lead to entities that the call does not use. */
	private static final Pattern FRAMEWORK = Pattern.compile("(javax?|jakarta|jdk|sun|kotlinx|kotlin\\.coroutines"
			+ "|reactor|io\\.netty|org\\.(apache|hibernate|springframework(?!\\.data\\.(domain|util))))\\..*");

	private static final Pattern VIEW = Pattern
		.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked).*");

	private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {

		@Override
		protected List<Field> computeValue(Class<?> type) {
			List<Field> fields = new ArrayList<>();
			if (!FRAMEWORK.matcher(type.getName()).matches()) {
				ReflectionUtils.doWithFields(type, fields::add, ArgumentContents::mayLeadToAnEntity);
			}
			return fields;
		}

	};

	private final List<Object> objects = new ArrayList<>();

	private final boolean contextIsOpen;

	private ArgumentContents(boolean contextIsOpen) {
		this.contextIsOpen = contextIsOpen;
	}

	/**
	 * Returns the objects that satisfy a condition. Does not descend into matching
	 * objects.
	 * @param contextIsOpen whether the thread has a persistence context
	 */
	static List<Object> find(@Nullable Object[] arguments, boolean contextIsOpen, Predicate<Object> condition) {
		ArgumentContents contents = new ArgumentContents(contextIsOpen);
		for (Object argument : arguments) {
			contents.add(argument);
		}
		int direct = contents.objects.size();
		List<Object> found = new ArrayList<>(0);
		for (int i = 0; i < contents.objects.size(); i++) {
			Object object = contents.objects.get(i);
			try {
				// A reference inside an argument has not been read yet.
				boolean reference = i >= direct && object instanceof HibernateProxy && !Hibernate.isInitialized(object);
				if (!reference && condition.test(object)) {
					found.add(object);
				}
				else if (!reference) {
					contents.open(object);
				}
			}
			catch (RuntimeException | LinkageError ex) {
				// A warning must not fail the call, whatever its arguments do: another
				// thread may change them, or the class of a field may be absent.
			}
		}
		return found;
	}

	private static boolean mayLeadToAnEntity(Field field) {
		// A synthetic field refers to the enclosing instance, which may be a service.
		return !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()
				&& !BeanUtils.isSimpleProperty(field.getType())
				&& !FRAMEWORK.matcher(field.getDeclaringClass().getName()).matches() && field.trySetAccessible();
	}

	private void open(Object object) {
		if (object instanceof Object[] array) {
			addSome(Arrays.asList(array));
		}
		else if (object instanceof Optional<?> optional) {
			add(optional.orElse(null));
		}
		else if (object instanceof Collection<?> collection && isInMemory(object)) {
			addSome(collection);
		}
		else if (object instanceof Map<?, ?> map && isInMemory(object)) {
			addSome(map.keySet());
			addSome(map.values());
		}
		else if (!ClassUtils.isLambdaClass(object.getClass())) {
			for (Field field : FIELDS.get(object.getClass())) {
				add(ReflectionUtils.getField(field, object));
			}
		}
	}

	/** Returns whether a collection or map can be iterated without loading anything. */
	private boolean isInMemory(Object container) {
		if (container instanceof PersistentCollection<?> association) {
			return association.wasInitialized();
		}
		String type = container.getClass().getName();
		// A view may hide a lazy association, which an open context would load. Such an
		// association never has random access.
		return type.startsWith("java.util.")
				&& !(this.contextIsOpen && !(container instanceof RandomAccess) && VIEW.matcher(type).matches());
	}

	private void addSome(Collection<?> elements) {
		Iterator<?> each = elements.iterator();
		for (int i = 0; i < MAX_ELEMENTS && each.hasNext(); i++) {
			add(each.next());
		}
	}

	private void add(@Nullable Object object) {
		if (object != null && this.objects.size() < MAX_OBJECTS && !(object instanceof CharSequence
				|| object instanceof Number || object instanceof Boolean || object instanceof Enum)) {
			this.objects.add(object);
		}
	}

}
