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

import java.time.Duration;

import dev.distributedlock.LockLostException;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for reactive transactions that keep a lock and lose it before they commit, on a
 * real database.
 */
class ReactiveCommitCheckTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	private final ApplicationContextRunner runner = ReactiveDatabase.context()
		.withPropertyValues("distributed-lock.defaults.lease-time=50ms", "distributed-lock.defaults.renew=false")
		.withBean(Payments.class);

	@Test
	void transactionThatKeepsALostLockIsRolledBack() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			TransactionalOperator transaction = context.getBean(TransactionalOperator.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> payments.pay()
					.delayElement(Duration.ofMillis(2200))
					.as(transaction::transactional)
					.block(SOON))
				.withMessageContaining("is rolled back instead of being committed")
				.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isFalse());
			assertThat(payments.database().payers()).isEmpty();
			assertThat(payments.database().held()).isZero();
		});
	}

	/** A caller that repeats the call would repeat that work. */
	@Test
	void whatAnotherTransactionCommittedMeanwhileIsReported() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			TransactionalOperator transaction = context.getBean(TransactionalOperator.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> payments.pay()
					.delayElement(Duration.ofMillis(10))
					.then(payments.onItsOwn())
					.then(Mono.delay(Duration.ofMillis(2200)))
					.as(transaction::transactional)
					.block(SOON))
				.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isTrue());
			assertThat(payments.database().payers()).containsExactly("own");
		});
	}

	static class Payments {

		private final ReactiveDatabase database;

		Payments(ReactiveDatabase database) {
			this.database = database;
		}

		public ReactiveDatabase database() {
			return this.database;
		}

		@DistributedLock(name = "payments", leaseTime = "2s")
		public Mono<String> pay() {
			return this.database.insert("pay").thenReturn("paid");
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public Mono<Void> onItsOwn() {
			return this.database.insert("own");
		}

	}

}
