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

import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.Buffer;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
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

	private UnstableKeyTypes() {
	}

	/** Returns why the string form of a class cannot be a key part, if it cannot. */
	static @Nullable String rejection(Class<?> type, Method text) {
		String reason = reason(type);
		if (reason != null) {
			return "A part of a lock key must not be a " + type.getTypeName() + ": " + reason;
		}
		return (text.getDeclaringClass() == Object.class)
				? "A part of a lock key must have a meaningful string form, but " + type.getTypeName()
						+ " does not override toString(): use a property that identifies it, such as its id"
				: null;
	}

	/** Returns whether even the components of a class change without a new identity. */
	static boolean hasUnstableComponents(Class<?> type) {
		return reasonByName(type) != null;
	}

	private static @Nullable String reason(Class<?> type) {
		for (Map.Entry<Class<?>, String> unfit : UNFIT.entrySet()) {
			if (unfit.getKey().isAssignableFrom(type)) {
				return unfit.getValue();
			}
		}
		return (type.isArray() || (Iterable.class.isAssignableFrom(type) && !Path.class.isAssignableFrom(type)))
				? SEVERAL : reasonByName(type);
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

}
