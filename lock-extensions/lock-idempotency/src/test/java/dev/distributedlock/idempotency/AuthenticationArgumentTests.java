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
import java.time.Instant;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import org.springframework.core.ResolvableType;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.authority.FactorGrantedAuthority;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the {@code Principal} parameter of a controller, with Spring Security 7.
 */
class AuthenticationArgumentTests {

	@Test
	void timeOfAnAuthenticationIsNotCompared() {
		assertThat(digests("FACTOR_PASSWORD", 1)).isEqualTo(digests("FACTOR_PASSWORD", 2))
			.isNotEqualTo(digests("FACTOR_OTT", 1));
	}

	private static Map<String, String> digests(String factor, long second) {
		return ObjectGraph.ofArgument("user", ResolvableType.forClass(Principal.class),
				new TestingAuthenticationToken("ann", "",
						FactorGrantedAuthority.withAuthority(factor).issuedAt(Instant.ofEpochSecond(second)).build()),
				Set.of());
	}

}
