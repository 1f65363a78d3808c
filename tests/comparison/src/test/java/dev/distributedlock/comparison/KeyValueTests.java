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

import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;

import com.github.f4b6a3.ulid.Ulid;
import dev.distributedlock.annotation.DistributedLock;
import io.vavr.Tuple;
import jakarta.persistence.Embeddable;
import lombok.Data;
import lombok.Value;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Values that give the same key on every instance. */
class KeyValueTests extends Comparison {

	static Stream<Named<?>> values() {
		LocalDate day = LocalDate.of(2026, 1, 1);
		return Stream.of(Named.of("UUID", new UUID(1, 2)),
				Named.of("ObjectId", new ObjectId("0123456789abcdef01234567")), Named.of("ULID", new Ulid(1, 2)),
				Named.of("enum", Region.EU), Named.of("BigDecimal", new BigDecimal("42")),
				Named.of("record with an ID", new OrderId(new UUID(1, 2))),
				Named.of("composite record", new Seat(Region.EU, day, 7)),
				Named.of("record with a BigDecimal", new PriceLevel("A", new BigDecimal("1.50"))),
				Named.of("Vavr tuple", Tuple.of("a", 1)),
				Named.of("date and time types", List.of(day, YearMonth.from(day), Instant.EPOCH, day.atTime(12, 30))),
				Named.of("URI, Path, Locale and Currency",
						List.of(URI.create("https://example.com/a?b=%20"), Path.of("a", "b"), Locale.UK,
								Currency.getInstance("EUR"))),
				Named.of("mail addresses", List.of("pat.Lee@163.example", "pat.Lee@facade.example", "1234@s.example")),
				Named.of("non-Latin text, spaces and braces", "订单 {42} 😀"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("values")
	void valueIsAKey(Object value) {
		lock(value);
	}

	@Test
	void lombokValueCausesAWarning() {
		expectWarning(Difference.CLASS_NAME_IN_KEY);
		lock(new Sku("a", 1));
	}

	@Test
	void embeddedIdCausesAWarning() {
		expectWarning(Difference.CLASS_NAME_IN_KEY);
		lock(new StockId());
	}

	@Test
	void urlOf600CharactersIsRejected() {
		assertOnlyLibraryFails(Difference.LONG_KEY, () -> lock("https://example.com/?signature=" + "a".repeat(570)));
	}

	private void lock(Object value) {
		assertThat(shared(Locks.class).lock(value)).isEqualTo("locked");
	}

	enum Region {

		EU, US

	}

	record OrderId(UUID value) {
	}

	record Seat(Region region, LocalDate day, int number) {
	}

	record PriceLevel(String symbol, BigDecimal price) {
	}

	@Value
	static class Sku {

		String shop;

		long number;

	}

	@Data
	@Embeddable
	static class StockId implements Serializable {

		private long warehouse = 1;

		private long product = 2;

	}

	static class Locks {

		@DistributedLock(name = "values", key = "#value")
		String lock(Object value) {
			HeldLocks.assertAny();
			return "locked";
		}

	}

}
