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

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.impl.SimpleBeanPropertyFilter;
import com.fasterxml.jackson.databind.ser.impl.SimpleFilterProvider;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.distributedlock.idempotency.Idempotent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration;
import org.springframework.boot.autoconfigure.data.mongo.MongoDataAutoConfiguration;
import org.springframework.boot.autoconfigure.jackson.Jackson2ObjectMapperBuilderCustomizer;
import org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration;
import org.springframework.boot.autoconfigure.mongo.MongoReactiveAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.jackson.JsonComponent;
import org.springframework.boot.test.autoconfigure.web.servlet.AutoConfigureMockMvc;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the table does not hold what Jackson 2 masks or omits in a response.
 */
@SpringBootTest(classes = MaskedResultsTests.Application.class, properties = "distributed-lock.store=none")
@AutoConfigureMockMvc
class MaskedResultsTests {

	private static final String HIDDEN = "41112222";

	private static final String NUMBER = HIDDEN + "33334444";

	private static final LocalDateTime TIME = LocalDateTime.parse("2026-05-04T10:00:00.000000001");

	private static final AtomicReference<Result> next = new AtomicReference<>();

	@Autowired
	private MockMvc mvc;

	@Autowired
	private JdbcTemplate jdbc;

	@BeforeEach
	void deleteResults() {
		this.jdbc.update("delete from distributed_lock_result");
	}

	static Stream<Result> masked() {
		OnField card = new OnField(NUMBER);
		return Stream.of(card, new OnGetter(NUMBER), new WithoutGetter(NUMBER), new Converted(NUMBER),
				new Elements(List.of(NUMBER), Map.of("a", NUMBER)), new Keys(Map.of(NUMBER, 1)),
				new OnClass(new Annotated(NUMBER)), new ByComponent(new Card(NUMBER)),
				new ByModule(new Account(NUMBER)), new MixedIn(NUMBER), new Renamed(NUMBER),
				new Ignored(7, NUMBER, LocalDate.of(1990, 1, 2)), new Filtered(7, NUMBER),
				new Nested(List.of(card), Map.of("a", List.of(card)), Optional.of(card)),
				new Untyped(card, Map.of("a", new Card(NUMBER))), new Untyped(card, Map.of("a", List.of(7L))),
				new Mixed(NUMBER, TIME, new Money(1200)), new Rounded(new BigDecimal("0." + NUMBER)));
	}

	@ParameterizedTest
	@MethodSource("masked")
	void maskedValueIsNotStoredAndTheResponseIsReplayed(Result result) throws Exception {
		for (String path : List.of("/plain", "/entity")) {
			assertThat(replay(path, result)).doesNotContain(HIDDEN);
		}
		assertThat(stored()).hasSize(2).allSatisfy((row) -> assertThat(row).doesNotContain(HIDDEN, "1990"));
	}

	@Test
	void valuesBesideAMaskedOneStayExact() throws Exception {
		replay("/plain", new Mixed(NUMBER, TIME, new Money(1200)));
		assertThat(stored()).containsExactly("{'cardNumber':'****4444','paidAt':'" + TIME + "','sum':{'cents':1200}}");
	}

	static Stream<Result> maskedWithoutACopy() {
		return Stream.of(new Hashed(NUMBER), new Numeric(Long.parseLong(NUMBER)), new AsText(new Pan(NUMBER)));
	}

	/** The copy would be masked twice, or cannot hold the masked value. */
	@ParameterizedTest
	@MethodSource("maskedWithoutACopy")
	void resultIsNotStoredIfOnlyTheWholeValueGivesTheSameResponse(Result result) throws Exception {
		next.set(result);
		assertThat(post("/plain").getStatus()).isEqualTo(200);
		assertThat(post("/plain").getStatus()).isEqualTo(422);
		assertThat(stored()).containsExactly("?");
	}

	static Stream<Arguments> unmasked() {
		return Stream.of(
				Arguments.of(new Formatted(7, new Money(1250), TIME, DayOfWeek.MONDAY, 1, "a&b"),
						"{'id':7,'sum':{'cents':1250},'paidAt':'" + TIME + "','day':'MONDAY','state':1,'note':'a&b'}"),
				Arguments.of(new Encoded(123456), "{'id':123456}"),
				Arguments.of(new Sparse(0, false, "", Map.of("a", List.of())),
						"{'count':0,'paid':false,'note':'','lines':{'a':[]}}"),
				Arguments.of(new Internal(), "{'id':7,'route':'north'}"),
				Arguments.of(new Untyped(null, Map.of("a", 7L)),
						"{'card':null,'more':['java.util.Map',{'a':['java.lang.Long',7]}]}"));
	}

