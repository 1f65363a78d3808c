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
package dev.distributedlock.payments;

import java.security.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.payments.Instance.Response;
import dev.distributedlock.payments.Payments.Charge;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.client.authentication.OAuth2AuthenticationToken;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUserAuthority;
import org.springframework.security.oauth2.core.user.DefaultOAuth2User;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthentication;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionAuthenticatedPrincipal;
import org.springframework.security.web.authentication.WebAuthenticationDetails;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the user of the first call gets its result, and nobody else.
 */
@ExtendWith(OutputCaptureExtension.class)
class UsersIntegrationTests {

	@AutoClose
	private static Instance bank;

	private final String key = UUID.randomUUID().toString();

	@BeforeAll
	static void start() {
		bank = new Instance();
	}

	@ParameterizedTest
	@ValueSource(strings = { "jwt-by-hand", "caller", "payments", "jwt", "authentication", "principal" })
	void retryGetsTheResultWithTheSameTokenAndWithARenewedOne(String path) {
		String token = Instance.token();
		Response first = bank.post(path, this.key, token).expect(200);
		for (int retry = 0; retry < 20; retry++) {
			assertThat(bank.post(path, this.key, token)).isEqualTo(first);
		}
		assertThat(bank.post(path, this.key, Instance.token("scope=write read pay", "sid=2", "uti=2")))
			.isEqualTo(first);
	}

	@ParameterizedTest
	@ValueSource(strings = { "caller", "payments", "jwt", "authentication", "principal" })
	void anotherUserIssuerOrTenantIsRejected(String path, CapturedOutput output) {
		bank.post(path, this.key, Instance.token()).expect(200);
		for (String other : List.of("sub=bob", "iss=https://two.example", "tid=2", "tenant=2", "custom:tenantId=2",
				"org_id=2", "activeTenantId=2", "organisation=2")) {
			bank.post(path, this.key, Instance.token(other)).expect(422);
		}
		assertThat(Payments.runs).containsEntry(this.key, 1);
		assertThat(output).contains("another user", "another issuer or tenant").doesNotContain("two.example");
	}

	/** It may name a tenant, or vary with each token. */
	@ParameterizedTest
	@CsvSource({ "jwt,422", "authentication,422", "payments,200", "caller,200" })
	void unknownClaimCountsOnlyInAnArgument(String path, int status) {
		bank.post(path, this.key, Instance.token("shop=1")).expect(200);
		bank.post(path, this.key, Instance.token("shop=2")).expect(status);
	}

	@Test
	void mismatchIsLoggedWithTheFieldButNotItsValue(CapturedOutput output) {
		bank.post("charge", this.key, Instance.token(), new Charge("first-cvv", Map.of())).expect(200);
		Response other = bank
			.post("charge", this.key, Instance.token(), new Charge("other-cvv", Map.of("a-client's-name", 1)))
			.expect(422);
		assertThat(output).contains("'charge.cvv', 'charge.metadata'")
			.doesNotContain("-cvv", "a-client's-name", this.key);
		assertThat(other.body()).doesNotContain("cvv");
	}

