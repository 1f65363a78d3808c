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

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the primary and reader endpoints of a managed service, whose names move.
 */
@Tag("merge")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class MovingNamesIntegrationTests {

	private static final LockRequest ORDER = LockRequest.of("orders", "1").waitTime(Duration.ZERO);

	private final NamedServers servers = new NamedServers();

	private final int port = RedisServer.freePort();

	private RedisServer master;

	private RedisServer replica;

	private RedissonClient client;

	@BeforeEach
	void start() {
		this.master = server("127.0.0.2");
		this.replica = replicate(server("127.0.0.3"), this.master);
		point(this.master, this.replica);
		Config config = this.servers.config();
		config.useReplicatedServers()
			.addNodeAddress("redis://primary.test:" + this.port, "redis://reader.test:" + this.port);
		this.client = this.servers.client(config);
	}

	@AfterEach
	void stop() {
		this.servers.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void locksFollowTheNamesToNewServersAndKeepTheirHolder(boolean oldMasterIsDemoted) {
		// Before the instances start: just after a full resynchronization, a promotion
		// has
		// the documented window before a recovery.
		RedisServer next = replicate(server("127.0.0.4"), this.master);
		LockRegistry holder = this.servers.instance(this.client);
		LockRegistry other = this.servers.instance(this.client);
		awaitReplication(next);
		// The new master lacks the following grant.
		next.send("REPLICAOF", "NO", "ONE");
		RedisServer nextReplica = replicate(server("127.0.0.5"), next);
		try (LockLease ignored = holder.acquire(ORDER)) {
			if (oldMasterIsDemoted) {
				replicate(this.master, next);
			}
			point(next, nextReplica);
			NamedServers.awaitLocksOn(next, other);
			NamedServers.awaitLocksOn(next, holder);
			assertThat(other.tryAcquire(ORDER)).isEmpty();
		}
		assertThat(this.client.getConfig().useReplicatedServers().isMonitorIPChanges()).isFalse();
	}

	@Test
	void locksFollowNamesThatAreSwappedWithAFailover() {
		LockRegistry locks = this.servers.instance(this.client);
		point(this.replica, this.master);
		this.master.send("REPLICAOF", this.replica.host(), Integer.toString(this.port));
		this.replica.send("REPLICAOF", "NO", "ONE");
		NamedServers.awaitLocksOn(this.replica, locks);
	}

	@Test
	void furtherAddressOfANameIsUsedOnlyWhenTheCurrentOneFails() {
		LockRegistry locks = this.servers.instance(this.client);
		RedisServer further = server("127.0.0.4");
		this.servers.point("primary.test", further.host(), this.master.host());
		// Four scans of both names.
		this.servers.awaitLookups(8);
		assertThat(String.valueOf(further.send("CLIENT", "LIST"))).hasLineCount(1);
		this.master.kill();
		NamedServers.awaitLocksOn(further, locks);
	}

	@Test
	void locksFollowAFailoverWhileDnsIsUnavailable() {
		LockRegistry locks = this.servers.instance(this.client);
		this.servers.awaitLookups(4);
		this.servers.point("primary.test");
		this.servers.point("reader.test");
		this.master.send("REPLICAOF", this.replica.host(), Integer.toString(this.port));
		this.replica.send("REPLICAOF", "NO", "ONE");
		NamedServers.awaitLocksOn(this.replica, locks);
	}

	private void awaitReplication(RedisServer server) {
		this.master.send("SET", "marker", "1");
		NamedServers.await("the replication").until(() -> server.send("GET", "marker") != null);
	}

	private void point(RedisServer primary, RedisServer reader) {
		this.servers.point("reader.test", reader.host());
		this.servers.point("primary.test", primary.host());
	}

	private RedisServer server(String address) {
		return this.servers
			.add(RedisServer.startAt(address, this.port, "--repl-diskless-sync-delay", "0", "--protected-mode", "no"));
	}

	private RedisServer replicate(RedisServer server, RedisServer source) {
		server.send("REPLICAOF", source.host(), Integer.toString(this.port));
		NamedServers.awaitInfo(server, "master_link_status:up");
		return server;
	}

}
