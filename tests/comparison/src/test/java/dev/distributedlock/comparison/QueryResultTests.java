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

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import dev.distributedlock.comparison.Shop.Paid;
import dev.distributedlock.comparison.Shop.Purchase;
import dev.distributedlock.comparison.Shop.Purchases;
import org.hibernate.Hibernate;
import org.hibernate.LazyInitializationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Results that come from the database, whose lazy parts must not be loaded. */
class QueryResultTests extends Comparison {

	private Purchases purchases;

	@BeforeEach
	void findRepository() {
		this.purchases = shared(Purchases.class);
	}

	@Test
	void associationOfAnEntityStaysLazy() {
		assertLazyInRequest(() -> locked(() -> this.purchases.findById(1L)).orElseThrow().getTags());
	}

	@Test
	void entityReferenceStaysLazy() {
		assertLazyInRequest(() -> locked(() -> this.purchases.getReferenceById(1L)));
	}

	@Test
	void collectionInAnEnvelopeStaysLazy() {
		assertLazyInRequest(() -> locked(() -> new Envelope<>(0, this.purchases.load(1).getTags())).getData());
	}

	@Test
	void viewOfADetachedCollectionStaysLazy() {
		Set<String> tags = locked(() -> Collections.unmodifiableSet(this.purchases.load(1).getTags()));
		assertThatExceptionOfType(LazyInitializationException.class).isThrownBy(tags::size);
	}

	@Test
	void pageIsReturned() {
		assertThat(locked(() -> this.purchases.findAll(PageRequest.of(0, 20)).map(Purchase::getId)).getContent())
			.hasSize(20);
	}

	@Test
	void sliceIsReturned() {
		assertThat(locked(() -> this.purchases.findByCustomerId(1, PageRequest.of(0, 20))).getContent()).hasSize(20);
	}

	@Test
	void windowIsReturned() {
		assertThat(locked(() -> this.purchases.findFirst5ByOrderById(ScrollPosition.keyset())).getContent()).hasSize(5);
	}

	@Test
	void interfaceProjectionsAreReturned() {
		List<Paid> projections = locked(() -> this.purchases.findPaidByIdLessThan(5));
		assertThat(projections).hasSize(4);
	}

	@Test
	void rowSetIsNotAdvanced() {
		assertThat(locked(() -> shared(JdbcTemplate.class).queryForRowSet("select * from customer")).isBeforeFirst())
			.isTrue();
	}

	@Test
	void listOfRowsIsReturned() {
		assertThat(locked(() -> shared(JdbcTemplate.class).queryForList("select * from customer")).get(0))
			.containsEntry("NAME", "Pat");
	}

	private <T> T locked(ThrowingSupplier<T> query) {
		return shared(Payments.class).pay(1, query);
	}

	private void assertLazyInRequest(Supplier<Object> result) {
		shared(Requests.class).run(() -> assertThat(Hibernate.isInitialized(result.get())).isFalse());
	}

}
