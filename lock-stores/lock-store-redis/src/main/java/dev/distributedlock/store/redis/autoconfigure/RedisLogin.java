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
package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The credentials for Redis, independent of the client.
 *
 * @param username the user name, or {@code null} if none is configured
 * @param password the password, or {@code null} if there is none
 * @param tls whether connections are encrypted
 */
public record RedisLogin(@Nullable String username, @Nullable String password, boolean tls) {

	/**
	 * Returns a login that treats empty credentials as absent.
	 * @param username the user name
	 * @param password the password
	 * @param tls whether connections are encrypted
	 * @return the login
	 */
	public static RedisLogin of(@Nullable String username, @Nullable String password, boolean tls) {
		return new RedisLogin(textOrNull(username), textOrNull(password), tls);
	}

	static RedisLogin anonymous(boolean tls) {
		return new RedisLogin(/* username= */ null, /* password= */ null, tls);
	}

	/**
	 * Treats empty credentials as absent, as Spring Data does. They result from addresses
	 * without a user and from properties whose placeholder has an empty default.
	 */
	static @Nullable String textOrNull(@Nullable String credential) {
		return StringUtils.hasText(credential) ? credential : null;
	}

	String address(Node server) {
		String host = server.host();
		String bracketed = (host.indexOf(':') >= 0 && !host.startsWith("[")) ? "[" + host + "]" : host;
		return (this.tls ? "rediss://" : "redis://") + bracketed + ":" + server.port();
	}

	/** Describes the login for operators, without secrets. */
	String describe() {
		String login = (this.password == null) ? "without a password"
				: "logging in " + ((this.username != null) ? "as '" + this.username + "'" : "with a password");
		return "TLS " + (this.tls ? "on" : "off") + ", " + login;
	}

	@Override
	public String toString() {
		return describe();
	}

}
