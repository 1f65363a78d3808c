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
package dev.distributedlock.listeners;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application whose listeners record payouts in PostgreSQL. A listener is identified
 * by the name of its method, and the text of a message is a UUID as its key, followed by
 * any content.
 */
final class Ledger implements AutoCloseable {

	/** Selects the key from the text of a message. */
	static final String KEY = ".substring(0, 36)";

	private final TcpProxy database;

	private final List<String> deliveries = new CopyOnWriteArrayList<>();

	private final List<String> acknowledgments = new CopyOnWriteArrayList<>();

	private final List<Throwable> failures = new CopyOnWriteArrayList<>();

	private final Set<String> failingAfterCommit = ConcurrentHashMap.newKeySet();

	private final ConfigurableApplicationContext context;

	Ledger(List<Class<?>> sources, String... properties) {
		DatabaseServer.POSTGRESQL.assumePresent();
		String url = DatabaseServer.POSTGRESQL.url();
		URI server = URI.create(url.substring("jdbc:".length()));
		this.database = new TcpProxy(server.getHost(), server.getPort());
		try {
			this.context = new SpringApplicationBuilder(Application.class).sources(sources.toArray(Class<?>[]::new))
				.web(WebApplicationType.NONE)
				.bannerMode(Banner.Mode.OFF)
				.initializers((context) -> context.getBeanFactory().registerSingleton("ledger", this))
				.properties("distributed-lock.store=none", "distributed-lock.jdbc.initialize-schema=always",
						"spring.datasource.url="
								+ url.replace(server.getAuthority(), "127.0.0.1:" + this.database.port()),
						"spring.datasource.username=" + DatabaseServer.POSTGRESQL.user(),
						"spring.datasource.hikari.connection-timeout=1000", "spring.sql.init.mode=never",
						"logging.level.org.apache.kafka=warn")
				.properties(properties)
				.run();
		}
		catch (RuntimeException ex) {
			this.database.close();
			throw ex;
		}
		sql("create table if not exists payout (reference text, cents bigint)").update();
		sql("create table if not exists processed (reference text primary key)").update();
		MethodInterceptor recorder = this::record;
		for (Class<?> source : sources) {
			if (this.context.getBean(source) instanceof Advised listeners) {
				listeners.addAdvice(0, recorder);
			}
		}
	}

	private @Nullable Object record(MethodInvocation call) throws Throwable {
		String listener = call.getMethod().getName();
		this.deliveries.add(listener);
		Object result;
		try {
			result = call.proceed();
		}
		catch (RuntimeException ex) {
			this.failures.add(ex);
			throw ex;
		}
		if (this.failingAfterCommit.remove(listener)) {
			throw new IllegalStateException("The listener has failed after its commit");
		}
		this.acknowledgments.add(listener);
		return result;
	}

	/** The body of each listener. */
	void pay(String text) {
		sql("insert into payout values (?, 1)").param(text.substring(0, 36)).update();
	}

	/** What an application does without the library. */
	void payWithUniqueKey(String text) {
		if (sql("insert into processed values (?) on conflict do nothing").param(text.substring(0, 36)).update() > 0) {
			pay(text);
		}
	}

	/**
	 * Checks that a message which is redelivered, and then published again, is paid once
	 * and never refused.
	 * @return the key of the message
	 */
	String assertPaysOnce(String listener, Consumer<String> sender) {
		String key = UUID.randomUUID().toString();
		this.failures.clear();
		this.failingAfterCommit.add(listener);
		for (int sent = 1; sent <= 2; sent++) {
			int expected = sent;
			sender.accept(key + " 500");
			await("the message is acknowledged",
					() -> acknowledgments(listener) == expected || !this.failures.isEmpty());
			assertThat(this.failures).isEmpty();
		}
		assertThat(deliveries(listener)).isEqualTo(3);
		assertThat(payouts(key)).isOne();
		return key;
	}

	/** Sends a message while the database is unavailable for that many deliveries. */
	void duringOutage(int deliveries, Runnable sender) {
		this.failures.clear();
		this.database.refusing(true);
		this.database.cut();
		try {
			sender.run();
			await("the deliveries have failed", () -> this.failures.size() >= deliveries);
		}
		finally {
			this.database.refusing(false);
		}
		Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> payouts("") == 0);
	}

	/** Sends a message while another call, which then fails, has its key. */
	void whileBusy(int deliveries, Runnable otherCall, Runnable sender) {
		bean(TransactionTemplate.class).executeWithoutResult((transaction) -> {
			otherCall.run();
			this.failures.clear();
			sender.run();
			await("the deliveries have failed", () -> this.failures.size() >= deliveries);
			assertThat(this.failures).hasOnlyElementsOfType(LockBusyException.class);
			transaction.setRollbackOnly();
		});
	}

	int deliveries(String listener) {
		return Collections.frequency(this.deliveries, listener);
	}

	int acknowledgments(String listener) {
		return Collections.frequency(this.acknowledgments, listener);
	}

	List<Throwable> failures() {
		return this.failures;
	}

	int payouts(String key) {
		return sql("select count(*) from payout where reference = ?").param(key).query(Integer.class).single();
	}

	void awaitPayout(String key) {
		await("the message is paid", () -> payouts(key) > 0);
		assertThat(payouts(key)).isOne();
	}

	JdbcClient.StatementSpec sql(String statement) {
		return bean(JdbcClient.class).sql(statement);
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	static void await(String what, Callable<Boolean> condition) {
		Awaitility.await(what).pollInterval(Duration.ofMillis(20)).atMost(Duration.ofSeconds(90)).until(condition);
	}

	@Override
	public void close() {
		this.context.close();
		this.database.close();
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