	@ParameterizedTest
	@MethodSource("unmasked")
	void resultWithoutAMaskIsStoredExactly(Result result, String row) throws Exception {
		replay("/plain", result);
		assertThat(stored()).containsExactly(row);
	}

	@Test
	void propertyThatAViewHidesIsStoredWithItsMask() throws Exception {
		assertThat(replay("/view", new Viewed(7, "north", NUMBER))).doesNotContain("north");
		assertThat(stored()).containsExactly("{'id':7,'route':'north','number':'****4444'}");
	}

	private String replay(String path, Result result) throws Exception {
		next.set(result);
		MockHttpServletResponse first = post(path);
		next.set(null);
		MockHttpServletResponse second = post(path);
		assertThat(List.of(first.getStatus(), second.getStatus())).containsOnly(200);
		assertThat(second.getContentAsString()).isEqualTo(first.getContentAsString());
		return first.getContentAsString();
	}

	private MockHttpServletResponse post(String path) throws Exception {
		return this.mvc.perform(MockMvcRequestBuilders.post(path).param("key", "1")).andReturn().getResponse();
	}

	private List<String> stored() {
		return this.jdbc.query("select result from distributed_lock_result",
				(row, index) -> row.getString(1).replace('"', '\'').replaceAll("'@class':'[^']*',", ""));
	}

	private static String mask(Object number) {
		return "****" + number.toString().substring(number.toString().length() - 4);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { MongoAutoConfiguration.class, MongoReactiveAutoConfiguration.class,
			MongoDataAutoConfiguration.class, HibernateJpaAutoConfiguration.class,
			JpaRepositoriesAutoConfiguration.class })
	@Import({ Payments.class, CardSerializer.class })
	static class Application {

		@Bean
		SimpleModule accounts() {
			return new SimpleModule().addSerializer(Account.class, new NumberObject())
				.addSerializer(Pan.class, new Mask())
				.addSerializer(Money.class, ToStringSerializer.instance);
		}

		@Bean
		Jackson2ObjectMapperBuilderCustomizer masks() {
			return (builder) -> builder.mixIn(MixedIn.class, Masking.class)
				.mixIn(Renamed.class, Renaming.class)
				.mixIn(Ignored.class, Ignoring.class)
				.filters(new SimpleFilterProvider().addFilter("public",
						SimpleBeanPropertyFilter.serializeAllExcept("number")));
		}

	}

	@RestController
	static class Payments {

		@PostMapping("/plain")
		@Transactional
		@Idempotent(name = "plain", key = "#key")
		public Result plain(@RequestParam String key) {
			return next.get();
		}

		@PostMapping("/entity")
		@Transactional
		@Idempotent(name = "entity", key = "#key")
		public ResponseEntity<List<Result>> entity(@RequestParam String key) {
			return ResponseEntity.ok(List.of(next.get()));
		}

