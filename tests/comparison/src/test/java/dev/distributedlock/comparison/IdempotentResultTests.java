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
package dev.distributedlock.comparison;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.distributedlock.comparison.Charges.Money;
import lombok.Data;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;

/** Results that a repeated call gets as the same JSON. */
class IdempotentResultTests extends Comparison {

	@Test
	void nullIsReplayed() {
		assertReplayed(Charges.Strings.class, null);
	}

	@Test
	void recordIsReplayed() {
		assertReplayed(Amounts.class, new Money(new BigDecimal("1.50"), Currency.getInstance("EUR"), Optional.empty()));
	}

	@Test
	void lombokBeansInATypedEnvelopeAreReplayed() {
		assertReplayed(Invoices.class, new Envelope<>(0, List.of(new Invoice())));
	}

	@Test
	void thousandBeansAreReplayed() {
		assertReplayed(Invoices.class, new Envelope<>(0, Stream.generate(Invoice::new).limit(1000).toList()));
	}

	@Test
	void formattedPropertiesAreReplayed() {
		assertReplayed(Formats.class, new Formatted());
	}

	@Test
	void mapOfPlainValuesIsReplayed() {
		assertReplayed(Maps.class,
				Map.of("id", 1L, "at", Instant.ofEpochSecond(1, 123_456_789), "lines", List.of("a")));
	}

	@Test
	void parsedJsonNodeIsReplayed() {
		assertReplayed(Nodes.class, JSON.readTree("{\"id\":1,\"amount\":1.5}"));
	}

	@Test
	void stringInAWildcardEnvelopeIsReplayed() {
		assertReplayed(Wildcards.class, new Envelope<>(0, "ok"));
	}

	@Test
	void amountThatItsSerializerKeepsIsReplayed() {
		assertReplayed(Totals.class, new Total(new BigDecimal("19.99")));
	}

	@Test
	@Tag("boot4") // Needs Jackson 3 as the mapper of the application.
	void amountThatItsSerializerScalesIsReplayedWithAWarning() {
		assertReplayedWithWarning(Totals.class, new Total(new BigDecimal("20")));
	}

	@Test
	@Tag("boot4") // Needs Jackson 3 as the mapper of the application.
	void beanInAWildcardEnvelopeIsReplayedWithAWarning() {
		assertReplayedWithWarning(Wildcards.class, new Envelope<>(0, new Invoice()));
	}

	@Test
	void objectNodeWithALongIsReplayedWithAWarning() {
		assertReplayedWithWarning(Nodes.class, JSON.createObjectNode().put("id", 42L));
	}

	@Test
	void unusedIgnoredFieldFailsAtStartup() {
		assertOnlyLibraryFails(Difference.IGNORED_RESULT_FIELD, () -> Charges
			.assertReplayed(start(Setup.JDBC, Secrets.class).getBean(Secrets.class), () -> 1, new Secret()));
	}

	private <T> void assertReplayed(Class<? extends Charges<T>> service, T result) {
		Charges.assertReplayed(shared(service), () -> 1, result);
	}

	private <T> void assertReplayedWithWarning(Class<? extends Charges<T>> service, T result) {
		expectWarning(Difference.INEXACT_REPLAY);
		Charges.assertReplayed(start(Setup.JDBC, service).getBean(service), () -> 1, result);
	}

	enum Status {

		PAID

	}

	@Data
	public static class Invoice {

		private long id = 1;

		private Status status = Status.PAID;

		private Date at = new Date(1234);

		private List<String> lines = List.of("a");

		private boolean isFinal = true;

		public String getLabel() {
			return "#" + this.id;
		}

	}

	@Data
	static class Formatted {

		@JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss")
		private LocalDateTime at = LocalDateTime.parse("2026-01-01T12:30:15.123456");

		@JsonFormat(shape = JsonFormat.Shape.STRING)
		private Long id = 1L;

	}

	@Data
	static class Secret {

		private long id = 1;

		@JsonIgnore
		private String internalNote;

	}

	record Total(@JsonSerialize(using = TwoDigits.class) BigDecimal amount) {
	}

	static class TwoDigits extends ValueSerializer<BigDecimal> {

		@Override
		public void serialize(BigDecimal value, JsonGenerator json, SerializationContext context) {
			json.writeNumber(value.setScale(2, RoundingMode.HALF_UP));
		}

	}

	static class Amounts extends Charges<Money> {

	}

	static class Invoices extends Charges<Envelope<List<Invoice>>> {

	}

	static class Formats extends Charges<Formatted> {

	}

	static class Maps extends Charges<Map<String, Object>> {

	}

	static class Nodes extends Charges<JsonNode> {

	}

	static class Wildcards extends Charges<Envelope<?>> {

	}

	static class Totals extends Charges<Total> {

	}

	static class Secrets extends Charges<Secret> {

	}

}
