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

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.io.InputStreamResource;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.json.ProblemDetailJacksonMixin;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@ExtendWith(OutputCaptureExtension.class)
class ResultJsonTests {

	private static final Type UNTYPED = new ParameterizedTypeReference<Map<String, Object>>() {
	}.getType();

	private ResultJson json = new ResultJson(JsonMapper.shared());

	/** Otherwise, all properties of an older result would be missing. */
	@Test
	void resultIsReadEvenWhenResponsesNameTheirPropertiesDifferently() {
		ResultJson later = new ResultJson(
				JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build());
		IdempotentMethod method = returning(Receipt.class);
		Receipt receipt = new Receipt(42);
		assertThat(later.read(method, write(method, receipt))).isEqualTo(receipt);
	}

	/** An older or newer version of the application has written the result. */
	@Test
	void resultIsReadEvenWhenPropertiesWereAddedOrRemoved() {
		String old = write(returning(Receipt.class), new Receipt(42));
		assertThat(this.json.read(returning(LaterReceipt.class), old)).isEqualTo(new LaterReceipt(42, 0));
		String later = write(returning(LaterReceipt.class), new LaterReceipt(42, 7));
		assertThat(this.json.read(returning(Receipt.class), later)).isEqualTo(new Receipt(42));
	}

	@Test
	void elementsOfSeveralTypesAreRestored() {
		IdempotentMethod method = returning(new ParameterizedTypeReference<List<Shape>>() {
		}.getType());
		List<Shape> shapes = List.of(new Circle(3), new Square(4));
		assertThat(this.json.read(method, write(method, shapes))).isEqualTo(shapes);
	}

	@Test
	void resultIsRejectedIfOnlyOneVersionReturnsAResponseEntity() {
		IdempotentMethod plain = returning(Receipt.class);
		IdempotentMethod entity = returning(new ParameterizedTypeReference<ResponseEntity<Receipt>>() {
		}.getType());
		assertNotReplayable(() -> this.json.read(entity, write(plain, new Receipt(42))));
		assertNotReplayable(() -> this.json.read(plain, write(entity, ResponseEntity.ok(new Receipt(42)))));
	}

	/** A client would mistake the incomplete copy for the result. */
	@Test
	void resultWithOtherNamesIsRejected() {
		String old = write(returning(Receipt.class), new Receipt(42));
		assertNotReplayable(() -> this.json.read(returning(RenamedReceipt.class), old));
	}

	static Stream<Arguments> inexactResults() {
		return Stream.of(Arguments.of(Total.class, new Total(new BigDecimal("20"))),
				Arguments.of(Object.class, new Receipt(42)), Arguments.of(Masked.class, new Masked("4111")),
				Arguments.of(UNTYPED, Map.of("day", DayOfWeek.MONDAY, "sum", new BigDecimal("12345678901234567.80"))),
				Arguments.of(JsonNode.class, JsonMapper.shared().createObjectNode().put("id", 42L)));
	}

	@ParameterizedTest
	@MethodSource("inexactResults")
	void resultWithoutAnExactCopyIsReplayedWithTheSameJson(Type type, Object result, CapturedOutput output) {
		for (int call = 0; call < 2; call++) {
			Object copy = replay(type, result);
			assertThat(JsonMapper.shared().writeValueAsString(copy))
				.isEqualTo(JsonMapper.shared().writeValueAsString(result));
		}
		assertThat(output).containsOnlyOnce("has the same JSON but is not identical");
	}

	/** A client would mistake the incomplete copy for the result. */
	@Test
	void resultWhoseCopyHasOtherJsonIsNotReplayed(CapturedOutput output) {
		String stored = write(returning(Numbered.class), new Numbered(7L));
		assertNotReplayable(() -> this.json.read(returning(Numbered.class), stored));
		assertThat(output).containsOnlyOnce("repeated calls will fail").contains("'result.id'");
	}

