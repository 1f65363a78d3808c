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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With its script cache, Redisson loads a missing script with one command and runs it
 * with the next. During a failover behind a fixed address, the two may reach different
 * servers. Here, the server loses the script between them, which has the same effect.
 */
@Tag("proof")
class LostScriptsIntegrationTests {

	private static final Pattern EVALSHA = Pattern.compile("EVALSHA\\r\\n\\$40\\r\\n(\\w{40})");

	private static final LockRequest ORDER = LockRequest.of("order")
		.waitTime(Duration.ofSeconds(20))
		.leaseTime(Duration.ofMinutes(5));

	private final RedisKeys keys = new RedisKeys();

	private final RedisServer server = RedisServer.start();

	private final TcpProxy address = new TcpProxy(this.server.port());

	private final AtomicBoolean lost = new AtomicBoolean();

	private RedissonClient client;

	private RedissonLockStore store;

	private DefaultLockRegistry locks;

	@BeforeEach
	void connect() {
		Config config = new Config().setUseScriptCache(true).setThreads(2).setNettyThreads(2);
		config.useSingleServer().setAddress(this.address.url("redis")).setConnectionMinimumIdleSize(1);
		this.client = Redisson.create(config);
		this.store = new RedissonLockStore(this.client, this.keys.prefix());
		this.locks = DefaultLockRegistry.builder(this.store).build();
	}

	@AfterEach
	void stop() {
		this.locks.close();
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.address.close();
		this.server.close();
	}

	@Test
	void acquisitionIsRepeated() {
		this.locks.acquire(ORDER).close();
		loseScriptThatUses(":order");
		this.locks.acquire(ORDER).close();
		assertThat(this.lost).isTrue();
	}

	/** Recovery is switched off if the server rejects the first heartbeat for good. */
	@Test
	void instanceIsRegisteredBeforeItsFirstGrant() {
		loseScriptThatUses(":roster");
		try (LockLease held = this.locks.acquire(ORDER)) {
			assertThat(this.keys.on(this.server)).anyMatch((key) -> key.contains(":roster"));
		}
		assertThat(this.lost).isTrue();
	}

	private void loseScriptThatUses(String key) {
		this.server.send("SCRIPT", "FLUSH");
		this.address.rewrite((request) -> {
			Matcher run = EVALSHA.matcher(request);
			if (request.contains(key) && run.find() && isLoaded(run.group(1)) && !this.lost.getAndSet(true)) {
				this.server.send("SCRIPT", "FLUSH");
			}
			return request;
		});
	}

	private boolean isLoaded(String sha1) {
		return List.of(1L).equals(this.server.send("SCRIPT", "EXISTS", sha1));
	}

}
