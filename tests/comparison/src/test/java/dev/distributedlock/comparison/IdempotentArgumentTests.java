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
import java.time.Instant;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.github.f4b6a3.ulid.Ulid;
import com.google.common.collect.ImmutableList;
import dev.distributedlock.comparison.Charges.Money;
import dev.distributedlock.comparison.Shop.Customer;
import dev.distributedlock.comparison.Shop.Customers;
import dev.distributedlock.idempotency.Idempotent;
import io.vavr.Tuple;
import jakarta.persistence.EntityManagerFactory;
import lombok.Value;
import org.bson.types.ObjectId;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Test;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/** Arguments that are created again for a retry, and have the same JSON. */
class IdempotentArgumentTests extends Comparison {

	@Test
	void recordMatches() {
		assertRetryMatches(() -> new Money(BigDecimal.ONE, Currency.getInstance("EUR"), Optional.of("a")));
	}

	@Test
	void jsonNodeMatches() {
		assertRetryMatches(() -> JSON.readTree("{\"a\":[1,{\"b\":null}]}"));
	}

	@Test
	void pageableAndLocaleMatch() {
		assertRetryMatches(() -> List.of(PageRequest.of(0, 5, Sort.by("id")), Locale.UK));
	}

	@Test
	void objectIdAndUlidMatch() {
		assertRetryMatches(() -> List.of(new ObjectId("0123456789abcdef01234567"), new Ulid(1, 2)));
	}

	@Test
	void guavaAndVavrValuesMatch() {
		assertRetryMatches(() -> ImmutableList.of(Tuple.of(1, "a")));
	}

	@Test
	void tenThousandLinesMatch() {
		assertRetryMatches(() -> Line.distinct(10_000));
	}

	@Test
	void ignoredArrivalTimeDoesNotMatch() {
		AtomicLong clock = new AtomicLong();
		assertOnlyLibraryFails(Difference.IGNORED_ARGUMENT_FIELD,
				() -> assertRetryMatches(() -> new Stamped(1, Instant.ofEpochSecond(clock.incrementAndGet()))));
	}

	@Test
	void detachedEntityMatches() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		Charges.assertReplayed(shared(DetachedUserCharges.class), shared(Customers.class)::currentUser, "ok");
	}

	@Test
	void managedEntityMatchesWithoutAQuery() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		Statistics statistics = shared(EntityManagerFactory.class).unwrap(SessionFactory.class).getStatistics();
		statistics.setStatisticsEnabled(true);
		shared(Requests.class).run(() -> {
			Customer user = shared(Customers.class).currentUser();
			statistics.clear();
			assertRetryMatches(() -> user);
		});
		assertThat(statistics.getPrepareStatementCount()).isZero();
	}

	private void assertRetryMatches(Supplier<?> request) {
		Charges.assertReplayed(shared(Charges.Strings.class), request, "ok");
	}

	/** Has its own method, and therefore its own warning. */
	static class DetachedUserCharges extends Charges<String> {

		@Override
		@Transactional
		@Idempotent(name = "user-charges", key = "#key")
		public String charge(UUID key, Object user) {
			return super.charge(key, user);
		}

	}

	@Value
	static class Stamped {

		long cents;

		@JsonIgnore
		Instant receivedAt;

	}

}
