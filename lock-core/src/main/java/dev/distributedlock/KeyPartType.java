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
package dev.distributedlock;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Cached facts about a class whose values are used as key parts.
 */
final class KeyPartType {

	private static final ClassValue<KeyPartType> TYPES = new ClassValue<>() {

		@Override
		protected KeyPartType computeValue(Class<?> type) {
			return new KeyPartType(type);
		}

	};

	/**
	 * Cache for JDK types. A {@link ClassValue} would stay attached to these classes
	 * after the application is undeployed, and leak the class loader of this class.
	 */
	private static final Map<Class<?>, KeyPartType> JDK_TYPES = new ConcurrentHashMap<>();

	/** Kotlin adds a suffix for internal properties and for value classes. */
	private static final Pattern COMPONENT = Pattern.compile("component(\\d+)([-$].*)?");

	private final Class<?> type;

	private final @Nullable String rejection;

	/** Those of a record with a generated string form, or of a Kotlin value class. */
	private final List<? extends AccessibleObject> accessors;

	/** Those of a Kotlin data class. */
	private final List<Method> properties;

	/** How generated {@code toString()} methods begin. */
	private final Pattern generated;

	private final AtomicBoolean warned = new AtomicBoolean();

	private KeyPartType(Class<?> type) {
		this.type = type;
		Method text = Stream.of(type.getMethods())
			.filter((it) -> it.getName().equals("toString") && it.getParameterCount() == 0)
			.findFirst()
			.orElseThrow();
		this.rejection = UnstableKeyTypes.rejection(type, text);
		// The toString() that the compiler generates is final; a handwritten one hardly
		// ever is.
		this.accessors = (type.isRecord() && Modifier.isFinal(text.getModifiers())
				&& !UnstableKeyTypes.hasUnstableComponents(type))
						? Stream.of(type.getRecordComponents()).map(KeyPartType::reader).toList()
						: methods(type, Pattern.compile("unbox-impl")).toList();
		this.properties = methods(type, COMPONENT)
			.sorted(Comparator.comparing((it) -> Integer.valueOf(COMPONENT.matcher(it.getName()).replaceFirst("$1"))))
			.toList();
		this.generated = Pattern.compile("([\\w.$]*[.$])?" + "(" + Pattern.quote(type.getSimpleName()) + "|"
				+ Pattern.quote(text.getDeclaringClass().getSimpleName()) + ")" + " ?[(\\[{]");
	}

	/**
	 * Prefers the field, as {@code equals} does, because an accessor may mask its value.
	 */
	private static AccessibleObject reader(RecordComponent component) {
		return Stream.of(component.getDeclaringRecord().getDeclaredFields())
			.filter((field) -> field.getName().equals(component.getName()) && field.trySetAccessible())
			.map(AccessibleObject.class::cast)
			.findFirst()
			.orElseGet(component::getAccessor);
	}

	private static Stream<Method> methods(Class<?> type, Pattern name) {
		return Stream.of(type.getDeclaredMethods())
			.filter((it) -> it.getParameterCount() == 0 && !it.isBridge() && name.matcher(it.getName()).matches());
	}

	static KeyPartType of(Class<?> type) {
		ClassLoader loader = type.getClassLoader();
		if (loader != null && loader != ClassLoader.getPlatformClassLoader()) {
			return TYPES.get(type);
		}
		KeyPartType known = JDK_TYPES.get(type);
		if (known == null) {
			known = new KeyPartType(type);
			JDK_TYPES.put(type, known);
		}
		return known;
	}

	/**
	 * Returns the components of a value, or {@code null} if its string form identifies
	 * it.
	 */
	@Nullable List<@Nullable Object> components(Object value) {
		List<? extends AccessibleObject> readers = (this.accessors.isEmpty() && isDataClass(value)) ? this.properties
				: this.accessors;
		return !readers.isEmpty() ? readers.stream().map((reader) -> read(reader, value)).toList() : null;
	}

	/** Kotlin does not mark a generated string form, and that of a pair has no name. */
	private boolean isDataClass(Object value) {
		return !this.properties.isEmpty() && this.rejection == null
				&& (this.type.getName().startsWith("kotlin.") || this.generated.matcher(value.toString()).lookingAt());
	}

	private @Nullable Object read(AccessibleObject reader, Object value) {
		try {
			reader.trySetAccessible();
			return (reader instanceof Field field) ? field.get(value) : ((Method) reader).invoke(value);
		}
		catch (ReflectiveOperationException ex) {
			throw new InvalidLockKeyException("The components of a " + this.type.getTypeName() + " could not be read",
					ex);
		}
	}

	/** Returns the string form of a value without components. */
	String stringOf(Object value) {
		if (this.rejection != null) {
			throw new InvalidLockKeyException(this.rejection);
		}
		String text = Objects.requireNonNullElse(value.toString(), "");
		if (!this.warned.get() && !this.warned.getAndSet(true) && this.generated.matcher(text).lookingAt()) {
			LoggerFactory.getLogger(KeyPartType.class)
				.warn("A lock key contains the name of the class {}, from its toString(). Renaming the class or a field changes the key, "
						+ "so old and new instances would not exclude each other, and @Idempotent methods would run again. "
						+ "Use its properties as the key, or a record without its own toString()",
						this.type.getTypeName());
		}
		return text;
	}

}
