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
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.idempotency.ObjectGraph.UnreadableException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells what identifies a user from what belongs to one token or session. Types are
 * matched by name, because each module of Spring Security is optional.
 */
/*-
 * An argument may carry its tenant anywhere: in a claim, an authority, the details or a field of
 * a subclass. So all of it counts, except for what is known to change with each token. Comparing
 * too much rejects a retry, but comparing too little returns another user's result.
 *
 * The caller is compared for every method, and an application cannot avoid that by changing a
 * parameter. So only what is known to name its issuer or tenant counts, besides its name.
 */
final class Users {

	private static final String SECURITY = "org.springframework.security.";

	private static final String CLAIMS = SECURITY + "oauth2.core.ClaimAccessor";

	private static final String ATTRIBUTES = SECURITY + "oauth2.core.OAuth2AuthenticatedPrincipal";

	private static final Set<String> TYPES = Set.of(SECURITY + "core.Authentication",
			SECURITY + "core.GrantedAuthority", CLAIMS, ATTRIBUTES);

	private static final Set<String> FIELDS_OF_ONE_TOKEN = Set.of("tokenValue", "headers", "issuedAt", "expiresAt",
			"remoteAddress", "sessionId");

	private static final Set<String> CLAIMS_OF_ONE_TOKEN = Set.of(
			// JWT, OAuth 2.0 and OpenID Connect
			"exp", "iat", "nbf", "jti", "cnf", "expires_in", "auth_time", "acr", "amr", "nonce", "sid", "session_state",
			"at_hash", "c_hash", "s_hash",
			// Microsoft Entra ID and Amazon Cognito
			"aio", "rh", "uti", "ipaddr", "xms_ftd", "origin_jti");

	private static final Pattern CLAIMS_OF_ORIGIN = Pattern
		.compile("iss|tid|(.*[/:._-]|.*(?=[A-Z]))?(?i)(tenant|org|organi[sz]ation)([_-]?id)?");

	/** The methods that return claims, or the ID of an identity provider. */
	private static final Map<String, String> ORIGINS = Map.of(CLAIMS, "getClaims", ATTRIBUTES, "getAttributes",
			SECURITY + "oauth2.client.authentication.OAuth2AuthenticationToken", "getAuthorizedClientRegistrationId");

	private static final Pattern ENCODED_JWT = Pattern.compile("eyJ[\\w-]+\\.([\\w-]+)\\.[\\w-]+");

	private Users() {
	}

	/**
	 * Returns whether a class with these supertypes describes a user who has signed in.
	 */
	static boolean describesUser(Set<Class<?>> hierarchy) {
		List<String> names = hierarchy.stream().map(Class::getName).toList();
		// Only the session tells one guest from another.
		return !Collections.disjoint(TYPES, names)
				&& !names.contains(SECURITY + "authentication.AnonymousAuthenticationToken");
	}

	/** Returns the value of a field within a user, without what a new token changes. */
	static @Nullable Object lastingValue(Field field, Object owner) throws IllegalAccessException {
		boolean ofOneToken = field.getDeclaringClass().getName().startsWith(SECURITY)
				&& FIELDS_OF_ONE_TOKEN.contains(field.getName());
		return ofOneToken ? null : decoded(field.get(owner));
	}

	/** Returns the lasting claims of a token, and any other map as it is. */
	static Map<?, ?> withoutClaimsOfOneToken(Map<?, ?> map) {
		if (map.keySet().stream().noneMatch((name) -> "sub".equals(name) || "exp".equals(name))) {
			return map;
		}
		Map<Object, @Nullable Object> claims = new HashMap<>(map);
		CLAIMS_OF_ONE_TOKEN.forEach(claims::remove);
		// Except in a token of Cognito, it may well be the application's own claim.
		if (claims.containsKey("token_use")) {
			claims.remove("event_id");
		}
		for (String name : List.of("scope", "scp")) {
			if (claims.get(name) instanceof String scopes) {
				claims.put(name, List.of(scopes.split(" ")));
			}
		}
		return claims;
	}

	/**
	 * Returns digests of the issuer and the tenant that a part of an authentication
	 * names.
	 */
	static List<String> originOf(Supplier<@Nullable Object> part) {
		Map<?, ?> claims;
		try {
			claims = claimsOf(decoded(part.get()));
		}
		// An application's own classes often implement only the methods that it calls.
		catch (ReflectiveOperationException | RuntimeException ex) {
			return List.of();
		}
		return claims.entrySet()
			.stream()
			.filter((claim) -> CLAIMS_OF_ORIGIN.matcher(String.valueOf(claim.getKey())).matches())
			.map(Users::digest)
			.toList();
	}

	private static String digest(Map.Entry<?, ?> claim) {
		try {
			return ObjectGraph.ofUser(String.valueOf(claim.getKey()), claim.getValue()).toString();
		}
		// It must count, but must not fail a call that does not even pass the user.
		catch (UnreadableException ex) {
			return claim.getKey() + "=" + claim.getValue();
		}
	}

	private static Map<?, ?> claimsOf(@Nullable Object part) throws ReflectiveOperationException {
		for (Class<?> type : DataFields.of((part != null) ? part.getClass() : Object.class).hierarchy()) {
			String accessor = ORIGINS.get(type.getName());
			Object value = (accessor != null) ? type.getMethod(accessor).invoke(part) : null;
			if (value != null) {
				return (value instanceof Map<?, ?> claims) ? claims : Map.of("iss", value);
			}
		}
		return (part instanceof Map<?, ?> claims) ? claims : Map.of();
	}

	/**
	 * An application's own filter often keeps the token that it has verified as a string.
	 */
	private static @Nullable Object decoded(@Nullable Object value) {
		Matcher jwt = ENCODED_JWT.matcher((value instanceof String text) ? text : "");
		try {
			return jwt.matches() ? JsonMapper.shared().readValue(Base64.getUrlDecoder().decode(jwt.group(1)), Map.class)
					: value;
		}
		catch (IllegalArgumentException | JacksonException ex) {
			return value;
		}
	}

}
