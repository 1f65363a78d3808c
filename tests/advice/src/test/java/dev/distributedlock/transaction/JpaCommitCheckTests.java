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

import dev.distributedlock.LockLostException;
import dev.distributedlock.annotation.DistributedLock;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for JPA transactions whose lock is lost before they commit, with Hibernate.
 */
@Tag("merge")
class JpaCommitCheckTests {

	private final ApplicationContextRunner runner = Database.context(Receipt.class)
		.withPropertyValues("distributed-lock.locks.short.lease-time=50ms", "distributed-lock.locks.short.renew=false")
		.withBean(Payments.class);

	@Test
	void changesOfAHolderThatHasLostItsLockAreNotWritten() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> payments.late(1))
				.withMessageContaining("is rolled back instead of being committed");
			assertThat(rows(context.getBean(JdbcTemplate.class))).isZero();
			payments.inTime(1);
			assertThat(rows(context.getBean(JdbcTemplate.class))).isEqualTo(1);
		});
	}

	private static Integer rows(JdbcTemplate jdbc) {
		return jdbc.queryForObject("select count(*) from Receipt", Integer.class);
	}

	static class Payments {

		@PersistenceContext
		private EntityManager entities;

		@Transactional
		@DistributedLock(name = "payments", leaseTime = "30s")
		public void inTime(long id) {
			this.entities.persist(new Receipt(id));
		}

		@Transactional
		@DistributedLock(name = "short")
		public void late(long id) {
			this.entities.persist(new Receipt(id));
			CommitCheckTests.awaitLoss();
		}

	}

	@Entity(name = "Receipt")
	static class Receipt {

		@Id
		private Long id;

		protected Receipt() {
		}

		Receipt(long id) {
			this.id = id;
		}

	}

}
