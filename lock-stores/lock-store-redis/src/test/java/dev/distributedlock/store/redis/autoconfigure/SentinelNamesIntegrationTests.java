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

import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests instances that start while Redisson cannot discover the sentinels.
 */
@Tag("merge")
class SentinelNamesIntegrationTests {

	/**
	 * For Redisson, this is a host name. The sentinels need no DNS for it, because the C
	 * library reads it as 127.0.0.1.
	 */
	private static final String POD = "0x7f000001";

	private static final LockRequest ORDER = LockRequest.of("orders", "1").waitTime(Duration.ZERO);

	private final NamedServers servers = new NamedServers();

	private final RedisServer master = this.servers.add(RedisServer.start("--repl-diskless-sync-delay", "0"));

	@AfterEach
	void stop() {
		this.servers.close();
	}

	@Test
	void instancesStartWhileAPodIsMissingAndFollowWhenItBecomesTheMaster() {
		RedisServer replica = replica(POD);
		RedisServer sentinel = sentinel("");
		replica.kill();
		this.servers.point("running.test", "127.0.0.1");
		String running = "redis://running.test:" + sentinel.port();
		String missing = "redis://missing.test:" + sentinel.port();
		List<LockRegistry> instances = List.of(instance(missing, running), instance(running, missing),
				instance(sentinel.url()),
				this.servers.instance(client(sentinel.url()), "distributed-lock.redis.fail-fast=false"));
		instances.forEach((locks) -> NamedServers.awaitLocksOn(this.master, locks));
		try (LockLease ignored = instances.get(0).acquire(ORDER)) {
			replica.launch();
			this.servers.point(POD, "127.0.0.1");
			failOver(sentinel, replica);
			instances.forEach((locks) -> NamedServers.awaitLocksOn(replica, locks));
			assertThat(instances.subList(1, 4)).allMatch((locks) -> locks.tryAcquire(ORDER).isEmpty());
		}
	}

	/** This is the setup that Redisson's {@code checkSentinelsList} rejects. */
	@Test
	void sentinelThatAnnouncesAnUnreachableAddressIsUsedAsConfigured() {
		RedisServer replica = replica("127.0.0.1");
		RedisServer first = sentinel("");
		RedisServer second = sentinel("sentinel announce-port " + RedisServer.freePort());
		LockRegistry locks = instance(first.url(), second.url());
		first.kill();
		failOver(second, replica);
		NamedServers.awaitLocksOn(replica, locks);
	}

	@Test
	void instanceStartsWhereRLockWorksAndLeavesItsClientUnchanged() {
		replica(POD);
		String[] addresses = { sentinel("").url(), sentinel("").url() };
		Config config = this.servers.config();
		config.useSentinelServers().setMasterName("main").addSentinelAddress(addresses);
		RedissonClient client = this.servers.client(config);
		assertThat(client.getLock("peer").tryLock()).isTrue();
		NamedServers.awaitLocksOn(this.master, this.servers.instance(client));
		assertThat(client.getConfig().useSentinelServers().isCheckSentinelsList()).isTrue();
		assertThat(client.getConfig().useSentinelServers().getSentinelAddresses()).containsExactly(addresses);
	}

	/** It may have started afresh, with a master of its own. */
	@Test
	void instanceDoesNotTrustASentinelThatKnowsNoOther() {
		replica("127.0.0.1");
		Config config = this.servers.config().setLazyInitialization(true);
		RedisServer otherMaster = this.servers.add(RedisServer.start());
		RedisServer alone = this.servers.add(RedisServer.startWithFile(RedisServer.freePort(),
				"sentinel monitor main 127.0.0.1 " + otherMaster.port() + " 2\n", "--sentinel"));
		config.useSentinelServers().setMasterName("main").addSentinelAddress(alone.url(), sentinel("").url());
		assertThatException().isThrownBy(() -> this.servers.instance(this.servers.client(config)))
			.withStackTraceContaining("checkSentinelsList");
	}

	private LockRegistry instance(String... sentinels) {
		return this.servers.instance(client(sentinels));
	}

	private RedissonClient client(String... sentinels) {
		Config config = this.servers.config();
		config.useSentinelServers().setMasterName("main").setCheckSentinelsList(false).addSentinelAddress(sentinels);
		return this.servers.client(config);
	}

	private RedisServer replica(String name) {
		RedisServer replica = this.servers.add(RedisServer.start("--replicaof", "127.0.0.1",
				Integer.toString(this.master.port()), "--replica-announce-ip", name));
		NamedServers.awaitInfo(this.master, "state=online");
		return replica;
	}

	private RedisServer sentinel(String setting) {
		RedisServer sentinel = this.servers.add(RedisServer.startWithFile(RedisServer.freePort(), """
				sentinel resolve-hostnames yes
				sentinel announce-hostnames yes
				sentinel monitor main 127.0.0.1 %s 1
				%s
				""".formatted(this.master.port(), setting), "--sentinel"));
		NamedServers.awaitInfo(sentinel, "slaves=1");
		return sentinel;
	}

	private static void failOver(RedisServer sentinel, RedisServer replica) {
		NamedServers.awaitInfo(replica, "master_link_status:up");
		NamedServers.await("the failover starts")
			.ignoreExceptions()
			.until(() -> "OK".equals(sentinel.send("SENTINEL", "FAILOVER", "main")));
		NamedServers.awaitInfo(replica, "role:master");
	}

}
