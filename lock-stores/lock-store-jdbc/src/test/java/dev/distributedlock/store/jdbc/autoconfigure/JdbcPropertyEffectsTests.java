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

import java.util.function.Function;
import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.PropertyTable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Each JDBC property reaches the store or its connections.
 */
class JdbcPropertyEffectsTests {

	private static final Function<AssertableApplicationContext, ?> STARTS = (
			context) -> context.getStartupFailure() == null;

	private final PropertyTable<AssertableApplicationContext> table = new PropertyTable<>(
			(properties, test) -> runner().withPropertyValues(properties).run(test::accept));

	@TestFactory
	Stream<DynamicTest> eachPropertyTakesEffect() {
		String url = "jdbc:h2:mem:effects;DB_CLOSE_DELAY=-1";
		new JdbcTemplate(new DriverManagerDataSource(url, "shop", "seven")).execute("select 1");
		this.table.row("jdbc.url=" + url, STARTS, true, "jdbc.username=shop", "jdbc.password=seven");
		this.table.row("jdbc.username=shop", STARTS, true, "jdbc.url=" + url, "jdbc.password=seven");
		this.table.row("jdbc.password=seven", STARTS, true, "jdbc.url=" + url, "jdbc.username=shop");
		this.table.row("jdbc.data-source=missing", STARTS, false);
		this.table.row("jdbc.initialize-schema=never", STARTS, false);
		this.table.row("jdbc.fail-fast=false", STARTS, true, "jdbc.initialize-schema=never");
		this.table.row("jdbc.connections=application", (context) -> context.getBean(LockDataSource.class).max() <= 10,
				true);
		this.table.row("jdbc.dialect=oracle", store("dialect"), "ORACLE", "jdbc.fail-fast=false",
				"jdbc.initialize-schema=never");
		this.table.row("jdbc.schema=public", store("workers.table"), "public.distributed_lock");
		this.table.row("jdbc.table=locks", store("workers.table"), "locks");
		this.table.row("jdbc.workers=3", store("workers.max"), 3);
		this.table.row("jdbc.notifications=false", store("options.notifications"), false);
		this.table.row("jdbc.poll-interval=7s", store("options.pollInterval"), "PT7S");
		this.table.row("jdbc.purge-after=7m", store("options.purgeAfter"), "PT7M");
		this.table.row("command-timeout=7s", store("options.commandTimeout"), "PT7S");
		return this.table.tests();
	}

	private static Function<AssertableApplicationContext, ?> store(String path) {
		return (context) -> new DirectFieldAccessor(context.getBean(LockStore.class)).getPropertyValue(path);
	}

	private static ApplicationContextRunner runner() {
		return new ApplicationContextRunner().withPropertyValues("distributed-lock.store=jdbc")
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					JdbcLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class));
	}

}
