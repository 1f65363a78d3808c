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
package dev.distributedlock.boot3;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.idempotency.ResultNotReplayableException;
import kotlin.Pair;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration;
import org.springframework.boot.autoconfigure.data.mongo.MongoDataAutoConfiguration;
import org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration;
import org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for idempotent methods in an application whose responses are written by Jackson
 * 2. A repeated call gets the same response, or fails.
 */
@SpringBootTest(classes = Jackson2Tests.Application.class, webEnvironment = WebEnvironment.NONE,
		properties = "distributed-lock.store=none")
class Jackson2Tests {

	private final UUID key = UUID.randomUUID();

	@Autowired
	private Results results;

	@Autowired
	private ObjectMapper responses;

	@Test
	void annotationsApplyToTheReplayedResponse() throws Exception {
		assertReplayed((key) -> this.results.card(key, new Card("4111")), "{'card_number':'***'}");
		assertThat(this.results.card(this.key, new Card("4111")).cardNumber()).isEqualTo("***");
	}

	@Test
	void modulesApplyToTheReplayedResponse() throws Exception {
		assertReplayed((key) -> this.results.money(key, new Wrapper<>(new Money(7))), "{'data':'Money[cents=7]'}");
	}

	@Test
	void untypedBeanIsReplayedIfItsResponseIsTheSame() throws Exception {
		assertReplayed((key) -> this.results.untyped(key, new Wrapper<>(new Wrapper<>(7))), "{'data':{'data':7}}");
	}

	/** A map with its fields would reveal the number. */
	@Test
	void untypedValueIsStoredAsJackson2WritesIt() throws Exception {
		assertReplayed(
				(key) -> this.results.untyped(key, new Wrapper<>(List.of(new Card("4111"), new Money(7), tree(7)))),
				"{'data':[{'card_number':'***'},'Money[cents=7]',{'id':7}]}");
	}

	@Test
	void inheritedReturnTypeKeepsItsTypeArguments() {
		Wrapper<Money> result = new Wrapper<>(new Money(7));
		assertThat(this.results.inherited(this.key, result)).isEqualTo(this.results.inherited(this.key, result));
	}

	@Test
	void treeIsNotReplayed() {
		assertNotReplayed((key) -> this.results.node(key, new Wrapper<>(tree(7))));
	}

	@Test
	void treeIsComparedAsAnArgument() {
		assertThat(this.results.accept(this.key, tree(7))).isEqualTo(this.results.accept(this.key, tree(7)));
		assertThatExceptionOfType(IdempotencyMismatchException.class)
			.isThrownBy(() -> this.results.accept(this.key, tree(8)));
	}

	/** Lombok's {@code @Jacksonized} generates this annotation. */
	@Test
	void typeThatNeedsItsBuilderIsReplayed() throws Exception {
		assertReplayed((key) -> this.results.built(key, new Wrapper<>(new Built.Builder().withId(7).build())),
				"{'data':{'id':7}}");
	}

	/**
	 * This data class is compiled without parameter names, so it needs the Kotlin module.
	 */
	@Test
	void modulesOfAJackson3MapperAreUsed() throws Exception {
		assertReplayed((key) -> this.results.pair(key, new Wrapper<>(new Pair<>("a", 7))),
				"{'data':{'first':'a','second':7}}");
	}

	private ObjectNode tree(int id) {
		return this.responses.createObjectNode().put("id", id);
	}

	private void assertReplayed(Function<UUID, Object> call, String json) throws Exception {
		for (int i = 0; i < 2; i++) {
			assertThat(this.responses.writeValueAsString(call.apply(this.key))).isEqualTo(json.replace('\'', '"'));
		}
	}

	private void assertNotReplayed(Function<UUID, Object> call) {
		assertThat(call.apply(this.key)).isNotNull();
		assertThatExceptionOfType(ResultNotReplayableException.class).isThrownBy(() -> call.apply(this.key));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { MongoAutoConfiguration.class, MongoReactiveAutoConfiguration.class,
			MongoDataAutoConfiguration.class, HibernateJpaAutoConfiguration.class,
			JpaRepositoriesAutoConfiguration.class })
	@Import(Results.class)
	static class Application {

		@Bean
		SimpleModule money() {
			return new SimpleModule().addSerializer(Money.class, ToStringSerializer.instance);
		}

		@Bean
		JsonMapper storedResults() {
			return JsonMapper.builder().findAndAddModules().build();
		}

	}

	static class Generic<T> {

		@Transactional
		@Idempotent(name = "inherited", key = "#key")
		public T inherited(UUID key, T result) {
			return result;
		}

	}

	static class Results extends Generic<Wrapper<Money>> {

		@Transactional
		@Idempotent(name = "card", key = "#key")
		public Card card(UUID key, Card result) {
			return result;
		}

		@Transactional
		@Idempotent(name = "untyped", key = "#key")
		public Wrapper<Object> untyped(UUID key, Wrapper<Object> result) {
			return result;
		}

		@Transactional
		@Idempotent(name = "node", key = "#key")
		public Wrapper<JsonNode> node(UUID key, Wrapper<JsonNode> result) {
			return result;
		}

		@Transactional
		@Idempotent(name = "built", key = "#key")
		public Wrapper<Built> built(UUID key, Wrapper<Built> result) {
			return result;
		}

		@Transactional
		@Idempotent(name = "pair", key = "#key")
		public Wrapper<Pair<String, Integer>> pair(UUID key, Wrapper<Pair<String, Integer>> result) {
			return result;
		}

		@Transactional
		@Idempotent(name = "money", key = "#key")
		public Wrapper<Money> money(UUID key, Wrapper<Money> result) {
			return result;
		}

		@Transactional
		@Idempotent(name = "accept", key = "#key")
		public UUID accept(UUID key, JsonNode request) {
			return UUID.randomUUID();
		}

	}

	record Wrapper<T>(T data) {
	}

	record Money(long cents) {
	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Card(@JsonSerialize(converter = Mask.class) @JsonDeserialize(converter = Mask.class) String cardNumber) {
	}

	static class Mask extends StdConverter<String, String> {

		@Override
		public String convert(String value) {
			return "***";
		}

	}

	@JsonDeserialize(builder = Built.Builder.class)
	static final class Built {

		private final long id;

		private Built(Builder builder) {
			this.id = builder.id;
		}

		public long getId() {
			return this.id;
		}

		static class Builder {

			private long id;

			Builder withId(long id) {
				this.id = id;
				return this;
			}

			Built build() {
				return new Built(this);
			}

		}

	}

}
