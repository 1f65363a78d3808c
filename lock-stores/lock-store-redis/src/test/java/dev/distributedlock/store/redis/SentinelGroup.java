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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;

/**
 * A master, its replica and sentinels. The master cannot be demoted, so a client that
 * does not follow the sentinels stays with it however long a test takes.
 */
public final class SentinelGroup implements AutoCloseable {

	/** The password of the servers. */
	public static final String PASSWORD = "secret";

	/** The name of the master. */
	public static final String NAME = "main";

	private static final Duration PATIENCE = Duration.ofSeconds(90);

	private final List<RedisServer> servers = new ArrayList<>();

	private final RedisServer master;

	private final RedisServer replica;

	/** Starts the master and its replica. */
	public SentinelGroup() {
		this.master = server("--rename-command", "SLAVEOF", "", "--rename-command", "REPLICAOF", "",
				"--repl-diskless-sync-delay", "0");
		this.replica = server("--replicaof", "127.0.0.1", Integer.toString(this.master.port()), "--masteruser", "infra",
				"--masterauth", PASSWORD);
		Awaitility.await("the replica")
			.atMost(PATIENCE)
			.until(() -> String.valueOf(this.replica.send("INFO", "replication")).contains("master_link_status:up"));
	}

	private RedisServer server(String... options) {
		List<String> all = new ArrayList<>(List.of("--requirepass", PASSWORD));
		all.addAll(List.of(options));
		RedisServer server = RedisServer.start(all.toArray(String[]::new));
		this.servers.add(server);
		server.send("ACL", "SETUSER", "infra", "on", ">" + PASSWORD, "~*", "&*", "+@all");
		return server;
	}

	/**
	 * Starts a sentinel that can fail over on its own.
	 * @return the sentinel
	 */
	public RedisServer startSentinel() {
		return startSentinel("sentinel auth-user main infra\nsentinel auth-pass main " + PASSWORD + "\n", 1);
	}

	/**
	 * Starts a sentinel that never detects a failover, because it cannot log in.
	 * @return the sentinel
	 */
	public RedisServer startIsolatedSentinel() {
		return startSentinel("", 2);
	}

	private RedisServer startSentinel(String login, int quorum) {
		RedisServer sentinel = RedisServer.startWithFile(RedisServer.freePort(),
				"sentinel monitor main 127.0.0.1 " + this.master.port() + " " + quorum + "\n" + login, "--sentinel");
		this.servers.add(sentinel);
		return sentinel;
	}

	/**
	 * Runs a planned failover, and waits until the sentinel names the new master.
	 * @param sentinel the sentinel
	 */
	public void failOver(RedisServer sentinel) {
		Awaitility.await("the failover starts")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> "OK".equals(sentinel.send("SENTINEL", "FAILOVER", NAME)));
		awaitSwitch(sentinel);
	}

	/**
	 * Cuts the master off from sentinel and replica, but not from its clients, and waits
	 * until the sentinel names the new master.
	 * @param sentinel the sentinel
	 */
	public void partition(RedisServer sentinel) {
		sentinel.send("SENTINEL", "SET", NAME, "down-after-milliseconds", "2000", "failover-timeout", "10000");
		this.master.send("ACL", "DELUSER", "infra");
		awaitSwitch(sentinel);
	}

	private void awaitSwitch(RedisServer sentinel) {
		Awaitility.await("the new master")
			.atMost(PATIENCE)
			.until(() -> List.of("127.0.0.1", Integer.toString(this.replica.port()))
				.equals(sentinel.send("SENTINEL", "GET-MASTER-ADDR-BY-NAME", NAME)));
	}

	public RedisServer getMaster() {
		return this.master;
	}

	public RedisServer getReplica() {
		return this.replica;
	}

	@Override
	public void close() {
		this.servers.forEach(RedisServer::close);
	}

}