	@Test
	void resultThatCannotBeWrittenIsNotReplayed() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		for (Object result : List.of(cycle, new Broken(), "x".repeat(ResultJson.LARGEST))) {
			String stored = write(returning(Object.class), result);
			assertNotReplayable(() -> this.json.read(returning(Object.class), stored));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "jackson", "jackson2" })
	void firstCallerGetsAResultThatIsNotConsumed(String mapper) throws IOException {
		this.json = new ResultJson(JsonMapper.shared(), Jackson2Responses.find(new DefaultListableBeanFactory(),
				new MockEnvironment().withProperty("spring.http.converters.preferred-json-mapper", mapper)));
		Iterator<Integer> iterator = List.of(1).iterator();
		Stream<Integer> stream = Stream.of(1);
		InputStreamResource download = new InputStreamResource(new ByteArrayInputStream(new byte[1]));
		Iterable<Integer> once = () -> iterator;
		write(returning(Rows.class), new Rows(once));
		for (Object result : List.of(iterator, stream, download, once)) {
			write(returning(UNTYPED), Map.of("content", result));
		}
		assertThat(replay(Rows.class, new Rows(List.of(1)))).isEqualTo(new Rows(List.of(1)));
		assertThat(iterator).hasNext();
		assertThat(stream).hasSize(1);
		assertThat(download.getContentAsByteArray()).hasSize(1);
	}

	private static void assertNotReplayable(ThrowingCallable replay) {
		assertThatExceptionOfType(ResultNotReplayableException.class).isThrownBy(replay)
			.withMessageContainingAll("first call to 'payments'", "succeeded");
	}

	@Test
	void setKeepsItsOrderOrIsRejected() {
		IdempotentMethod set = returning(new ParameterizedTypeReference<Set<Integer>>() {
		}.getType());
		NavigableSet<Integer> seats = new TreeSet<>(List.of(3, 17, 64, 100));
		assertThat(this.json.read(set, write(set, seats))).hasToString("[3, 17, 64, 100]");
		IdempotentMethod sorted = returning(new ParameterizedTypeReference<SortedSet<Integer>>() {
		}.getType());
		assertThat(this.json.read(sorted, write(sorted, seats))).hasToString("[3, 17, 64, 100]");
		assertNotReplayable(() -> this.json.read(sorted, write(sorted, seats.descendingSet())));
	}

	@Test
	void fieldWithoutAGetterIsRestored() {
		Hidden hidden = new Hidden();
		hidden.cents = 500;
		assertThat(replay(Hidden.class, hidden).cents).isEqualTo(500);
	}

	@Test
	void valuesInAnUntypedMapKeepTheirClasses() {
		Map<String, Object> values = new HashMap<>(Map.of("text", "a", "int", 7, "long", 7L, "double", 1.5, "amount",
				new BigDecimal("10"), "token", new UUID(1, 2), "day", LocalDate.EPOCH, "list", List.of(1L, "a"), "map",
				Map.of("a", Set.of(1L)), "created", Timestamp.from(Instant.ofEpochSecond(1, 1000))));
		values.put("nothing", null);
		assertThat(replay(UNTYPED, values)).isEqualTo(values);
	}

	@Test
	void rowCannotNameAClassToInstantiate() {
		assertNotReplayable(() -> this.json.read(returning(Object.class), "[\"java.lang.StringBuilder\",\"a\"]"));
	}

	@Test
	void ordinaryResultsAreRestored(CapturedOutput output) {
		ProblemDetail problem = ProblemDetail.forStatus(402);
		problem.setProperty("balance", 7L);
		for (Object answer : List.of("é😀\0", String.valueOf((char) 0xD800),
				OffsetDateTime.parse("2026-05-04T10:00:00+02:00"), 7L, Double.NaN, new BigDecimal("10.00"),
				DayOfWeek.MONDAY, Duration.ofNanos(1), YearMonth.of(2026, 5), Currency.getInstance("EUR"),
				Locale.GERMANY, URI.create("a:b"),
				ZonedDateTime.parse("2026-05-04T10:00:00.000000001+02:00[Europe/Rome]"), problem,
				new Timed(Instant.ofEpochSecond(1, 1)), new Dated(new Date(1)), new Dated(new java.sql.Date(1)),
				new Dated(Timestamp.from(Instant.ofEpochSecond(1, 1))),
				JsonMapper.shared().readTree("{\"a\":[1,1.5,12345678901,null]}"))) {
			assertThat(replay(answer.getClass(), answer)).isEqualTo(answer);
		}
		assertThat(output).doesNotContain("WARN");
	}

	/** Its getter returns a default for the title. */
	@Test
	void problemDetailIsRestoredWithTheMixInOfSpringBoot() {
		ResultJson boot = new ResultJson(
				JsonMapper.builder().addMixIn(ProblemDetail.class, ProblemDetailJacksonMixin.class).build());
		ProblemDetail problem = ProblemDetail.forStatus(402);
		problem.setProperty("balance", 7L);
		IdempotentMethod method = returning(ProblemDetail.class);
		assertThat(boot.read(method, boot.write(method, problem))).isEqualTo(problem);
	}

	@Test
	void warningNamesThePartThatDiffersButNotItsValue(CapturedOutput output) {
		replay(Masked.class, new Masked("4111 1111"));
		assertThat(output).contains("'result.number'", "actual classes").doesNotContain("4111 1111");
	}

	@Test
	void propertyThatAFilterOmitsIsNotStored() {
		this.json = new ResultJson(JsonMapper.builder()
			.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
			.filterProvider(new SimpleFilterProvider().addFilter("public",
					SimpleBeanPropertyFilter.serializeAllExcept("card_number")))
			.build());
		assertThat(replay(Filtered.class, new Filtered(7, "4111"))).isEqualTo(new Filtered(7, null));
	}

	@ParameterizedTest
	@CsvSource({ "objectMapper, 4111", "auditMapper, " })
	void masksAreThoseOfTheMapperThatSpringBootInjects(String plain, String replayed) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		for (String name : List.of("objectMapper", "auditMapper")) {
			ObjectMapper mapper = new ObjectMapper();
			if (!name.equals(plain)) {
				mapper.configOverride(Filtered.class)
					.setIgnorals(JsonIgnoreProperties.Value.forIgnoredProperties("cardNumber"));
			}
			beans.registerSingleton(name, mapper);
		}
		this.json = new ResultJson(JsonMapper.shared(), Jackson2Responses.find(beans,
				new MockEnvironment().withProperty("spring.http.converters.preferred-json-mapper", "jackson2")));
		assertThat(replay(Filtered.class, new Filtered(7, "4111"))).isEqualTo(new Filtered(7, replayed));
	}

	/** Jackson 2 takes such a tree for a bean, whose getters show none of its values. */
	@Test
	void treeOfJackson3IsReplayedWholeInAnApplicationWithJackson2() {
		this.json = new ResultJson(JsonMapper.shared(), Jackson2Responses.find(new DefaultListableBeanFactory(),
				new MockEnvironment().withProperty("spring.http.converters.preferred-json-mapper", "jackson2")));
		for (String text : List.of("{\"id\":1,\"amount\":1.5,\"to\":{\"name\":\"Ann\"}}", "[1234,\"a\"]", "\"paid\"")) {
			JsonNode tree = JsonMapper.shared().readTree(text);
			assertThat((Object) replay(JsonNode.class, tree)).hasToString(text);
			assertThat((Object) replay(Webhook.class, new Webhook(7, tree)).payload()).hasToString(text);
		}
	}

	@SuppressWarnings("unchecked")
	private <T> T replay(Type type, T answer) {
		return (T) this.json.read(returning(type), write(returning(type), answer));
	}

	private String write(IdempotentMethod method, Object result) {
		return this.json.write(method, result);
	}

	static IdempotentMethod returning(Type type) {
		return new IdempotentMethod("payments", null, Duration.ofDays(1), Set.of(), type,
				new DefaultTransactionAttribute(), null);
	}

	record Masked(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String number) {
	}

	@JsonFilter("public")
	record Filtered(int id, String cardNumber) {
	}

	record Rows(Iterable<Integer> rows) {
	}

	record Numbered(@JsonProperty(access = JsonProperty.Access.READ_ONLY) Long id) {
	}

	record Total(@JsonSerialize(using = TwoDigits.class) BigDecimal amount) {
	}

	static class TwoDigits extends ValueSerializer<BigDecimal> {

		@Override
		public void serialize(BigDecimal value, JsonGenerator json, SerializationContext context) {
			json.writeNumber(value.setScale(2, RoundingMode.HALF_UP));
		}

	}

	static class Broken {

		public String getName() {
			throw new UnsupportedOperationException();
		}

	}

	record Dated(@JsonFormat(pattern = "yyyy-MM-dd") Date date) {
	}

	record Timed(@JsonSerialize(using = Choices.Stars.class) Instant time) {
	}

	static class Hidden {

		private long cents;

	}

	record RenamedReceipt(long number, int points) {
	}

	record Receipt(long orderNumber) {
	}

	record Webhook(long id, JsonNode payload) {
	}

	record LaterReceipt(long orderNumber, int points) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes({ @JsonSubTypes.Type(Circle.class), @JsonSubTypes.Type(Square.class) })
	interface Shape {

	}

	record Circle(int radius) implements Shape {
	}

	record Square(int side) implements Shape {
	}

}
