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

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.Buffer;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;

import org.jspecify.annotations.Nullable;

/**
 * Types that override {@code toString()} but whose string form does not identify a value:
 * it differs between equal values, or between instances of the application.
 */
final class UnstableKeyTypes {

	private static final String OF_ZONE = "its string form depends on the time zone of the instance. Use its toInstant(), "
			+ "or the toLocalDate() of a java.sql.Date";

	private static final String OF_OFFSET = "the same instant has several string forms. Use its toInstant()";

	private static final String OF_RESOLUTION = "its string form depends on how it was resolved. Use its getHostAddress() or "
			+ "getHostString()";

	private static final String WORK = "it is a task, not a value. Use what identifies the task, such as an id";

	private static final String SEVERAL = "it has several values. Use one that identifies it";

	private static final Map<Class<?>, String> UNFIT = new LinkedHashMap<>();

	static {
		UNFIT.put(Date.class, OF_ZONE);
		UNFIT.put(Calendar.class, OF_ZONE);
		UNFIT.put(OffsetDateTime.class, OF_OFFSET);
		UNFIT.put(ZonedDateTime.class, OF_OFFSET);
		UNFIT.put(TimeZone.class, "its string form depends on the Java version. Use its getID()");
		UNFIT.put(InetAddress.class, OF_RESOLUTION);
		UNFIT.put(InetSocketAddress.class, OF_RESOLUTION);
		UNFIT.put(Thread.class, WORK);
		UNFIT.put(Future.class, WORK);
		UNFIT.put(CompletionStage.class, WORK);
		UNFIT.put(Buffer.class, "its string form shows only its size. Use its content as an array or a string");
		UNFIT.put(BaseStream.class, SEVERAL);
		UNFIT.put(Iterator.class, SEVERAL);
		UNFIT.put(Map.class, SEVERAL);
		UNFIT.put(Collection.class, SEVERAL);
	}

	/** Listed by name, because these types may be absent from the classpath. */
	private static final Map<String, String> UNFIT_BY_NAME = Map.of("org.springframework.messaging.Message",
			"its string form contains a new id each time. Use a header or a property of its payload",
			"org.springframework.security.core.Authentication", "its string form depends on the session. Use its name");

	/** Annotations, by name for the same reason. */
	private static final Set<String> ENTITIES = Set.of("jakarta.persistence.Entity",
			"org.springframework.data.mongodb.core.mapping.Document",
			"org.springframework.data.relational.core.mapping.Table");

	private static final List<Class<?>> ORDERED = List.of(SortedSet.class, SortedMap.class, EnumSet.class,
			EnumMap.class);

	private UnstableKeyTypes() {
	}

	/** Returns the reason why no value of a type or its subclasses can be a key part. */
	static @Nullable String rejection(Class<?> type) {
		String reason = reason(type, new ArrayDeque<>());
		return (reason != null) ? "A part of a lock key must not be a " + type.getTypeName() + ": " + reason : null;
	}

	private static @Nullable String reason(Class<?> type, Deque<Class<?>> records) {
		if (type.isArray()) {
			return (type == byte[].class || type == char[].class) ? null : SEVERAL;
		}
		if (CharSequence.class.isAssignableFrom(type)) {
			return null;
		}
		for (Map.Entry<Class<?>, String> unfit : UNFIT.entrySet()) {
			if (unfit.getKey().isAssignableFrom(type)) {
				return unfit.getValue();
			}
		}
		// An interface that extends Iterable may have implementations that are single
		// values.
		if (Iterable.class.isAssignableFrom(type) && !type.isInterface() && !Path.class.isAssignableFrom(type)) {
			return SEVERAL;
		}
		if (hasGeneratedText(type) && !records.contains(type)) {
			return reasonOfComponents(type, records);
		}
		return reasonByName(type);
	}

	private static @Nullable String reasonByName(@Nullable Class<?> type) {
		if (type == null || type == Object.class) {
			return null;
		}
		String reason = isEntity(type) ? "it is an entity, whose string form changes with its properties. Use its id"
				: UNFIT_BY_NAME.get(type.getName());
		for (Class<?> contract : type.getInterfaces()) {
			reason = (reason != null) ? reason : reasonByName(contract);
		}
		return (reason != null) ? reason : reasonByName(type.getSuperclass());
	}

	private static boolean isEntity(Class<?> type) {
		return Arrays.stream(type.getAnnotations())
			.anyMatch((annotation) -> ENTITIES.contains(annotation.annotationType().getName()));
	}

	// The toString() generated by the compiler is final; a handwritten one hardly ever
	// is.
	static boolean hasGeneratedText(Class<?> type) {
		try {
			return type.isRecord() && Modifier.isFinal(type.getMethod("toString").getModifiers());
		}
		catch (NoSuchMethodException ex) {
			return false;
		}
	}

	private static @Nullable String reasonOfComponents(Class<?> type, Deque<Class<?>> records) {
		records.push(type);
		try {
			for (RecordComponent component : type.getRecordComponents()) {
				String reason = reasonOfComponent(component.getGenericType(), records);
				if (reason != null) {
					return "its string form contains its component '" + component.getName() + "' of type "
							+ component.getType().getTypeName() + ": " + reason;
				}
			}
			return null;
		}
		finally {
			records.pop();
		}
	}

	private static @Nullable String reasonOfComponent(Type declared, Deque<Class<?>> records) {
		Class<?> type = raw(declared);
		if (declared instanceof GenericArrayType || (type != null && type.isArray())) {
			return "an array has no meaningful string form. Use a property that identifies the record";
		}
		if (type == null) {
			return null;
		}
		if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
			return (isOrdered(type)) ? reasonOfArguments(declared, records)
					: "its order differs between instances. Use a property that identifies the record";
		}
		if (type == BigDecimal.class) {
			return "1.0 and 1.00 would be different keys. Use a property that identifies the record";
		}
		if (type == double.class || type == float.class || type == Double.class || type == Float.class) {
			return "its string form depends on the Java version. Use a property that identifies the record";
		}
		if (type == Optional.class) {
			return reasonOfArguments(declared, records);
		}
		String reason = reason(type, records);
		return (reason == null && Modifier.isFinal(type.getModifiers()) && !type.isRecord())
				? KeyPartType.of(type).rejection() : reason;
	}

	private static @Nullable String reasonOfArguments(Type declared, Deque<Class<?>> records) {
		if (declared instanceof ParameterizedType parameterized) {
			for (Type argument : parameterized.getActualTypeArguments()) {
				String reason = reasonOfComponent(argument, records);
				if (reason != null) {
					return reason;
				}
			}
		}
		return null;
	}

	private static boolean isOrdered(Class<?> type) {
		boolean hashed = Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
		return !hashed || ORDERED.stream().anyMatch((ordered) -> ordered.isAssignableFrom(type));
	}

	private static @Nullable Class<?> raw(Type type) {
		if (type instanceof ParameterizedType parameterized) {
			return raw(parameterized.getRawType());
		}
		return (type instanceof Class<?> known) ? known : null;
	}

}
