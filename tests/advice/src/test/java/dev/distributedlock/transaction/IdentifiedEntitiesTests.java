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
package dev.distributedlock.transaction;

import java.util.UUID;

import dev.distributedlock.LockKey;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the IDs that {@link IdentifiedEntities} finds in a key.
 */
class IdentifiedEntitiesTests {

	@Test
	void numberHasEachTypeThatCanHoldIt() {
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("orders", 7))).contains("7", 7L, 7, (short) 7);
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("orders", (1L << 32) + 7))).contains((1L << 32) + 7)
			.doesNotContain(7);
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("orders", -7))).contains(-7L);
	}

	@Test
	void idFollowsAnySeparatorAndEndsTheKey() {
		UUID id = new UUID(1, 2);
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("shop", "order:" + id))).contains(id, id.toString());
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("shop", 3, "order-7"))).contains(7L).doesNotContain(3L);
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("shop", "sku7"))).containsExactly("sku7");
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("shop", "007"))).containsExactly("007");
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("shop"))).isEmpty();
	}

	@Test
	void stringIsUnescaped() {
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("users", "a+b:{c} 5%"))).contains("a+b:{c} 5%");
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.of("users", "a\u0085b"))).contains("a\u0085b");
		assertThat(IdentifiedEntities.idsAtEndOf(LockKey.parse("users:5%"))).contains("5%");
	}

}
