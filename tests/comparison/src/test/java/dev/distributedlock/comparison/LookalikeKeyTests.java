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

import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Names and keys that resemble a mistake. */
class LookalikeKeyTests extends Comparison {

	@Test
	void methodMayDeclareBothFormsOfAKey() {
		assertThat(startWith(BothForms.class).pay(1)).isEqualTo(2);
	}

	@Test
	void hashTagMayHaveTheNameOfAParameter() {
		assertThat(startWith(HashTag.class).restock(1, 5)).isEqualTo(5);
	}

	@Test
	void twoFormsOfAKeyCannotBeDifferentLocks() {
		assertOnlyLibraryFails(Difference.TWO_FORMS, () -> startWith(TwoForms.class).pay(1));
	}

	@Test
	void nameCannotEndWithABlank() {
		assertOnlyLibraryFails(Difference.PADDED_NAME, () -> startWith(Padded.class).pay(1));
	}

	static class BothForms {

		@DistributedLock(name = "orders", key = "#id")
		@DistributedLock(key = "'orders:' + #id")
		long pay(long id) {
			return HeldLocks.keys().size();
		}

		@DistributedLock(name = "orders", key = "#id")
		void refund(long id) {
		}

	}

	static class HashTag {

		@DistributedLock(name = "stock", key = "'{stock}:' + #id")
		int restock(long id, int stock) {
			HeldLocks.assertAny();
			return stock;
		}

	}

	static class TwoForms {

		@DistributedLock(name = "user", key = "#id")
		void pay(long id) {
		}

		@DistributedLock(key = "'user:' + #id")
		void sendNewsletter(long id) {
		}

	}

	static class Padded {

		@DistributedLock(name = "orders ", key = "#id")
		void pay(long id) {
		}

	}

}
