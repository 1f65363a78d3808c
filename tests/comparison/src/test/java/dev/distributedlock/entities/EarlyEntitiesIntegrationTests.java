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
package dev.distributedlock.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import dev.distributedlock.entities.Account.Counter;
import dev.distributedlock.entities.Bank.Row;
import dev.distributedlock.testsupport.DatabaseServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.OptimisticLockingFailureException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What the generated requests do not check: which entities are copied, what that costs,
 * and what is reported.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class EarlyEntitiesIntegrationTests {

	private static final String WARNING = "after these entities were read";

	private Bank bank;

	@AfterEach
	void close(CapturedOutput output) {
		if (this.bank != null) {
			this.bank.close();
		}
		assertThat(output).doesNotContain("may stay stale");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void secondClickSeesThePaymentOfTheFirst(boolean enhanced, CapturedOutput output) {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, enhanced);
		for (String mapping : List.of("Plain", "Dynamic", "Tagged", "Embedding", "Child", "Leaf", "Split", "Triggered",
				"Encrypted", "Aggregated", "Rounded", "Lazy", "Defaulted", "Linked", "Restricted", "Archived")) {
			assertThat(chargesOfASecondClick(mapping, false)).as(mapping).isZero();
			assertThat(chargesOfASecondClick(mapping, true)).as(mapping).isZero();
		}
		assertThat(output).doesNotContain(WARNING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.datasource.hikari.auto-commit=false",
			"spring.jpa.properties.hibernate.connection.handling_mode=DELAYED_ACQUISITION_AND_RELEASE_AFTER_TRANSACTION" })
	void entityIsCopiedInTheTransactionOfItsMethodIfItCannotBeBefore(String property, CapturedOutput output) {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false, property);
		assertThat(chargesOfASecondClick("Plain", false)).isZero();
		assertThat(output).doesNotContain(WARNING);
	}

	private int chargesOfASecondClick(String mapping, boolean inTransaction) {
		Row row = this.bank.insert(mapping);
		AtomicInteger charges = new AtomicInteger();
		this.bank.inView(() -> {
			this.bank.inTransaction(() -> this.bank.find(row));
			this.bank.rival(row, (account) -> account.add(Counter.CENTS, 1));
			Runnable payOnce = () -> charges.addAndGet((this.bank.find(row).get(Counter.CENTS) == 0) ? 1 : 0);
			if (inTransaction) {
				this.bank.service.inTransaction(row.number(), payOnce);
			}
			else {
				this.bank.service.withLease("order-" + row.number(), payOnce);
			}
		});
		return charges.get();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void entityWithLoadedChildrenIsCopiedOnlyIfTheyAreUnchanged(boolean enhanced, CapturedOutput output) {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, enhanced);
		assertThat(chargesOfASecondClick("Itemized", false)).isZero();
		assertThat(output).contains(WARNING);
		for (String sql : List.of("update item set points = 1 where parent_id = ?",
				"delete from item where parent_id = ?",
				"insert into item (id, parent_id, cents, points) select id, id, 0, 0 from itemized where id = ?")) {
			Row row = this.bank.insert("Itemized");
			this.bank.inView(() -> {
				Account account = this.bank.find(row);
				this.bank.rival(row, (same) -> same.add(Counter.CENTS, 1));
				this.bank.jdbc.update(sql, row.number());
				this.bank.service.withLease(row.number(),
						() -> assertThat(account.get(Counter.CENTS)).as(sql).isZero());
			});
		}
	}

	@Test
	void formulaIsCopiedAndAnInverseAssociationIsReported(CapturedOutput output) {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Counting");
		this.bank.inView(() -> {
			Account account = this.bank.find(row);
			this.bank.jdbc.update("insert into receipt (id, account_id) values (1, ?)", row.number());
			this.bank.service.withLease(row.number(), () -> assertThat(account.tags()).containsExactly("receipt"));
		});
		assertThat(output).containsOnlyOnce(WARNING + ": " + row.type().getName());
	}

	/** The previous holder may set it, and the library does not load associations. */
	@Test
	void emptyOneToOneIsReportedBeforeTheFirstRace(CapturedOutput output) {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		assertThat(chargesOfASecondClick("Unpaid", false)).isZero();
		assertThat(output).containsOnlyOnce(WARNING).contains("Mappings$Unpaid");
	}

	@Test
	void snapshotOfMySqlDoesNotHideAConflict() {
		this.bank = new Bank(DatabaseServer.MYSQL, false);
		assertThat(chargesOfASecondClick("Plain", false)).isZero();
		assertThat(chargesOfASecondClick("Plain", true)).isZero();
		Row row = this.bank.insert("Plain");
		assertRejected("cents", () -> this.bank.inTransaction(() -> deposit(row, row.number())));
		assertThat(this.bank.stored(row, Counter.CENTS)).isEqualTo(10);
	}

	@Test
	void copyDoesNotBeginASnapshotBeforeAFurtherLock() {
		this.bank = new Bank(DatabaseServer.MYSQL, false);
		Row payer = this.bank.insert("Plain");
		Row payee = this.bank.insert("Plain");
		this.bank.inView(() -> {
			this.bank.find(payer);
			this.bank.service.withLease(payer.number(), () -> {
				this.bank.rival(payee, (account) -> account.add(Counter.CENTS, 10));
				this.bank.service.withLease(payee.number(), () -> this.bank.find(payee).add(Counter.CENTS, 1));
			});
		});
		assertThat(this.bank.stored(payee, Counter.CENTS)).isEqualTo(11);
	}

	@Test
	void entityThatCannotBeCopiedIsReportedAndItsUpdateRejected(CapturedOutput output) {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row linked = this.bank.insert("Linked");
		Row owner = this.bank.insert("Plain");
		assertRejected("owner", () -> this.bank.inView(() -> {
			Account account = this.bank.find(linked);
			this.bank.elsewhere((entities) -> entities
				.createNativeQuery("update linked set owner_id = " + owner.number() + " where id = " + linked.number())
				.executeUpdate());
			this.bank.service.withLease(linked.number(), () -> account.add(Counter.CENTS, 1));
		}));
		assertThat(this.bank.stored(linked, Counter.CENTS)).isZero();
		assertThat(output).containsOnlyOnce(WARNING + ": " + linked.type().getName());
		Row plain = this.bank.insert("Plain");
		assertRejected("cents", () -> this.bank.inView(() -> deposit(plain, "natural")));
		assertThat(output).containsOnlyOnce(WARNING + ": " + plain.type().getName());
	}

	@Test
	void updateIsRejectedInAContextOfAnySizeAndABatchStaysLinear() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		List<Row> rows = Stream.generate(() -> this.bank.newRow("Plain")).limit(300).toList();
		this.bank.inTransaction(() -> rows.forEach((row) -> this.bank.entities.persist(row.create())));
		Runnable loadAll = () -> this.bank.entities.createQuery("from Plain").getResultList();
		assertRejected("cents", () -> this.bank.inView(() -> {
			loadAll.run();
			deposit(rows.get(0), "natural");
		}));
		assertThat(this.bank.statementsOf(() -> this.bank.inView(() -> {
			loadAll.run();
			rows.forEach((row) -> this.bank.service.withLease(row.number(), () -> add(row)));
		}))).isEqualTo(1 + 2 * rows.size());
	}

	@Test
	void onlyEntitiesFromBeforeTheLockCostAStatement() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Plain");
		Row user = this.bank.insert("Dynamic");
		Runnable pay = () -> this.bank.service.withLease(row.number(), () -> add(row));
		assertThat(this.bank.statementsOf(() -> this.bank.inView(pay))).isEqualTo(2);
		assertThat(this.bank.statementsOf(() -> this.bank.inView(() -> {
			this.bank.find(user);
			pay.run();
		}))).isEqualTo(3);
		assertThat(this.bank.statementsOf(() -> this.bank.inView(() -> {
			this.bank.find(row);
			this.bank.service.withoutTransaction(row.number(), pay);
		}))).isEqualTo(3);
	}

	@Test
	void extendedTimeIsAConflictButTheCurrentTimeIsNot() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Plain");
		this.bank.rival(row, (account) -> account.due(Instant.EPOCH));
		assertRejected("due", () -> this.bank.inView(() -> {
			Account account = this.bank.find(row);
			this.bank.rival(row, (same) -> same.due(same.due().plusSeconds(1)));
			this.bank.service.withLease("natural", () -> account.due(account.due().plus(Duration.ofDays(30))));
		}));
		this.bank.inView(() -> {
			Account account = this.bank.find(row);
			this.bank.rival(row, (same) -> same.due(Instant.EPOCH));
			this.bank.service.withLease("natural", () -> account.due(Instant.now()));
		});
		assertThat(this.bank.<Instant>stored(row, Account::due)).isAfter(Instant.EPOCH);
	}

	@Test
	void pendingChangeWinsUnlessItIsChangedAgainUnderTheLock() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Plain");
		assertRejected("cents", () -> this.bank.inView(() -> {
			add(row);
			deposit(row, row.number());
		}));
		this.bank.inView(() -> {
			add(row);
			this.bank.rival(row, (account) -> account.add(Counter.CENTS, 10));
			this.bank.service.withLease(row.number(), () -> this.bank.find(row));
		});
		assertThat(this.bank.stored(row, Counter.CENTS)).isEqualTo(11);
	}

	@Test
	void methodMayRepeatItsOwnBulkUpdateInTheEntityOfItsKey() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Tagged");
		this.bank.inView(() -> {
			assertThat(this.bank.find(row).tags()).isEmpty();
			this.bank.service.withLease(row.number(), () -> {
				this.bank.jdbc.update("update tagged set cents = cents + 1 where id = ?", row.number());
				add(row);
			});
		});
		assertThat(this.bank.stored(row, Counter.CENTS)).isOne();
	}

	@Test
	void valuesThatTheRequestHasWrittenAreNoConflict() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		for (String mapping : Mappings.ALL) {
			Row row = this.bank.newRow(mapping);
			this.bank.inView(() -> {
				this.bank.inTransaction(() -> this.bank.entities.persist(row.create()));
				for (int i = 0; i < 2; i++) {
					this.bank.service.withLease("natural", () -> this.bank.find(row).add(Counter.POINTS, 1));
				}
			});
			assertThat(this.bank.stored(row, Counter.POINTS)).as(mapping).isEqualTo(2);
		}
	}

	@Test
	void keyOfAMissingTargetIsNoConflict() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Linked");
		this.bank.jdbc.update("update linked set missing_id = -1 where id = ?", row.number());
		this.bank.inView(() -> {
			this.bank.find(row);
			this.bank.service.withLease("natural", () -> add(row));
		});
		assertThat(this.bank.stored(row, Counter.CENTS)).isOne();
	}

	@Test
	void updateDoesNotBringASoftDeletedRowBack() {
		this.bank = new Bank(DatabaseServer.POSTGRESQL, false);
		Row row = this.bank.insert("Restricted");
		assertRejected("hidden", () -> this.bank.inView(() -> {
			this.bank.find(row);
			this.bank.jdbc.update("update restricted set hidden = true where id = ?", row.number());
			this.bank.service.withLease("natural", () -> add(row));
		}));
	}

	/** Reads a row, lets a rival add 10 cents, and adds one under a lock. */
	private void deposit(Row row, Object key) {
		this.bank.find(row);
		this.bank.rival(row, (account) -> account.add(Counter.CENTS, 10));
		this.bank.service.withLease(key, () -> add(row));
	}

	private void add(Row row) {
		this.bank.find(row).add(Counter.CENTS, 1);
	}

	private static void assertRejected(String attribute, Runnable request) {
		assertThatExceptionOfType(OptimisticLockingFailureException.class).isThrownBy(request::run)
			.withMessageContainingAll("'" + attribute + "'", "read the entity under the lock");
	}

}
