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
import java.security.Principal;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.idempotency.ObjectGraph.UnreadableException;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.Sha256;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * What identifies a request apart from its key: a line with a digest for each parameter,
 * for each path of fields below it, and for the user and the tenant.
 */
final class RequestDigests {

	private static final boolean SECURITY = ClassUtils.isPresent(
			"org.springframework.security.core.context.SecurityContextHolder", RequestDigests.class.getClassLoader());

	private static final boolean SERVLETS = Stream
		.of("jakarta.servlet.http.HttpServletRequest", "org.springframework.web.context.request.RequestContextHolder")
		.allMatch((type) -> ClassUtils.isPresent(type, RequestDigests.class.getClassLoader()));

	static final int DIGEST_LENGTH = 16;

	/** Empty, so that its line comes first. */
	private static final String USER = "";

	private static final String ORIGIN = "@origin";

	/** The user whom the servlet container has signed in. */
	private static final String PRINCIPAL = "@principal";

	private static final String TENANT = "@tenant";

	private static final String TENANT_IN_KEY = ". If tenants can have equal keys, put the tenant into the key";

	private static final int MAX_REPORTED = 10;

	private RequestDigests() {
	}

	/**
	 * Returns the digests of a call.
	 * @param key the key of the call, which is the salt of the digests
	 * @param ignored the paths in the arguments that are left out
	 * @param tenants the {@linkplain Tenants#current() tenants} of the call
	 * @throws IllegalStateException if an argument is not a value
	 */
	static String of(Method method, String key, @Nullable Object[] arguments, Set<String> ignored,
			List<Object> tenants) {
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
			if (SERVLETS && found.getOrDefault(USER, "").isEmpty()) {
				principal().ifPresent((name) -> found.put(PRINCIPAL, name));
			}
			if (!tenants.isEmpty()) {
				// A set, because the units have no order, and another one may be added.
				found.put(TENANT, Users.originOf(() -> Map.of("tenant", Set.copyOf(tenants))).toString());
			}
		}
		catch (UnreadableException ex) {
			throw new IllegalStateException("The arguments of " + DeclarationSite.location(method)
					+ " cannot be compared with those of a repeated call, because " + ex.getMessage()
					+ ": pass values, not requests, streams or services. If a field is not part of the request, add "
					+ "its path to the attribute 'ignore' of @Idempotent", ex.getCause());
		}
		String salt = key.replace("%", "%25").replace(":", "%3A") + ":";
		return found.entrySet()
			.stream()
			.map((path) -> path.getKey() + " " + digest(salt, path.getValue()))
			.collect(Collectors.joining("\n"));
	}

	private static String digest(String salt, String content) {
		String encoded = HexFormat.of().formatHex(("=" + content).getBytes(StandardCharsets.UTF_8));
		return Base64.getUrlEncoder().encodeToString(Sha256.of(salt + encoded)).substring(0, DIGEST_LENGTH);
	}

	/**
	 * Returns whether two requests have the same caller, and differ at most by parameters
	 * and fields that a deployment has added. Within one version they are then equal,
	 * because a request with more paths has a different class, size or {@code null} at a
	 * path that both have.
	 */
	static boolean isSame(String request, String other) {
		if (request.equals(other)) {
			return true;
		}
		Map<String, String> one = byPath(request);
		Map<String, String> two = byPath(other);
		return areEqual(one, two, USER, PRINCIPAL, TENANT) && isExtended(one.entrySet(), two.entrySet());
	}

	private static boolean areEqual(Map<String, String> one, Map<String, String> two, String... paths) {
		return Stream.of(paths).allMatch((path) -> Objects.equals(one.get(path), two.get(path)));
	}

	/** Returns a request without the lines that version 1 does not have. */
	static String inVersion1(String request) {
		return request.lines()
			.filter((line) -> !line.startsWith(PRINCIPAL + " ") && !line.startsWith(TENANT + " "))
			.collect(Collectors.joining("\n"));
	}

	/** Names what differs between two requests, without any value. */
	static String difference(String request, String other) {
		Map<String, String> one = byPath(request);
		Map<String, String> two = byPath(other);
		if (!areEqual(one, two, TENANT)) {
			return "another tenant" + TENANT_IN_KEY;
		}
		if (!areEqual(one, two, USER, PRINCIPAL)) {
			return "another user";
		}
		Set<String> paths = new TreeSet<>(one.keySet());
		paths.removeIf((path) -> !two.containsKey(path) || Objects.equals(one.get(path), two.get(path)));
		if (paths.contains(ORIGIN)) {
			return "a user of another issuer or tenant" + TENANT_IN_KEY;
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

	/** Called only if the application has servlets. */
	private static Optional<String> principal() {
		try {
			return (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)
					? Optional.ofNullable(current.getRequest().getUserPrincipal()).map(Principal::getName)
					: Optional.empty();
		}
		// A task may have the attributes of a request that has ended.
		catch (IllegalStateException ex) {
			return Optional.empty();
		}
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
