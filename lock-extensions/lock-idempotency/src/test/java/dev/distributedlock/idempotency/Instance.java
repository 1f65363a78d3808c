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
package dev.distributedlock.idempotency;

import java.util.UUID;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.idempotency.IdempotencyIntegrationTests.Database;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionLocksAutoConfiguration;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingSupplier;

/**
 * One instance of an application, with its own connection pool.
 */
final class Instance implements AutoCloseable {

	private static final ThreadLocal<Callable<?>> WORK = new ThreadLocal<>();

	private final ConfigurableApplicationContext context;

	Instance(Database database, String... properties) {
		this.context = new SpringApplicationBuilder(Charges.class, Infrastructure.class).web(WebApplicationType.NONE)
			.properties("distributed-lock.store=none", "distributed-lock.jdbc.initialize-schema=always",
					"spring.datasource.url=" + database.url(), "spring.datasource.username=" + database.user(),
					"spring.datasource.hikari.minimum-idle=1",
					// The test server logs statements, which not every isolation level
					// allows.
					"spring.datasource.hikari.connection-init-sql="
							+ ((database == Database.MARIADB) ? "set binlog_format=ROW" : ""))
			.properties(properties)
			.run();
	}

	/** Calls an idempotent method, whose body is the given work. */
	String call(Charge method, String key, Callable<?> work) throws Exception {
		WORK.set(work);
		try {
			return method.call(bean(Charges.class), key);
		}
		finally {
			WORK.remove();
		}
	}

	<T> T inTransaction(Callable<T> work) {
		return bean(TransactionTemplate.class).execute((status) -> ThrowingSupplier.of(work::call).get());
	}

	JdbcTemplate jdbc() {
		return new JdbcTemplate(bean(DataSource.class));
	}

	int connectionsInUse() {
		return bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections();
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	@Override
	public void close() {
		this.context.close();
	}

	@ImportAutoConfiguration({ AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
			DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
			LockTransactionAutoConfiguration.class, TransactionLocksAutoConfiguration.class,
			IdempotencyAutoConfiguration.class })
	static class Infrastructure {

	}

	interface Charge {

		String call(Charges charges, String key) throws Exception;

	}

	/** Each run of a method has another result. */
	static class Charges {

		@Transactional
		@Idempotent(name = "patient", key = "#key", waitTime = "1m")
		public String patient(String key) throws Exception {
			return run();
		}

		@Transactional
		@Idempotent(name = "impatient", key = "#key", waitTime = "0")
		public String impatient(String key) throws Exception {
			return run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@Idempotent(name = "separate", key = "#key", waitTime = "1500ms")
		public String separate(String key) throws Exception {
			return run();
		}

		@Transactional(propagation = Propagation.NESTED)
		@Idempotent(name = "nested", key = "#key", waitTime = "1m")
		public String nested(String key) throws Exception {
			return run();
		}

		@Transactional(noRollbackFor = Exception.class)
		@Idempotent(name = "tolerant", key = "#key", waitTime = "4s")
		public String tolerant(String key) throws Exception {
			return run();
		}

		@Transactional
		@Idempotent(name = "list", key = "#key.split(',')", waitTime = "1m")
		public String list(String key) throws Exception {
			return run();
		}

		private static String run() throws Exception {
			WORK.get().call();
			return UUID.randomUUID().toString();
		}

	}

}
