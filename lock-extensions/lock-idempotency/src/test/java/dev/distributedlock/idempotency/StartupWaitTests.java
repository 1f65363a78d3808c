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

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import com.alibaba.druid.pool.DruidDataSource;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.idempotency.AdaptedSchema.Shop;
import dev.distributedlock.idempotency.IdempotencyIntegrationTests.Database;
import dev.distributedlock.testsupport.LibraryThreads;
import dev.distributedlock.testsupport.StartupFailure;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Startup of an application that uses all tables, while its database does not respond.
 */
@Tag("merge")
@Timeout(value = 25, threadMode = ThreadMode.SEPARATE_THREAD)
@ExtendWith(OutputCaptureExtension.class)
class StartupWaitTests {

	private static final String THREADS = "distributed-lock-table-check";

	private static final String TOLERANT = "distributed-lock.jdbc.fail-fast=false";

	private static final String[] CREATE = { "distributed-lock.jdbc.initialize-schema=always",
			"distributed-lock.fencing.jdbc.initialize-schema=always" };

	private final AdaptedSchema schema = new AdaptedSchema(Database.H2);

	private final DataSource database = this.schema.admin().getDataSource();

	@AfterEach
	void nothingIsLeft() {
		LibraryThreads.assertNone(THREADS);
		this.schema.close();
	}

	/** Druid waits without a limit. The store borrows from it, as it has no password. */
	@Test
	void allChecksShareOneWait(CapturedOutput output) {
		long start = System.nanoTime();
		this.schema.application()
			.withPropertyValues(CREATE)
			.withPropertyValues(TOLERANT, "spring.datasource.type=" + DruidDataSource.class.getName(),
					"spring.datasource.url=jdbc:postgresql://127.0.0.1:1/shop")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(20));
				assertThat(output).containsOnlyOnce("Startup continues without");
			});
	}

	/** Only the pool hangs: the store has its own connections. */
	@Test
	void tablesAreCreatedWhenTheDatabaseWakesUp() {
		CountDownLatch awake = new CountDownLatch(1);
		this.schema.application().withPropertyValues(CREATE).withBean(DataSource.class, () -> after(() -> {
			awake.await();
			return this.database;
		})).withPropertyValues(TOLERANT).run((context) -> {
			context.getBean(LockRegistry.class).acquire(LockRequest.of("orders")).close();
			awake.countDown();
			LibraryThreads.assertNone(THREADS);
			AdaptedSchema.assertWorks(context);
		});
	}

	/** The thread that waits for a check holds Spring's singleton lock. */
	@Test
	void dataSourceMayCreateABeanWhenItConnects() {
		AtomicReference<ApplicationContext> beans = new AtomicReference<>();
		ApplicationContextRunner application = this.schema.application()
			.withInitializer(beans::set)
			.withPropertyValues("distributed-lock.store=none")
			.withBean("secret", String.class, () -> "", (bean) -> bean.setLazyInit(true))
			.withBean(DataSource.class, () -> after(() -> beans.get().getBean("secret")));
		this.schema.create().run("alter table distributed_lock_result drop primary key");
		application.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
			.contains("distributed_lock_result has no primary"));
		this.schema.run("drop table distributed_lock_result");
		application.withPropertyValues("distributed-lock.jdbc.initialize-schema=always")
			.run(StartupWaitTests::assertPaysOnce);
	}

	@Test
	void tenantOfTheStartingThreadIsUsedIfThereIsNoDefault() {
		ThreadLocal<String> tenant = new ThreadLocal<>();
		tenant.set("a");
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected @Nullable Object determineCurrentLookupKey() {
				return tenant.get();
			}

		};
		router.setTargetDataSources(Map.of("a", this.database));
		this.schema.application()
			.withPropertyValues(CREATE)
			.withPropertyValues("distributed-lock.store=none")
			.withBean(DataSource.class, () -> router)
			.run(StartupWaitTests::assertPaysOnce);
	}

	private static void assertPaysOnce(ApplicationContext context) {
		Shop shop = context.getBean(Shop.class);
		assertThat(shop.pay("k")).isEqualTo(shop.pay("k"));
		shop.refund("k");
		shop.write("k", 1);
	}

	/** Returns a data source that does something before each connection. */
	private DataSource after(ThrowingSupplier<?> step) {
		return new DelegatingDataSource(this.database) {

			@Override
			public Connection getConnection() throws SQLException {
				step.get();
				return super.getConnection();
			}

		};
	}

}
