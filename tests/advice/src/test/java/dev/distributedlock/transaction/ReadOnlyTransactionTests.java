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

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.ScheduledLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning about exclusive locks around read-only transactions.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReadOnlyTransactionTests {

	@Test
	void onlyMethodsThatSeemToWriteAreReported(CapturedOutput output) {
		Database.context()
			.withBean(Coupons.class)
			.withBean(Implementation.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output)
			.containsOnlyOnce("read-only: [Coupons.inherited(), Coupons.withoutResult(), "
					+ "Coupons.withoutResultLater(), Implementation.issue()].")
			.contains("annotate it with @Transactional");
	}

	@Transactional(readOnly = true)
	static class Coupons {

		@DistributedLock
		public long inherited() {
			return 1;
		}

		@Transactional(readOnly = true)
		@DistributedLock
		public void withoutResult() {
		}

		@Transactional(readOnly = true)
		@DistributedLock
		public Mono<Void> withoutResultLater() {
			return Mono.empty();
		}

		@Transactional
		@DistributedLock
		public void writing() {
		}

		@jakarta.transaction.Transactional
		@DistributedLock
		public void writingWithJakarta() {
		}

		@Transactional(readOnly = true)
		@DistributedLock
		public long query() {
			return 1;
		}

		@Transactional(readOnly = true)
		@Scheduled(cron = "0 0 3 * * *")
		@ScheduledLock
		public void report() {
		}

		@DistributedLock(name = "coupons", mode = LockMode.SHARED)
		public void shared() {
		}

		@DistributedLock(permits = 3)
		public void limited() {
		}

		@Transactional(readOnly = true, propagation = Propagation.NOT_SUPPORTED)
		@DistributedLock
		public void withoutTransaction() {
		}

	}

	@Transactional(readOnly = true)
	interface Issuer {

		void issue();

	}

	static class Implementation implements Issuer {

		@Override
		@DistributedLock
		public void issue() {
		}

	}

}
