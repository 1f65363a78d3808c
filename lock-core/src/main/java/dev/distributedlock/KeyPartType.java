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

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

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

	private final Class<?> type;

	private final @Nullable Method unboxing;

	private final @Nullable String rejection;

	private KeyPartType(Class<?> type) {
		this.type = type;
		this.unboxing = unboxing(type);
		this.rejection = (this.unboxing == null) ? UnstableKeyTypes.rejection(type) : null;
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
	 * Returns the reason why no instance of this class or its subclasses can be a key
	 * part.
	 */
	@Nullable String rejection() {
		return (this.rejection == null && Modifier.isFinal(this.type.getModifiers())) ? rejectionOfInstances()
				: this.rejection;
	}

	/** Returns the reason why instances of exactly this class cannot be key parts. */
	@Nullable String rejectionOfInstances() {
		return (this.rejection == null && this.unboxing == null && !hasOwnText(this.type))
				? "A part of a lock key must have a meaningful string form, but " + this.type.getTypeName()
						+ " does not override toString(): use a property that identifies it, such as its id"
				: this.rejection;
	}

	private static boolean hasOwnText(Class<?> type) {
		try {
			return type.isPrimitive() || type.isArray()
					|| type.getMethod("toString").getDeclaringClass() != Object.class;
		}
		// A native image has no reflection data for the type. A string with an identity
		// hash is still rejected.
		catch (NoSuchMethodException ex) {
			return true;
		}
	}

	/**
	 * Returns the content of a Kotlin value class, and that of a record with a single
	 * component, such as {@code OrderId(42)}. One method may receive the object and
	 * another one its content, and both must give the same key.
	 */
	@Nullable Object unbox(Object value) {
		if (this.unboxing == null) {
			return value;
		}
		try {
			return this.unboxing.invoke(value);
		}
		catch (IllegalAccessException | InvocationTargetException ex) {
			throw new InvalidLockKeyException("The value of a " + this.type.getTypeName() + " could not be read", ex);
		}
	}

	private static @Nullable Method unboxing(Class<?> type) {
		try {
			boolean wrapper = UnstableKeyTypes.hasGeneratedText(type) && type.getRecordComponents().length == 1
					&& UnstableKeyTypes.rejection(type.getRecordComponents()[0].getType()) == null;
			Method unboxing = wrapper ? type.getRecordComponents()[0].getAccessor()
					: type.getDeclaredMethod("unbox-impl");
			return (unboxing.trySetAccessible()) ? unboxing : null;
		}
		catch (NoSuchMethodException ex) {
			return null;
		}
	}

}
