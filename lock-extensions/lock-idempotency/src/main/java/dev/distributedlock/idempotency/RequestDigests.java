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

import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.idempotency.ObjectGraph.UnreadableException;
import dev.distributedlock.interceptor.DeclarationSite;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.StringUtils;

/**
 * What identifies a request apart from its key: a line with a digest for each parameter,
 * for each path of fields below it, and for the user.
 */
final class RequestDigests {

	private static final boolean SECURITY = ClassUtils.isPresent(
			"org.springframework.security.core.context.SecurityContextHolder", RequestDigests.class.getClassLoader());

	static final int DIGEST_LENGTH = 16;

	/** Empty, so that its line comes first. */
	private static final String USER = "";

	private static final String ORIGIN = "@origin";

	private static final int MAX_REPORTED = 10;

	private RequestDigests() {
	}

	/**
	 * Returns the digests of a call.
	 * @param key the key of the call, which is the salt of the digests
	 * @param ignored the paths in the arguments that are left out
	 * @throws IllegalStateException if an argument is not a value
	 */
	static String of(Method method, String key, @Nullable Object[] arguments, Set<String> ignored) {
		Map<String, String> found = new TreeMap<>();
		try {
			for (int i = 0; i < arguments.length; i++) {
				found.putAll(ObjectGraph.ofArgument(method.getParameters()[i].getName(),
						ResolvableType.forMethodParameter(method, i), arguments[i], ignored));
			}
			if (SECURITY) {
				found.put(USER, user());
				found.put(ORIGIN, origin());
			}
		}
		catch (UnreadableException ex) {
			throw new IllegalStateException("The arguments of " + DeclarationSite.location(method)
					+ " cannot be compared with those of a repeated call, because " + ex.getMessage()
					+ ": pass values, not requests, streams or services. If a field is not part of the request, add "
					+ "its path to the attribute 'ignore' of @Idempotent", ex.getCause());
		}
		return found.entrySet()
			.stream()
			.map((path) -> path.getKey() + " " + digest(key, path.getValue()))
			.collect(Collectors.joining("\n"));
	}

	private static String digest(String key, String content) {
		return LockKey.digest(key, ("=" + content).getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_LENGTH);
	}

	/**
	 * Returns whether two requests have the same user, and differ at most by parameters
	 * and fields that a deployment has added. Within one version they are then equal,
	 * because a request with more paths has a different class, size or {@code null} at a
	 * path that both have.
	 */
	static boolean isSame(String request, String other) {
		return request.startsWith(" ") == other.startsWith(" ")
				&& isExtended(request.lines().collect(Collectors.toSet()), other.lines().collect(Collectors.toSet()));
	}

	/** Names what differs between two requests, without any value. */
	static String difference(String request, String other) {
		Map<String, String> one = byPath(request);
		Map<String, String> two = byPath(other);
		if (!Objects.equals(one.get(USER), two.get(USER))) {
			return "another user";
		}
		Set<String> paths = new TreeSet<>(one.keySet());
		paths.removeIf((path) -> !two.containsKey(path) || Objects.equals(one.get(path), two.get(path)));
		if (paths.contains(ORIGIN)) {
			return "a user of another issuer or tenant";
		}
		if (!paths.isEmpty()) {
			return "another value for " + summary(paths);
		}
		paths.addAll(one.keySet());
		paths.removeAll(two.keySet());
		return "other parameters or fields instead of " + summary(paths);
	}

	/** Returns the digests of a request by path, in the order of its lines. */
	static Map<String, String> byPath(String request) {
		Map<String, String> digests = new LinkedHashMap<>();
		request.lines().forEach((line) -> {
			int space = line.lastIndexOf(' ');
			digests.put(line.substring(0, Math.max(space, 0)), line.substring(space + 1));
		});
		return digests;
	}

	private static String summary(Set<String> paths) {
		return paths.stream()
			.limit(MAX_REPORTED)
			.collect(Collectors.joining("', '", "'", (paths.size() > MAX_REPORTED) ? "' and more" : "'"));
	}

	/**
	 * Returns whether the difference could result from a newer application version only
	 * adding something. If each side has something that the other lacks, it was renamed
	 * or is different.
	 */
	static <T> boolean isExtended(Set<T> one, Set<T> other) {
		return one.containsAll(other) || other.containsAll(one);
	}

	/** Called only if the application has Spring Security. */
	private static String user() {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		if (user == null || user instanceof AnonymousAuthenticationToken) {
			return "";
		}
		String name = user.getName();
		// The hash code in Object.toString() may vary, or be the same for all users.
		if (!StringUtils.hasLength(name) || name.startsWith(ObjectUtils.nullSafeClassName(user.getPrincipal()) + "@")) {
			throw new IllegalStateException("A repeated call cannot be recognized as coming from the same user, "
					+ "because the " + user.getClass().getName() + " has no stable name: give it one, or make its "
					+ "principal implement AuthenticatedPrincipal");
		}
		return name;
	}

	/** Names are unique only within an issuer or a tenant. */
	private static String origin() {
		Authentication user = SecurityContextHolder.getContext().getAuthentication();
		Set<String> origins = new TreeSet<>();
		if (user != null) {
			Stream
				.<Supplier<@Nullable Object>>of(() -> user, user::getPrincipal, user::getCredentials, user::getDetails)
				.forEach((part) -> origins.addAll(Users.originOf(part)));
		}
		return origins.toString();
	}

}
