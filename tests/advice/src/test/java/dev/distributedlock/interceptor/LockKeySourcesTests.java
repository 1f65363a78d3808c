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
package dev.distributedlock.interceptor;

import java.util.List;
import java.util.Optional;

import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for keys provided by beans, and for several keys of one call.
 */
class LockKeySourcesTests {

	private final ApplicationContextRunner runner = LockedBeans.context().withBean("tenants", Tenants.class);

	@Test
	void expressionCallsABean() {
		LockedBeans.with(this.runner, Keys.class, Keys.class, (keys, locks) -> {
			keys.bean("7");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("tenant-7"));
			keys.beanInTemplate("7");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("t/tenant-7"));
		});
	}

	@Test
	void elementsOfCollectionsArraysAndListsAreOneKeyEach() {
		LockedBeans.with(this.runner, Keys.class, Keys.class, (keys, locks) -> {
			keys.many(List.of("b", "a"));
			assertThat(locks.keys()).containsExactly(LockKey.of("stock", "a"), LockKey.of("stock", "b"));
			keys.many(new String[] { "d", "c" });
			assertThat(locks.keys().subList(2, 4)).containsExactly(LockKey.of("stock", "c"), LockKey.of("stock", "d"));
			keys.many(new long[] { 2, 1 });
			assertThat(locks.keys().subList(4, 6)).containsExactly(LockKey.of("stock", 1), LockKey.of("stock", 2));
			keys.many(Optional.of(List.of("e")));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("stock", "e"));
			keys.list("g", "f");
			assertThat(locks.keys().subList(7, 9)).containsExactly(LockKey.of("stock", "f"), LockKey.of("stock", "g"));
			keys.projected(List.of(new Line("2"), new Line("1")));
			assertThat(locks.keys().subList(9, 11)).containsExactly(LockKey.of("stock", "1"), LockKey.of("stock", "2"));
		});
	}

	static class Tenants {

		public String of(String id) {
			return "tenant-" + id;
		}

	}

	public record Line(String sku) {
	}

	static class Keys {

		@DistributedLock(key = "@tenants.of(#id)")
		public void bean(String id) {
		}

		@DistributedLock(key = "t/#{@tenants.of(#id)}")
		public void beanInTemplate(String id) {
		}

		@DistributedLock(name = "stock", key = "#keys")
		public void many(Object keys) {
		}

		@DistributedLock(name = "stock", key = "{#from, #to}")
		public void list(String from, String to) {
		}

		@DistributedLock(name = "stock", key = "#lines.![sku]")
		public void projected(List<Line> lines) {
		}

	}

}