		@PostMapping("/view")
		@JsonView(Result.class)
		@Transactional
		@Idempotent(name = "view", key = "#key")
		public Result view(@RequestParam String key) {
			return next.get();
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
	interface Result {

	}

	record OnField(@JsonSerialize(using = Mask.class) String number) implements Result {
	}

	/** Jackson 2 cannot create it. */
	static final class OnGetter implements Result {

		private final String number;

		private OnGetter(String number) {
			this.number = number;
		}

		@JsonSerialize(using = Mask.class)
		public String getNumber() {
			return this.number;
		}

	}

	static final class WithoutGetter implements Result {

		@JsonSerialize(using = Mask.class)
		final String number;

		private WithoutGetter(String number) {
			this.number = number;
		}

	}

	record Converted(@JsonSerialize(converter = MaskConverter.class) String number) implements Result {
	}

	record Elements(@JsonSerialize(contentUsing = Mask.class) List<String> list,
			@JsonSerialize(contentConverter = MaskConverter.class) Map<String, String> map) implements Result {
	}

	record Keys(@JsonSerialize(keyUsing = KeyMask.class) Map<String, Integer> uses) implements Result {
	}

	record OnClass(Annotated card) implements Result {
	}

	record ByComponent(Card card) implements Result {
	}

	record ByModule(Account account) implements Result {
	}

	record MixedIn(String number) implements Result {
	}

	record Renamed(String number) implements Result {
	}

	record Ignored(int id, String number, LocalDate born) implements Result {
	}

	@JsonFilter("public")
	record Filtered(int id, String number) implements Result {
	}

	record Nested(List<OnField> list, Map<String, List<OnField>> map, Optional<OnField> optional) implements Result {
	}

	record Untyped(OnField card, Object more) implements Result {
	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Mixed(@JsonSerialize(using = Mask.class) String cardNumber,
			@JsonSerialize(converter = Day.class) LocalDateTime paidAt, Money sum) implements Result {
	}

	record Rounded(@JsonSerialize(converter = TwoDigits.class) BigDecimal rate) implements Result {
	}

	record Hashed(@JsonSerialize(converter = Hash.class) String number) implements Result {
	}

	record Numeric(@JsonSerialize(using = Mask.class) long number) implements Result {
	}

	record AsText(Pan pan) implements Result {
	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Formatted(@JsonSerialize(using = ToStringSerializer.class) long id, Money sum,
			@JsonSerialize(converter = Day.class) LocalDateTime paidAt,
			@JsonSerialize(converter = Label.class) DayOfWeek day, @JsonSerialize(converter = Label.class) int state,
			@JsonSerialize(converter = Escape.class) String note) implements Result {
	}

	record Encoded(@JsonSerialize(converter = ToHex.class) @JsonDeserialize(converter = FromHex.class) Integer id)
			implements
				Result {
	}

	@JsonInclude(JsonInclude.Include.NON_DEFAULT)
	record Sparse(int count, boolean paid, String note, @JsonInclude(value = JsonInclude.Include.NON_EMPTY,
			content = JsonInclude.Include.NON_EMPTY) Map<String, List<String>> lines) implements Result {
	}

	static class Internal implements Result {

		public int id = 7;

		String route = "north";

	}

	record Viewed(@JsonView(Result.class) int id, @JsonView(Internal.class) String route,
			@JsonView(Internal.class) @JsonSerialize(using = Mask.class) String number) implements Result {
	}

	interface Numbered {

		String number();

	}

	@JsonSerialize(using = NumberObject.class)
	record Annotated(String number) implements Numbered {
	}

	record Card(String number) implements Numbered {
	}

	record Account(String number) implements Numbered {
	}

	record Pan(String digits) {

		@Override
		public String toString() {
			return this.digits;
		}

	}

	record Money(long cents) {

		@Override
		public String toString() {
			return BigDecimal.valueOf(this.cents, 2).stripTrailingZeros().toPlainString() + " EUR";
		}

	}

	interface Masking {

		@JsonSerialize(using = Mask.class)
		String number();

	}

	interface Renaming {

		@JsonProperty("pan")
		@JsonSerialize(using = Mask.class)
		String number();

	}

	@JsonIgnoreProperties({ "number", "born" })
	interface Ignoring {

	}

	static class Mask extends JsonSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator json, SerializerProvider provider) throws IOException {
			json.writeString(mask(value));
		}

	}

	static class KeyMask extends JsonSerializer<Object> {

		@Override
		public void serialize(Object value, JsonGenerator json, SerializerProvider provider) throws IOException {
			json.writeFieldName(mask(value));
		}

	}

	static class NumberObject extends JsonSerializer<Numbered> {

		@Override
		public void serialize(Numbered value, JsonGenerator json, SerializerProvider provider) throws IOException {
			json.writePOJO(Map.of("number", mask(value.number())));
		}

	}

	@JsonComponent
	static class CardSerializer extends JsonSerializer<Card> {

		@Override
		public void serialize(Card value, JsonGenerator json, SerializerProvider provider) throws IOException {
			new NumberObject().serialize(value, json, provider);
		}

	}

	static class MaskConverter extends StdConverter<String, String> {

		@Override
		public String convert(String value) {
			return mask(value);
		}

	}

	static class Hash extends StdConverter<String, String> {

		@Override
		public String convert(String value) {
			return Integer.toHexString(value.hashCode());
		}

	}

	static class TwoDigits extends StdConverter<BigDecimal, BigDecimal> {

		@Override
		public BigDecimal convert(BigDecimal value) {
			return value.setScale(2, RoundingMode.HALF_UP);
		}

	}

	static class Day extends StdConverter<LocalDateTime, String> {

		@Override
		public String convert(LocalDateTime value) {
			return DateTimeFormatter.ofPattern("dd.MM.yy").format(value);
		}

	}

	static class Label extends StdConverter<Object, String> {

		@Override
		public String convert(Object value) {
			return "First";
		}

	}

	static class Escape extends StdConverter<String, String> {

		@Override
		public String convert(String value) {
			return value.replace("&", "&amp;");
		}

	}

	static class ToHex extends StdConverter<Integer, String> {

		@Override
		public String convert(Integer value) {
			return Integer.toHexString(value);
		}

	}

	static class FromHex extends StdConverter<String, Integer> {

		@Override
		public Integer convert(String value) {
			return Integer.valueOf(value, 16);
		}

	}

}
