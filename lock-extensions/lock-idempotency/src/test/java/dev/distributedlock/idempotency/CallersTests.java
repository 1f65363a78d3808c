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

import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the tenant and the container's user in stored requests, and for their
 * version.
 */
class CallersTests {

	@AfterEach
	void endRequest() {
		RequestContextHolder.resetRequestAttributes();
	}

	@ParameterizedTest
	@NullSource
	@ValueSource(strings = "secret")
	void requestMatchesOnlyItsUserAndItsTenant(String secret) {
		StoredRequests table = new StoredRequests(secret, List.of());
		List<String> callers = List.of(request(null), request("ann"), request("bob"), request(null, "ann"),
				request("ann", "acme"), request("ann", 7L), request("ann", new Tenant("acme")),
				request("ann", new Tenant("globex")), request("ann", new UUID(1, 2)));
		for (String first : callers) {
			assertThat(callers).filteredOn((retry) -> table.difference(table.toStored(first), retry).isEmpty())
				.singleElement()
				.isSameAs(first);
		}
		assertThat(request("ann", new Tenant("acme"))).isEqualTo(request("ann", new Tenant("acme")));
		assertThat(table.difference(table.toStored(request("ann")), request("bob"))).contains("another user");
		assertThat(table.difference(table.toStored(request("ann", "acme")), request("ann", "globex")).orElseThrow())
			.contains("put the tenant into the key");
	}

	@Test
	void formatDoesNotChangeWithinItsVersion() {
		assertThat(new StoredRequests(null, List.of()).toStored(request("ann", "acme")).lines())
			.filteredOn((line) -> line.matches("@(principal|tenant|version).*"))
			.containsExactly("@principal 3Mcvh27wYTyVM3Wx", "@tenant 9IH6CwXGxXkZ2lsE", "@version 2");
	}

	@Test
	void rowSaysWhetherItsResultHasPassedTheAdvice() {
		StoredRequests table = new StoredRequests("secret", List.of());
		String advised = table.toStoredWithAdvisedResult(request("ann"));
		assertThat(advised).endsWith("\n@version 2 advised").matches(StoredRequests::hasAdvisedResult);
		assertThat(StoredRequests.hasAdvisedResult(table.toStored(request("ann")))).isFalse();
		assertThat(table.difference(advised, request("ann"))).isEmpty();
		assertThat(table.difference(advised, request("bob"))).isPresent();
	}

	/** It has neither the tenant nor the container's user. */
	@ParameterizedTest
	@NullSource
	@ValueSource(strings = "secret")
	void requestOfVersion1MatchesItsRetry(String secret) {
		StoredRequests table = new StoredRequests(secret, List.of());
		String stored = table.toStored(request(null)).replace("\n@version 2", "");
		assertThat(table.difference(stored, request("ann", "acme"))).isEmpty();
		assertThat(table.difference(stored, digests(6, "acme"))).isPresent();
	}

	@ParameterizedTest
	@ValueSource(strings = { "3", "12", "21" })
	void requestOfALaterVersionMatchesNothing(String version) {
		Optional<String> difference = new StoredRequests(null, List.of())
			.difference(request(null) + "\n@version " + version, request(null));
		assertThat(difference.orElseThrow()).contains("later version");
	}

	@Test
	void requestThatHasEndedHasNoUser() {
		String anonymous = request(null);
		RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest() {

			@Override
			public Principal getUserPrincipal() {
				throw new IllegalStateException("recycled");
			}

		}));
		assertThat(digests(5)).isEqualTo(anonymous);
	}

	private static String request(String user, Object... tenants) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setUserPrincipal((user != null) ? () -> user : null);
		RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
		return digests(5, tenants);
	}

	private static String digests(int argument, Object... tenants) {
		return RequestDigests.of(ClassUtils.getMethod(Choices.class, "describe", Object.class), "7",
				new Object[] { argument }, Set.of(), List.of(tenants));
	}

	/** Has no {@code toString()}. */
	static final class Tenant {

		final String name;

		Tenant(String name) {
			this.name = name;
		}

	}

}
