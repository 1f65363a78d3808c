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
package dev.distributedlock.store.redis.autoconfigure;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/**
 * Servers, and applications whose Redisson client resolves host names as a test defines
 * them.
 */
final class NamedServers implements AutoCloseable {

	private final Map<String, List<String>> names = new ConcurrentHashMap<>();

	private final AtomicInteger lookups = new AtomicInteger();

	private final Deque<Runnable> cleanup = new ArrayDeque<>();

	RedisServer add(RedisServer server) {
		this.cleanup.addLast(server::close);
		return server;
	}

	void point(String name, String... addresses) {
		this.names.put(name, List.of(addresses));
	}

	void awaitLookups(int count) {
		int target = this.lookups.get() + count;
		await("name lookups").until(() -> this.lookups.get() >= target);
	}

	Config config() {
		Config config = new Config().setNettyThreads(2);
		config.setAddressResolverGroupFactory((datagrams, sockets, nameServers) -> new AddressResolverGroup<>() {

			@Override
			protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
				return new Resolver(executor).asAddressResolver();
			}

		});
		return config;
	}

	RedissonClient client(Config config) {
		RedissonClient client = Redisson.create(config);
		this.cleanup.push(client::shutdown);
		return client;
	}

	LockRegistry instance(RedissonClient client, String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		this.cleanup.push(context::close);
		context.getBeanFactory().registerSingleton("redisson", client);
		// Generous limits, for a busy machine.
		TestPropertyValues
			.of("distributed-lock.command-timeout=5s", "distributed-lock.redis.connect-timeout=15s",
					"distributed-lock.redis.recovery.grace-period=60s")
			.and(properties)
			.applyTo(context);
		context.register(Configurations.getClasses(
				AutoConfigurations.of(RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class)));
		context.refresh();
		return context.getBean(LockRegistry.class);
	}

	/** The previous master must no longer replicate to that server. */
	static void awaitLocksOn(RedisServer master, LockRegistry locks) {
		await("a lock on " + master.url()).ignoreExceptions().until(() -> {
			String key = UUID.randomUUID().toString();
			try (LockLease ignored = locks.acquire(LockRequest.of("where", key).waitTime(Duration.ZERO))) {
				return !List.of().equals(master.send("KEYS", "*:lock:where:" + key));
			}
		});
	}

	static void awaitInfo(RedisServer server, String text) {
		await(text).until(() -> String.valueOf(server.send("INFO")).contains(text));
	}

	static ConditionFactory await(String what) {
		return Awaitility.await(what).atMost(Duration.ofSeconds(60));
	}

	@Override
	public void close() {
		this.cleanup.forEach(Runnable::run);
	}

	private final class Resolver extends InetNameResolver {

		Resolver(EventExecutor executor) {
			super(executor);
		}

		@Override
		protected void doResolve(String name, Promise<InetAddress> result) throws UnknownHostException {
			result.trySuccess(lookUp(name).get(0));
		}

		@Override
		protected void doResolveAll(String name, Promise<List<InetAddress>> result) throws UnknownHostException {
			result.trySuccess(lookUp(name));
		}

		private List<InetAddress> lookUp(String name) throws UnknownHostException {
			NamedServers.this.lookups.incrementAndGet();
			List<InetAddress> found = new ArrayList<>();
			for (String address : NamedServers.this.names.getOrDefault(name, List.of())) {
				found.add(InetAddress.getByAddress(name, InetAddress.getAllByName(address)[0].getAddress()));
			}
			if (found.isEmpty()) {
				throw new UnknownHostException(name);
			}
			return found;
		}

	}

}
