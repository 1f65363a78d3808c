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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.fencing.jdbc.JdbcFencingGuardAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.testsupport.DatabaseServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the statements with which the troubleshooting guide ends the transaction of a
 * holder that hangs after its fencing check. The operator has only the privileges that
 * the guide lists.
 */
@Tag("proof")
class FencedLockRunbookIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final String APPLICATION = "runbook";

	private static final String OPERATOR = "ops";

	@ParameterizedTest
	@EnumSource
	void operatorEndsOnlyThePreviousHoldersTransaction(Runbook runbook) throws IOException {
		String find = runbook.query();
		List<String> commands = runbook.statements(0);
		JdbcTemplate operator = runbook.as(OPERATOR);
		run(runbook, "select 1", (context, previous) -> {
			commands.subList(1, commands.size()).forEach(runbook.asAdministrator()::execute);
			Call next = new Call(context, "next").proceed();
			awaitWaiting(runbook, 1);
			next.revoke();
			Call last = new Call(context, "last").proceed();
			awaitWaiting(runbook, 2);

			List<Long> found = operator.query(find, (row, index) -> row.getLong(1));
			assertThat(found).containsExactly(previous.session.join());
			operator.execute(commands.get(0).replace("4711", found.get(0).toString()));

			assertThat(last.result).succeedsWithin(PATIENCE);
			assertThat(next.result.exceptionally((ex) -> null)).succeedsWithin(PATIENCE);
		});
	}

	@ParameterizedTest
	@EnumSource
	void databaseEndsAnIdleTransaction(Runbook runbook) throws IOException {
		run(runbook, runbook.statements(1).get(0).replace("300", "2"),
				(context, previous) -> assertThat(new Call(context, "last").proceed().result).succeedsWithin(PATIENCE));
	}

	/** InnoDB refreshes its list only if nobody has read it for 100 ms. */
	private static void awaitWaiting(Runbook runbook, int calls) {
		await().atMost(PATIENCE)
			.pollInterval(Duration.ofMillis(200))
			.until(() -> runbook.asAdministrator().queryForObject(runbook.waiting, Integer.class) == calls);
	}

	private static void run(Runbook runbook, String connectionInit, Remedy remedy) {
		runbook.createUsers();
		try {
			runner(runbook, connectionInit).run((context) -> {
				JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
				jdbc.execute("create table debit (holder varchar(10))");
				// Rolling back the first insert of a row may deadlock its waiters in
				// InnoDB.
				new Call(context, "first").proceed().result.join();
				Call previous = new Call(context, "previous");
				try {
					assertThat(previous.session).succeedsWithin(PATIENCE);
					previous.revoke();
					remedy.apply(context, previous);
				}
				finally {
					previous.proceed();
				}
				assertThat(previous.result).failsWithin(PATIENCE);
				assertThat(jdbc.queryForList("select holder from debit", String.class)).contains("last")
					.doesNotContain("previous");
			});
		}
		finally {
			runbook.dropUsers();
		}
	}

	private static ApplicationContextRunner runner(Runbook runbook, String connectionInit) {
		return new ApplicationContextRunner()
			.withPropertyValues("distributed-lock.store=in-memory",
					"distributed-lock.fencing.jdbc.initialize-schema=always",
					"spring.datasource.url=" + runbook.url(APPLICATION), "spring.datasource.username=" + APPLICATION,
					"spring.datasource.hikari.connection-init-sql=" + connectionInit)
			.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, LockTransactionAutoConfiguration.class,
					InMemoryLockStoreAutoConfiguration.class, JdbcFencingGuardAutoConfiguration.class,
					AopAutoConfiguration.class, TransactionAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class))
			.withBean(Runbook.class, () -> runbook)
			.withBean(Wallet.class);
	}

	interface Remedy {

		void apply(ApplicationContext context, Call previous);

	}

	enum Runbook {

		POSTGRESQL("PostgreSQL", DatabaseServer.POSTGRESQL), MYSQL("MySQL", DatabaseServer.MYSQL),
		MARIADB("MariaDB", DatabaseServer.MARIADB);

		private final String product;

		private final DatabaseServer server;

		private final boolean postgres;

		private final String waiting;

		Runbook(String product, DatabaseServer server) {
			this.product = product;
			this.server = server;
			this.postgres = server.equals(DatabaseServer.POSTGRESQL);
			this.waiting = this.postgres
					? "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and usename = 'runbook'"
					: "select count(*) from information_schema.innodb_trx where trx_state = 'LOCK WAIT'";
		}

		String query() throws IOException {
			return matches("(?s)\nOn " + this.product + "\\b[^\n]*\n\n```sql\n(.*?)```", section()).get(0);
		}

		/** Returns the statements in this database's row of a table. */
		List<String> statements(int table) throws IOException {
			return matches("`((?:select|kill|grant|set) [^`]*)`",
					matches("\n\\| " + this.product + " \\|(.*)", section()).get(table));
		}

		private static String section() throws IOException {
			String page = Files.readString(Path.of("../../docs/production/troubleshooting.md")).replace("\r", "");
			return matches("(?s)### End the previous holder's transaction(.*?)\n## ", page).get(0);
		}

		private static List<String> matches(String regex, String text) {
			return Pattern.compile(regex).matcher(text).results().map((match) -> match.group(1)).toList();
		}

		void createUsers() {
			this.server.assumeInstalled();
			asAdministrator().batchUpdate("create user ops", "create user runbook");
			if (this.postgres) {
				asAdministrator().execute("create schema authorization runbook");
			}
			else {
				// MariaDB prefers its anonymous user to one who may connect from any
				// host.
				asAdministrator().execute("drop user if exists ''@localhost");
				asAdministrator().batchUpdate("create database runbook", "grant all on runbook.* to runbook");
			}
		}

		void dropUsers() {
			asAdministrator().execute("drop schema runbook" + (this.postgres ? " cascade" : ""));
			asAdministrator().execute("drop user ops, runbook");
		}

		String url(String database) {
			return this.server.url().replace("/test?", "/" + database + "?");
		}

		JdbcTemplate as(String user) {
			this.server.assumePresent();
			return new JdbcTemplate(new DriverManagerDataSource(url(""), user, ""));
		}

		JdbcTemplate asAdministrator() {
			return as(this.server.user());
		}

	}

	/** A call on its own thread, which hangs after its write until it may proceed. */
	static final class Call {

		private final CompletableFuture<FencingToken> token = new CompletableFuture<>();

		private final CompletableFuture<Long> session = new CompletableFuture<>();

		private final CompletableFuture<Void> proceed = new CompletableFuture<>();

		private final CompletableFuture<Void> result;

		private final LockMonitor monitor;

		Call(ApplicationContext context, String holder) {
			this.monitor = context.getBean(LockMonitor.class);
			this.result = CompletableFuture.runAsync(() -> context.getBean(Wallet.class).debit(holder, this),
					(task) -> new Thread(task, holder).start());
		}

		Call proceed() {
			this.proceed.complete(null);
			return this;
		}

		void revoke() {
			FencingToken held = this.token.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
			assertThat(this.monitor.revokeGrant(held.key(), held.value())).isTrue();
		}

	}

	static class Wallet {

		private final JdbcFencingGuard guard;

		private final JdbcTemplate jdbc;

		private final String sessionQuery;

		Wallet(JdbcFencingGuard guard, JdbcTemplate jdbc, Runbook runbook) {
			this.guard = guard;
			this.jdbc = jdbc;
			this.sessionQuery = runbook.postgres ? "select pg_backend_pid()" : "select connection_id()";
		}

		@Transactional
		@DistributedLock(name = "wallet", waitTime = "30s", leaseTime = "5s")
		public void debit(String holder, Call call) {
			call.token.complete(FencingToken.current());
			this.guard.check();
			this.jdbc.update("insert into debit values (?)", holder);
			call.session.complete(this.jdbc.queryForObject(this.sessionQuery, Long.class));
			call.proceed.join();
		}

	}

}
