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

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * What the supertypes of a class mean for the comparison of its objects.
 *
 * @param user whether it describes a {@link Users user}
 * @param message its content if it is a {@link Messages message}
 * @param incomparable whether it is one of the {@link IncomparableTypes}
 * @param opaque the first supertype that rules out a comparison by fields, if any
 */
record TypeTraits(boolean user, Messages.@Nullable Content message, boolean incomparable, @Nullable Class<?> opaque) {

	/** Types whose fields change with use, and the methods that return their data. */
	private static final Map<String, String> ACCESSORS = Map.of("com.google.protobuf.MessageLite", "toByteArray",
			"org.springframework.util.MimeType", "toString", "org.springframework.http.HttpHeaders", "headerSet");

	/** The lambdas that are values, and the methods that return their data. */
	private static final Map<String, String> LAMBDAS = Map.of("java.security.Principal", "getName",
			"org.springframework.security.core.GrantedAuthority", "getAuthority");

	private static final Map<Class<?>, TypeTraits> cache = new ConcurrentReferenceHashMap<>();

	static TypeTraits of(Class<?> type) {
		// computeIfAbsent() locks even if the entry exists.
		TypeTraits known = cache.get(type);
		return (known != null) ? known : cache.computeIfAbsent(type, TypeTraits::find);
	}

	private static TypeTraits find(Class<?> type) {
		Set<Class<?>> hierarchy = DataFields.of(type).hierarchy();
		Optional<Class<?>> opaque = hierarchy.stream()
			.filter((each) -> accessor(type, each).isPresent() || IncomparableTypes.contains(each)
					|| (DataFields.isJdk(each) && hasState(each)))
			.findFirst();
		return new TypeTraits(Users.describesUser(hierarchy), Messages.contentOf(type).orElse(null),
				hierarchy.stream().anyMatch(IncomparableTypes::contains), opaque.orElse(null));
	}

	/** Returns the name of the method of a supertype that returns the data of a class. */
	static Optional<String> accessor(Class<?> type, Class<?> supertype) {
		return Optional.ofNullable((type.isHidden() ? LAMBDAS : ACCESSORS).get(supertype.getName()));
	}

	private static boolean hasState(Class<?> type) {
		return Arrays.stream(type.getDeclaredFields()).anyMatch((field) -> !Modifier.isStatic(field.getModifiers()));
	}

}