	/** Each signs Ann in again, with the given issuer. */
	static Stream<Named<Function<String, Authentication>>> issuers() {
		return Stream.of(Named.of("OIDC", UsersIntegrationTests::oidc),
				Named.of("opaque token", (issuer) -> new BearerTokenAuthentication(
						new OAuth2IntrospectionAuthenticatedPrincipal(Instance.claims("iss=" + issuer), List.of()),
						new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, random(), Instant.now(), null),
						List.of())),
				Named.of("social login",
						(issuer) -> new OAuth2AuthenticationToken(
								new DefaultOAuth2User(List.of(), Map.of("id", 42), "id"), List.of(), issuer)),
				Named.of("own filter", (issuer) -> signIn(Instance.token("iss=" + issuer), session(), "ROLE_USER")));
	}

	/** Each signs Ann in again, for the given tenant. */
	static Stream<Named<Function<String, Object>>> tenants() {
		return Stream.of(Named.of("OIDC user", (tenant) -> oidc(tenant).getPrincipal()),
				Named.of("authority", (tenant) -> signIn(null, session(), tenant)),
				Named.of("details", (tenant) -> signIn(null, new TenantDetails(tenant), "ROLE_USER")),
				Named.of("API key", (tenant) -> signIn(tenant, session(), "ROLE_USER")),
				Named.of("guest", UsersIntegrationTests::guest),
				Named.of("ticket",
						(event) -> new Jwt(random(), null, null, Map.of("alg", "HS256"),
								Instance.claims("event_id=" + event))),
				Named.of("subclass", TenantJwt::new), Named.of("lambda", (tenant) -> (Principal) () -> tenant));
	}

	@ParameterizedTest
	@MethodSource({ "issuers", "tenants" })
	void argumentIsComparedWithoutItsTokenAndSession(Function<String, Object> user) {
		assertOnlyReplayedToTheFirst((origin) -> bank.bean(Payments.class).any(this.key, user.apply(origin)));
	}

	@ParameterizedTest
	@MethodSource("issuers")
	void callerIsComparedWithItsIssuer(Function<String, Authentication> user) {
		assertOnlyReplayedToTheFirst((issuer) -> {
			SecurityContextHolder.getContext().setAuthentication(user.apply(issuer));
			return bank.bean(Payments.class).caller(this.key);
		});
	}

	/** A claim converter may replace a tenant's ID with an object that is not a value. */
	@ParameterizedTest
	@ValueSource(strings = { "iss", "tenant" })
	void unreadableTenantHidesNeitherItselfNorTheIssuer(String differing) {
		assertOnlyReplayedToTheFirst((origin) -> {
			Map<String, Object> claims = Instance.claims("tenant=shop", differing + "=" + origin);
			claims.put("tenant", List.of(claims.get("tenant"), System.in));
			SecurityContextHolder.getContext().setAuthentication(signIn(null, claims, "ROLE_USER"));
			return bank.bean(Payments.class).caller(this.key);
		});
	}

	@Test
	void dataThatResemblesATokenIsComparedCompletely() {
		assertOnlyReplayedToTheFirst(
				(id) -> bank.bean(Payments.class).any(this.key, List.of(oidc("one"), Map.of("sub", "ann", "jti", id))));
	}

	@AfterEach
	void signOut() {
		SecurityContextHolder.clearContext();
	}

	private static void assertOnlyReplayedToTheFirst(UnaryOperator<String> call) {
		String first = call.apply("one");
		assertThat(call.apply("one")).isEqualTo(first);
		assertThatExceptionOfType(IdempotencyMismatchException.class).isThrownBy(() -> call.apply("two"));
	}

	private static Authentication oidc(String issuer) {
		OidcIdToken id = new OidcIdToken(random(), Instant.now(), null,
				Instance.claims("iss=" + issuer, "nonce=" + random()));
		DefaultOidcUser user = new DefaultOidcUser(List.of(new OidcUserAuthority(id)), id);
		return new OAuth2AuthenticationToken(user, user.getAuthorities(), "provider");
	}

	private static Authentication signIn(String credentials, Object details, String authority) {
		var user = new UsernamePasswordAuthenticationToken("ann", credentials,
				List.<GrantedAuthority>of(() -> authority));
		user.setDetails(details);
		return user;
	}

	private static Authentication guest(String session) {
		var guest = new AnonymousAuthenticationToken("key", "guest", AuthorityUtils.createAuthorityList("GUEST"));
		guest.setDetails(new WebAuthenticationDetails("127.0.0.1", session));
		return guest;
	}

	private static WebAuthenticationDetails session() {
		return new WebAuthenticationDetails(random(), random());
	}

	private static String random() {
		return UUID.randomUUID().toString();
	}

	@SuppressWarnings("serial")
	static class TenantDetails extends WebAuthenticationDetails {

		final String shop;

		TenantDetails(String shop) {
			super(random(), random());
			this.shop = shop;
		}

	}

	@SuppressWarnings("serial")
	static class TenantJwt extends Jwt {

		final String shop;

		TenantJwt(String shop) {
			super(random(), Instant.now(), null, Map.of("kid", random()), Instance.claims());
			this.shop = shop;
		}

	}

}
