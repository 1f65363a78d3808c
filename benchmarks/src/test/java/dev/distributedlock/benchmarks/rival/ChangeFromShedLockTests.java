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
package dev.distributedlock.benchmarks.rival;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the deployment that replaces ShedLock: the previous version of an application
 * has only its annotation, and the next one has both.
 */
@Tag("merge")
class ChangeFromShedLockTests {

	private static final AtomicInteger RUNS = new AtomicInteger();

	private final ApplicationContextRunner previous = new ApplicationContextRunner()
		.withUserConfiguration(ShedLockConfiguration.class)
		.withBean(Previous.class);

	private final ApplicationContextRunner next = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory")
		.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class))
		.withUserConfiguration(ShedLockConfiguration.class)
		.withBean(Next.class);

	@Test
	void oldAndNewInstancesRunAJobOnceBetweenThem() {
		this.previous.run((old) -> this.next.run((created) -> {
			fire(created.getBean(Next.class));
			fire(old.getBean(Previous.class));
			assertThat(RUNS).as("new instance first").hasValue(1);
			created.getBean(JdbcTemplate.class).update("update shedlock set lock_until = locked_at");
			fire(old.getBean(Previous.class));
			assertThat(RUNS).hasValue(2);
		}));
		this.next.run((created) -> {
			fire(created.getBean(Next.class));
			assertThat(RUNS).as("old instance first").hasValue(2);
		});
	}

	private static void fire(Object bean) {
		new ScheduledMethodRunnable(bean, Objects.requireNonNull(ReflectionUtils.findMethod(bean.getClass(), "report")))
			.run();
	}

	static class Previous {

		@Scheduled(cron = "0 0 3 * * *")
		@SchedulerLock(name = "report", lockAtLeastFor = "10m")
		public void report() {
			RUNS.incrementAndGet();
		}

	}

	static class Next {

		@Scheduled(cron = "0 0 3 * * *")
		@ScheduledLock(name = "report")
		@SchedulerLock(name = "report", lockAtLeastFor = "10m")
		public void report() {
			RUNS.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	static class ShedLockConfiguration {

		@Bean
		JdbcTemplate database() {
			JdbcDataSource database = new JdbcDataSource();
			database.setUrl("jdbc:h2:mem:shedlock;DB_CLOSE_DELAY=-1");
			JdbcTemplate template = new JdbcTemplate(database);
			template.execute("create table if not exists shedlock (name varchar(64) primary key, lock_until timestamp, "
					+ "locked_at timestamp, locked_by varchar(255))");
			return template;
		}

		@Bean
		LockProvider lockProvider(JdbcTemplate database) {
			return new JdbcTemplateLockProvider(database);
		}

	}

}
