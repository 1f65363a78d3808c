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

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for several locks around one call: one order, one budget, all or none.
 */
class SeveralLocksTests {

	@Test
	void repeatedAnnotationsAreTakenInOneOrderAndReleasedInReverse() {
		LockedBeans.with(Transfers.class, (transfers, locks) -> {
			transfers.repeated("1");
			assertThat(locks.keys()).containsExactly(LockKey.of("accounts", "1"), LockKey.of("accounts", "2"),
					LockKey.of("ledger"));
			assertThat(locks.releases()).containsExactly(LockKey.of("ledger"), LockKey.of("accounts", "2"),
					LockKey.of("accounts", "1"));
		});
	}

	@Test
	void equalKeysAreTakenOnce() {
		LockedBeans.with(Transfers.class, (transfers, locks) -> {
			transfers.transfer("a", "a");
			assertThat(locks.keys()).containsExactly(LockKey.of("accounts", "a"));
			assertThat(locks.releases()).hasSize(1);
		});
	}

	@Test
	void orderIsThatOfUnsignedBytesAndNotOfStrings() {
		// By UTF-16 code units, the surrogates of the last one would precede U+FFFD.
		List<String> ordered = List.of("A", "a", "\u00E4", "\uFFFD", "\uD83D\uDE00");
		LockedBeans.with(Transfers.class, (transfers, locks) -> {
			transfers.all(List.of(ordered.get(4), ordered.get(3), ordered.get(1), ordered.get(2), ordered.get(0)));
			assertThat(locks.keys())
				.containsExactlyElementsOf(ordered.stream().map((key) -> LockKey.of("accounts", key)).toList());
		});
	}

	@Test
	void busyLockReleasesAllOthersInReverseOrder() {
		LockedBeans.with(Transfers.class, (transfers, locks) -> {
			locks.busy(LockKey.of("accounts", "c"));
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> transfers.all(List.of("d", "c", "b", "a")));
			assertThat(locks.keys()).hasSize(3).doesNotContain(LockKey.of("accounts", "d"));
			assertThat(locks.releases()).containsExactly(LockKey.of("accounts", "b"), LockKey.of("accounts", "a"));
			assertThat(transfers.runs()).isZero();
		});
	}

	@Test
	void whenBusyOfOneAnnotationAppliesToAll() {
		LockedBeans.with(Transfers.class, (transfers, locks) -> {
			locks.busy(LockKey.of("ledger"));
			assertThat(transfers.repeated("1")).isNull();
			assertThat(locks.releases()).hasSize(2);
			assertThat(transfers.runs()).isZero();
		});
	}

	static class Transfers {

		private int runs;

		public int runs() {
			return this.runs;
		}

		@DistributedLock(name = "ledger")
		@DistributedLock(name = "accounts", key = "2", whenBusy = WhenBusy.SKIP)
		@DistributedLock(name = "accounts", key = "#id")
		public String repeated(String id) {
			this.runs++;
			return id;
		}

		@DistributedLock(name = "accounts", key = "#from")
		@DistributedLock(name = "accounts", key = "#to")
		public void transfer(String from, String to) {
			this.runs++;
		}

		@DistributedLock(name = "accounts", key = "#ids")
		public void all(List<String> ids) {
			this.runs++;
		}

	}

}
