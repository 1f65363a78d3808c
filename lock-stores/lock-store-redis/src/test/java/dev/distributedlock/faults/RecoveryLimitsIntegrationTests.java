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

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.redis.RecoveryOutcome;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;
import dev.distributedlock.testsupport.TcpProxy;
import dev.distributedlock.testsupport.Twemproxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Recovery makes nothing worse: where it cannot work, and where a server has lost its
 * gate without a failover. A wait for the grace period would exceed every wait time here.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class RecoveryLimitsIntegrationTests {

	private static final String LONG_GRACE = "redis.recovery.grace-period=5m";

	private static final String ACL = "on >secret resetkeys ~lock:* resetchannels &lock:* -@all +evalsha +eval "
			+ "+script|load +get +getset +set +del +exists +zadd +zpopmin +zrange +zrem"
			+ " +hget +hset +hdel +hgetall +pexpire +pttl +time +publish " + "+pubsub +subscribe +unsubscribe +ping";

	@RegisterExtension
	final Deployment deployment = new Deployment();

	@ParameterizedTest
	@CsvSource({ "set_repl,no_such_,off: the server rejects redis.set_repl", "REPL_NONE,'REPL_ALL ',on" })
	void withoutALocalGateLostReleasesAreStillRepeated(String text, String replacement, String state,
			CapturedOutput output) {
		RedisServer master = this.deployment.server();
		TcpProxy link = this.deployment.proxy(master);
		RedisServer replica = this.deployment.replica(link);
		TcpProxy proxy = this.deployment.proxy(master);
		proxy.rewrite((request) -> request.replace(text, replacement));
		Application application = this.deployment.application(proxy, List.of(), LONG_GRACE);
		assertThat(application.recovery()).isEqualTo(state);
		Deployment.await().until(() -> output.getOut().contains("Distributed locks: redis"));
		assertThat(output.getOut().contains("(recovery " + state + ")")).isEqualTo(state.startsWith("off"));
		LockLease kept = application.locks().acquire(Deployment.patient("kept"));
		LockLease released = application.locks()
			.acquire(Deployment.patient("released").leaseTime(Duration.ofMinutes(5)));
		Deployment.await()
			.until(() -> replica.send("KEYS", "*:lock:orders:*") instanceof List<?> keys && keys.size() == 2);
		link.holdReplies();
		released.close();
		replica.send("REPLICAOF", "NO", "ONE");
		application.moveTo(replica.port());
		application.locks().acquire(Deployment.patient("released")).close();
		kept.close();
	}

	@Test
	void behindAShardingProxyRecoveryIsOff(CapturedOutput output) {
		Twemproxy shards = this.deployment.own(new Twemproxy(true));
		Application application = this.deployment
			.application(this.deployment.own(new TcpProxy("127.0.0.1", URI.create(shards.url()).getPort())), List.of());
		IntStream.range(0, 100).forEach((i) -> application.locks().acquire(Deployment.patient(i)).close());
		assertThat(application.recovery()).isEqualTo("off: the address leads to several shards");
		Deployment.await().until(() -> output.getOut().contains("(recovery off: the address leads to several shards)"));
	}

	@Test
	void addedShardSwitchesRecoveryOff() {
		Twemproxy shards = this.deployment.own(new Twemproxy(true));
		Application application = this.deployment.application(this.deployment.server());
		application.moveTo(URI.create(shards.url()).getPort());
		IntStream.range(0, 100).forEach((i) -> application.locks().acquire(Deployment.patient(i)).close());
		assertThat(application.recovery()).isEqualTo("off: the address leads to several shards");
	}

	@Test
	void dataLossDuringTheCheckForShardsLeavesRecoveryOn() {
		RedisServer server = this.deployment.server();
		TcpProxy proxy = this.deployment.proxy(server);
		AtomicInteger requests = new AtomicInteger();
		proxy.rewrite((request) -> {
			// The first two create the keys, and the next ones look for them.
			if (request.contains("{b07}:probe:") && requests.incrementAndGet() == 3) {
				server.send("FLUSHALL");
			}
			return request;
		});
		Application application = this.deployment.application(proxy, List.of(), "redis.client=lettuce");
		application.locks().acquire(Deployment.patient(1)).close();
		assertThat(requests).hasValueGreaterThan(3);
		assertThat(application.recovery()).isEqualTo("on");
	}

	@Test
	void permissionsWithoutInfoAreSufficient() {
		RedisServer server = this.deployment.server(("--user app " + ACL).split(" "));
		List<Application> both = Stream.generate(() -> {
			TcpProxy proxy = this.deployment.proxy(server);
			return this.deployment.application(proxy, List.of(), LONG_GRACE,
					"redis.url=" + proxy.url("redis").replace("//", "//app:secret@"));
		}).limit(2).toList();
		LockLease lease = both.get(0).locks().acquire(Deployment.patient(1));
		Deployment.restart(server);
		both.get(1).locks().acquire(Deployment.patient(2)).close();
		assertThat(both.get(1).locks().tryAcquire(Deployment.once(1))).isEmpty();
		// Without INFO, a flush looks like a restart.
		server.send("FLUSHALL");
		both.get(1).locks().acquire(Deployment.patient(2)).close();
		assertThat(both.get(1).locks().tryAcquire(Deployment.once(1))).isEmpty();
		lease.close();
	}

	@Test
	void fullServerStillRecoversRenewsAndReleases() {
		RedisServer old = this.deployment.server();
		RedisServer full = this.deployment.server("--maxmemory", "1");
		Application application = this.deployment.application(old, LONG_GRACE);
		List<LockLease> leases = List.of(application.locks().acquire(Deployment.patient(1)),
				application.locks().acquire(Deployment.patient(2).shared()));
		application.moveTo(full.port());
		Deployment.await().until(() -> application.recoveries(RecoveryOutcome.COMPLETE) == 1);
		leases.forEach((lease) -> lease.extend(Duration.ofMinutes(1)));
		leases.forEach(LockLease::close);
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> application.locks().acquire(Deployment.once(3)))
			.withMessageContaining("memory is full");
		full.send("CONFIG", "SET", "maxmemory", "0");
		application.locks().acquire(Deployment.once(3)).close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "volatile-ttl", "allkeys-random" })
	void evictionCausesNoRecovery(String policy) {
		RedisServer server = this.deployment.server("--maxmemory", "4mb", "--maxmemory-policy", policy);
		List<Application> live = withADeadInstance(server);
		String value = "x".repeat(50_000);
		try (RespClient cache = server.client()) {
			for (int i = 0; i < 1_000; i++) {
				cache.send("SET", "cache:" + i, value, "EX", "3600");
				lockUnlessEvicted(live.get(i % 2), i);
			}
		}
		assertThat(String.valueOf(server.send("INFO", "stats"))).doesNotContain("evicted_keys:0");
	}

	private static void lockUnlessEvicted(Application application, int key) {
		try {
			application.locks().acquire(Deployment.patient(key)).close();
		}
		catch (LockLostException ex) {
			// An allkeys policy also evicts locks.
		}
	}

	@Test
	void stallOfFifteenSecondsCausesNoRecovery() {
		RedisServer server = this.deployment.server();
		List<Application> live = withADeadInstance(server);
		LockLease lease = live.get(0).locks().acquire(Deployment.patient(1).leaseTime(Duration.ofMinutes(2)));
		server.pause();
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> live.get(1).locks().acquire(Deployment.once(2).waitTime(Duration.ofSeconds(15))));
		server.resume();
		live.forEach((application) -> application.locks().acquire(Deployment.patient(3)).close());
		assertThat(live.get(1).locks().tryAcquire(Deployment.once(1))).isEmpty();
		lease.close();
	}

	@Test
	void flushFreesLocksAndCausesNoRecovery() {
		RedisServer server = this.deployment.server();
		List<Application> live = withADeadInstance(server);
		for (int test = 0; test < 10; test++) {
			live.get(test % 2).locks().acquire(Deployment.once(1).holdAtLeast(Duration.ofMinutes(5))).close();
			server.send("FLUSHALL");
		}
	}

	private List<Application> withADeadInstance(RedisServer server) {
		Application dead = this.deployment.application(server, LONG_GRACE);
		List<Application> live = List.of(this.deployment.application(server, LONG_GRACE),
				this.deployment.application(server, LONG_GRACE));
		dead.kill();
		return live;
	}

	@Test
	void onlyInstanceRestartsWithoutWaitingBeforeAndAfterItsGateHasExpired() {
		RedisServer server = this.deployment.server("--appendonly", "yes");
		this.deployment.application(server, LONG_GRACE).kill();
		Application second = this.deployment.application(server, LONG_GRACE);
		second.locks().acquire(Deployment.once(1)).close();
		second.kill();
		Deployment.await().until(() -> server.send("GET", "lock:{b00}:gate") == null);
		this.deployment.application(server, LONG_GRACE).locks().acquire(Deployment.once(1)).close();
	}

	@Test
	void closedAndStoppedInstancesAreNotWaitedFor() {
		RedisServer server = this.deployment.server();
		Application closed = this.deployment.application(server, LONG_GRACE);
		Application stopped = this.deployment.application(server, LONG_GRACE);
		Application live = this.deployment.application(server, LONG_GRACE);
		closed.context.close();
		stopped.context.stop();
		Deployment.awaitHeartbeats(server);
		assertThat((List<?>) server.send("ZRANGE", "lock:{b00}:roster", "0", "-1")).hasSize(1);
		Deployment.restart(server);
		live.locks().acquire(Deployment.patient(1)).close();
		stopped.context.start();
		LockLease lease = stopped.locks().acquire(Deployment.patient(1));
		Deployment.awaitHeartbeats(server);
		Deployment.restart(server);
		live.locks().acquire(Deployment.patient(2)).close();
		assertThat(live.locks().tryAcquire(Deployment.once(1))).isEmpty();
		lease.close();
	}

	@Test
	void shutdownThatOnlyTheReplicaKnowsIsNotWaitedFor() {
		RedisServer master = this.deployment.server();
		RedisServer replica = this.deployment.replica(this.deployment.proxy(master));
		Application closed = this.deployment.application(master, LONG_GRACE);
		Application live = this.deployment.application(master, LONG_GRACE);
		live.proxy.holdReplies();
		closed.context.close();
		Deployment.await().until(() -> replica.send("ZCARD", "lock:{b00}:roster").equals(1L));
		replica.send("REPLICAOF", "NO", "ONE");
		live.moveTo(replica.port());
		live.proxy.pass();
		live.locks().acquire(Deployment.patient(1)).close();
	}

	@Test
	void shutdownThatOnlyThePeersKnowIsNotWaitedFor() {
		RedisServer server = this.deployment.server();
		Application closed = this.deployment.application(server, LONG_GRACE);
		Application live = this.deployment.application(server, LONG_GRACE);
		server.send("SAVE");
		closed.context.close();
		Deployment.awaitHeartbeats(server);
		Deployment.restart(server);
		Deployment.await().until(() -> live.recoveries(RecoveryOutcome.COMPLETE) == 1);
	}

	@Test
	void shutdownDuringARecoveryIsNotWaitedFor() {
		RedisServer old = this.deployment.server();
		RedisServer next = this.deployment.server();
		Application live = this.deployment.application(old, LONG_GRACE);
		Application closed = this.deployment.application(old, LONG_GRACE);
		Deployment.awaitHeartbeats(old);
		closed.moveTo(next.port());
		Deployment.await().until(() -> closed.recovery().equals("in progress"));
		closed.context.close();
		live.moveTo(next.port());
		live.locks().acquire(Deployment.patient(1)).close();
	}

	@Test
	void firstReplicaCausesNoRecovery() {
		RedisServer server = this.deployment.server();
		Application live = this.deployment.application(server, LONG_GRACE);
		Deployment.awaitHeartbeats(server);
		Object gate = server.send("GET", "lock:{b00}:gate");
		this.deployment.replica(this.deployment.proxy(server));
		Deployment.awaitHeartbeats(server);
		assertThat(server.send("GET", "lock:{b00}:gate")).isEqualTo(gate);
		assertThat(live.recoveries(RecoveryOutcome.COMPLETE)).isZero();
	}

}
