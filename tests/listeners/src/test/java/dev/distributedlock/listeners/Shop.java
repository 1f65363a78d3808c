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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.testsupport.RedisServer;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An application with one locked listener, and its own Redis server.
 */
final class Shop implements AutoCloseable {

	/** The order for which the listener's own code fails. */
	static final String FAULTY = "faulty";

	private final RedisServer redis = RedisServer.start();

	private final List<String> calls = new CopyOnWriteArrayList<>();

	private final AtomicInteger storeFailures = new AtomicInteger();

	private final ConfigurableApplicationContext context;

	Shop(Class<?> recipe, Class<?> listener, String... properties) {
		this.context = new SpringApplicationBuilder(Application.class, recipe, listener).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.initializers((context) -> context.getBeanFactory().registerSingleton("shop", this))
			.properties("distributed-lock.redis.url=" + this.redis.url())
			.properties(properties)
			.run();
		MethodInterceptor counter = this::countStoreFailure;
		((Advised) this.context.getBean(listener)).addAdvice(0, counter);
	}

	private @Nullable Object countStoreFailure(MethodInvocation call) throws Throwable {
		try {
			return call.proceed();
		}
		catch (LockStoreException ex) {
			this.storeFailures.incrementAndGet();
			throw ex;
		}
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	/** The body of each listener. */
	void process(String order) {
		this.calls.add(order);
		if (FAULTY.equals(order)) {
			throw new IllegalStateException("The order cannot be processed");
		}
	}

	List<String> calls() {
		return this.calls;
	}

	void awaitCall(String order) {
		await("the listener has run for " + order, () -> this.calls.contains(order));
	}

	void killRedis() {
		this.redis.kill();
	}

	void restartRedisAfter(int failedDeliveries) {
		await(failedDeliveries + " deliveries have failed", () -> this.storeFailures.get() >= failedDeliveries);
		this.redis.launch();
	}

	private static void await(String what, Callable<Boolean> condition) {
		Awaitility.await(what).atMost(Duration.ofSeconds(90)).until(condition);
	}

	@Override
	public void close() {
		this.context.close();
		this.redis.close();
	}

	@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
	static class Application {

	}

}
