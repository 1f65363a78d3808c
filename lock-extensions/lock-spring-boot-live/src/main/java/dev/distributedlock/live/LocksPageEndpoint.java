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
package dev.distributedlock.live;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.internal.Sha256;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.core.io.ClassPathResource;

/**
 * {@link WebEndpoint @WebEndpoint} that serves a live page of locks for a browser. The
 * page contains no data: it reads the sibling {@code locks} and {@code lockevents}
 * endpoints with the user's permissions.
 */
@WebEndpoint(id = "lockspage", defaultAccess = Access.READ_ONLY)
final class LocksPageEndpoint {

	/** The location of the page on the class path. */
	public static final String LOCATION = "dev/distributedlock/live/locks-page.html";

	private final String page;

	private final Function<SecurityContext, @Nullable String> revocationObstacle;

	/**
	 * Creates an endpoint.
	 * @param properties the other instances that the page reads
	 * @param revocationObstacle returns why a user cannot revoke locks, which the page
	 * shows instead of its form; the text must be safe in an HTML attribute
	 */
	LocksPageEndpoint(LocksPageProperties properties, Function<SecurityContext, @Nullable String> revocationObstacle) {
		this.revocationObstacle = revocationObstacle;
		String origins = properties.instances()
			.stream()
			.map((instance) -> instance.getScheme() + "://" + instance.getAuthority())
			.distinct()
			.collect(Collectors.joining(" "));
		this.page = withPolicy(read().replace("{instances}", origins), origins);
	}

	/**
	 * Returns the page.
	 * @param securityContext the security context of the user
	 * @return the page as HTML
	 */
	@ReadOperation(produces = "text/html;charset=UTF-8")
	public String page(SecurityContext securityContext) {
		return this.page.replace("{revocation-obstacle}",
				Objects.requireNonNullElse(this.revocationObstacle.apply(securityContext), ""));
	}

	private static String read() {
		ClassPathResource page = new ClassPathResource(LOCATION, LocksPageEndpoint.class.getClassLoader());
		try {
			// Browsers normalize line endings the same way before hashing.
			return page.getContentAsString(StandardCharsets.UTF_8).replace("\r\n", "\n");
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The locks page cannot be read: " + LOCATION, ex);
		}
	}

	/**
	 * Inserts a Content Security Policy that allows only the page's own style and script.
	 * It is embedded in the page because an endpoint operation cannot set headers.
	 */
	private static String withPolicy(String page, String origins) {
		return page.replace("{policy}",
				"default-src 'none'; connect-src " + ("'self' " + origins).strip()
						+ "; img-src data:; base-uri 'none'; form-action 'none'; script-src '" + hash(page, "script")
						+ "'; style-src '" + hash(page, "style") + "'");
	}

	private static String hash(String page, String element) {
		String start = "<" + element + ">";
		String content = page.substring(page.indexOf(start) + start.length(), page.indexOf("</" + element + ">"));
		return "sha256-" + Base64.getEncoder().encodeToString(Sha256.of(content));
	}

}
