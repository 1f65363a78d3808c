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

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import dev.distributedlock.testsupport.DatabaseServer;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A running {@link Bank} on PostgreSQL, and its client.
 */
final class Instance implements AutoCloseable {

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ConfigurableApplicationContext context;

	Instance(String... properties) {
		this(List.of(), properties);
	}

	Instance(List<Class<?>> beans, String... properties) {
		DatabaseServer.POSTGRESQL.assumePresent();
		this.context = new SpringApplicationBuilder(Bank.class).sources(beans.toArray(Class<?>[]::new))
			.properties("server.address=127.0.0.1", "server.port=0", "distributed-lock.store=none",
					"distributed-lock.jdbc.initialize-schema=always", "spring.jpa.hibernate.ddl-auto=update",
					"spring.jpa.properties.hibernate.generate_statistics=true",
					"spring.datasource.url=" + DatabaseServer.POSTGRESQL.url(),
					"spring.datasource.username=" + DatabaseServer.POSTGRESQL.user())
			.properties(properties)
			.run();
	}

	/**
	 * Returns the claims of a new token for Ann, with changes such as {@code sub=bob}.
	 */
	static Map<String, Object> claims(String... changes) {
		Map<String, Object> claims = new HashMap<>(Map.of("sub", "ann", "iss", "https://one.example", "scope",
				"pay read write", "jti", UUID.randomUUID().toString(), "exp",
				Instant.now().getEpochSecond() + ThreadLocalRandom.current().nextInt(3600, 7200)));
		Stream.of(changes).map((change) -> change.split("=", 2)).forEach((pair) -> claims.put(pair[0], pair[1]));
		return claims;
	}

	static String token(String... changes) {
		try {
			JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), new Payload(claims(changes)));
			token.sign(new MACSigner(Bank.SIGNING_KEY));
			return token.serialize();
		}
		catch (JOSEException ex) {
			throw new IllegalStateException(ex);
		}
	}

	Response post(String path, String key, String token) {
		return post(path, key, token, Map.of());
	}

	Response post(String path, String key, String token, Object body) {
		String port = this.context.getEnvironment().getProperty("local.server.port");
		HttpRequest request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path + "?key=" + key))
			.headers("Idempotency-Key", key, "Authorization", "Bearer " + token, "Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)))
			.build();
		HttpResponse<String> response = this.client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
		return new Response(response.statusCode(), response.body());
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	@Override
	public void close() {
		this.context.close();
	}

	record Response(int status, String body) {

		Response expect(int expected) {
			assertThat(this.status).as(this.body).isEqualTo(expected);
			return this;
		}

	}

}
