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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.redis.RecoveryOutcome;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Holders keep their locks, and nobody else gets them, when Redis loses its latest
 * writes. {@link FailoverIntegrationTests} covers Sentinel and the failover of a cluster.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class RecoveryIntegrationTests {

	private static final String LONG_GRACE = "redis.recovery.grace-period=60s";

	@RegisterExtension
	final Deployment deployment = new Deployment();

	@ParameterizedTest
	@CsvSource({ "EMPTY,redisson", "EMPTY,lettuce", "SNAPSHOT,redisson", "APPEND_ONLY,lettuce", "REPLICA,redisson",
			"REPLICA,lettuce" })
	void holdersOfEveryKindKeepTheirLocks(Loss loss, String client, CapturedOutput output) {
		Stage stage = new Stage(loss);
		Application holder = stage.application("redis.client=" + client, LONG_GRACE);
		Application rival = stage.application(LONG_GRACE);
		LockLease released = holder.locks().acquire(Deployment.patient("released"));
		stage.stopSaving();
		released.close();
		List<LockLease> leases = new ArrayList<>(List.of(holder.locks().acquire(Deployment.patient("exclusive")),
				holder.locks().acquire(Deployment.patient("fair").fair(true)),
				holder.locks().acquire(Deployment.patient("read").shared()),
				rival.locks().acquire(Deployment.patient("read").shared()).detach(),
				holder.locks().acquire(Deployment.patient("permit").permits(2)).detach(),
				rival.locks().acquire(Deployment.patient("permit").permits(2)).detach(), handedOver(rival, holder)));
		LockLeases several = holder.locks().acquireAll(List.of(Deployment.patient("from"), Deployment.patient("to")));
		holder.locks().acquire(Deployment.patient("claim").holdAtLeast(Duration.ofMinutes(5))).close();
		LeaderElection leader = this.deployment.own(new LeaderElection(holder.locks(), "leader"));
		leader.start();
		Deployment.await().until(leader::isLeader);
		long term = leader.term().orElseThrow();

		stage.fail();

		long next = tokenOf(rival, Deployment.patient("released"));
		for (String key : List.of("exclusive", "fair", "from", "to", "claim", "handed")) {
			assertThat(rival.locks().tryAcquire(Deployment.once(key))).as(key).isEmpty();
		}
		Application newcomer = stage.application();
		assertThat(newcomer.locks().tryAcquire(Deployment.once("read"))).isEmpty();
		assertThat(newcomer.locks().tryAcquire(Deployment.once("permit").permits(2))).isEmpty();
		assertThat(newcomer.store().holder(LockKey.of("orders", "read")).toCompletableFuture().join())
			.hasValueSatisfying((readers) -> assertThat(readers.others()).isOne());
		assertThat(newcomer.store().list(null, 100).toCompletableFuture().join())
			.anySatisfy((lock) -> assertThat(lock.holders()).anyMatch((it) -> it.token() == term));
		// Each of these names the grant by its token.
		leases.forEach((lease) -> lease.extend(Duration.ofMinutes(1)));
		leases.forEach(LockLease::close);
		several.close();
		assertThat(leader.term()).hasValue(term);
		assertThat(next).isGreaterThan(released.token());
		assertThat(tokenOf(rival, Deployment.once("exclusive"))).isGreaterThan(leases.get(0).token());
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		Deployment.await()
			.untilAsserted(() -> assertThat(output).contains("It grants no locks until 2 instances")
				.contains("this instance reclaimed 9 locks, and all instances returned"));
	}

	/** Returns a lock that was granted to a waiter in a message. */
	private static LockLease handedOver(Application from, Application to) {
		LockLease first = from.locks().acquire(Deployment.patient("handed"));
		CompletionStage<LockLease> second = to.locks().acquireAsync(Deployment.patient("handed"));
		Deployment.await()
			.until(() -> !from.store().list(first.key(), 1).toCompletableFuture().join().get(0).waiters().isEmpty());
		first.close();
		return second.toCompletableFuture().join();
	}

	private static long tokenOf(Application application, LockRequest request) {
		try (LockLease lease = application.locks().acquire(request)) {
			return lease.token();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "EMPTY", "SNAPSHOT", "REPLICA" })
	void withoutRecoveryThereIsASecondHolder(Loss loss) {
		Stage stage = new Stage(loss);
		Application holder = stage.application("redis.recovery.enabled=false");
		Application rival = stage.application("redis.recovery.enabled=false");
		stage.stopSaving();
		LockLease lease = holder.locks()
			.acquire(Deployment.patient(1).renew(false).leaseTime(Duration.ofMinutes(5)))
			.detach();
		stage.fail();
		rival.locks().acquire(Deployment.patient(1)).close();
		assertThat(lease.isValid()).isTrue();
		Deployment.await().until(() -> holder.recovery().equals("off: disabled"));
	}

	@ParameterizedTest
	@EnumSource(names = { "EMPTY", "APPEND_ONLY" })
	void thirtyTwoInstancesKeepTenThousandLocks(Loss loss) {
		Stage stage = new Stage(loss);
		List<Application> all = Stream.generate(() -> stage.application(LONG_GRACE, "command-timeout=10s"))
			.limit(32)
			.toList();
		// The first instance has half of the locks.
		List<LockLease> leases = joined(IntStream.range(0, 10_000)
			.mapToObj((i) -> all.get((i < 5_000) ? 0 : i % 32)
				.locks()
				.acquireAsync(Deployment.patient(i).leaseTime(Duration.ofMinutes(5)))));
		stage.fail();
		long start = System.nanoTime();
		all.get(1).locks().acquire(Deployment.patient("free")).close();
		System.out.println("Service returned after " + (System.nanoTime() - start) / 1_000_000 + " ms");
		Application rival = stage.application("command-timeout=10s");
		for (int i = 0; i < 10_000; i++) {
			assertThat(rival.locks().tryAcquire(Deployment.once(i))).isEmpty();
		}
		joined(leases.stream().map(LockLease::closeAsync));
		Deployment.await().until(() -> all.stream().allMatch((it) -> it.recoveries(RecoveryOutcome.COMPLETE) == 1));
	}

	private static <T> List<T> joined(Stream<CompletionStage<T>> stages) {
		return stages.toList().stream().map((stage) -> stage.toCompletableFuture().join()).toList();
	}

	@Test
	void deadInstanceCostsTheGracePeriodButNoRunAndNoLockAppearsBusy(CapturedOutput output) {
		RedisServer server = this.deployment.server();
		Application dead = this.deployment.application(server);
		Application live = this.deployment.application(this.deployment.proxy(server), List.of(Job.class));
		LockLease held = live.locks().acquire(Deployment.patient("held").leaseTime(Duration.ofSeconds(6)));
		dead.kill();
		Deployment.restart(server);
		Deployment.await().until(() -> live.recovery().equals("in progress"));
		// The job may wait for two seconds if the store is unavailable.
		live.context.getBean(ScheduledTaskHolder.class)
			.getScheduledTasks()
			.forEach((task) -> new Thread(task.getTask().getRunnable()).start());
		List<CompletionStage<LockLease>> impatient = Stream.of(0, 0, 100, 500, 1000, 2500)
			.map((millis) -> live.locks().acquireAsync(Deployment.once("free").waitTime(Duration.ofMillis(millis))))
			.toList();
		for (CompletionStage<LockLease> call : impatient) {
			assertThatExceptionOfType(CompletionException.class).isThrownBy(call.toCompletableFuture()::join)
				.havingCause()
				.isInstanceOf(LockStoreException.class)
				.withMessageContaining("until all instances have reclaimed theirs");
		}
		live.locks().acquire(Deployment.patient("free")).close();
		held.close();
		Deployment.await().until(() -> live.context.getBean(Job.class).runs() == 1);
		Deployment.await().until(() -> live.recoveries(RecoveryOutcome.TIMEOUT) == 1);
		assertThat(live.recovery()).isEqualTo("on");
		Deployment.await()
			.untilAsserted(() -> assertThat(output).contains("reclaimed 1 locks, and [shop-1] did not return"));
	}

	@Test
	void instanceThatArrivesTooLateReclaimsNothingAndReportsIt(CapturedOutput output) {
		RedisServer old = this.deployment.server();
		RedisServer next = this.deployment.server();
		Application late = this.deployment.application(old, "redis.recovery.grace-period=2s");
		Application other = this.deployment.application(old, "redis.recovery.grace-period=2s");
		LockLease lease = late.locks().acquire(Deployment.patient(1));
		other.moveTo(next.port());
		Deployment.await().until(() -> other.recoveries(RecoveryOutcome.TIMEOUT) == 1);
		LockLease second = other.locks().acquire(Deployment.patient(1));
		late.moveTo(next.port());
		Deployment.await().until(() -> late.recoveries(RecoveryOutcome.MISSED) == 1);
		Deployment.await().untilAsserted(() -> assertThat(output).contains("could not reclaim 1 locks"));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		second.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void connectionsThatLeadToBothMastersAreReplaced(String client) {
		RedisServer old = this.deployment.server();
		RedisServer next = this.deployment.server();
		Application holder = this.deployment.application(old, "redis.client=" + client);
		LockLease lease = holder.locks().acquire(Deployment.patient(1).leaseTime(Duration.ofMinutes(5)));
		// New connections, such as the first one for renewals, lead to the new master.
		holder.proxy.leadTo(next.port());
		Deployment.await().until(() -> {
			lease.extend(Duration.ofMinutes(6));
			old.send("CLIENT", "KILL", "ID", oneClientOf(old));
			return true;
		});
		Deployment.await().until(() -> {
			joined(IntStream.range(2, 50)
				.mapToObj(
						(i) -> holder.locks().acquireAsync(Deployment.patient(i)).thenCompose(LockLease::closeAsync)));
			return String.valueOf(old.send("CLIENT", "LIST")).lines().noneMatch((line) -> line.contains("cmd=eval"));
		});
		Deployment.await().until(() -> holder.recovery().equals("on"));
		assertThat(this.deployment.application(next).locks().tryAcquire(Deployment.once(1))).isEmpty();
		lease.close();
	}

	private static String oneClientOf(RedisServer server) {
		return String.valueOf(server.send("CLIENT", "LIST")).replaceFirst("(?s)id=(\\d+).*", "$1");
	}

	/** How a server loses writes. */
	enum Loss {

		EMPTY, SNAPSHOT, APPEND_ONLY, REPLICA

	}

	private final class Stage {

		private final List<Application> applications = new ArrayList<>();

		private final Loss loss;

		private final RedisServer first;

		private final TcpProxy link;

		private final RedisServer next;

		private RedisServer current;

		Stage(Loss loss) {
			Deployment all = RecoveryIntegrationTests.this.deployment;
			this.loss = loss;
			this.first = all.server("--appendonly", (loss == Loss.APPEND_ONLY) ? "yes" : "no");
			this.link = all.proxy(this.first);
			this.next = (loss == Loss.REPLICA) ? all.replica(this.link) : this.first;
			this.current = this.first;
		}

		Application application(String... properties) {
			Application application = RecoveryIntegrationTests.this.deployment.application(this.current, properties);
			this.applications.add(application);
			return application;
		}

		/** Later writes are lost. */
		void stopSaving() {
			if (this.loss == Loss.REPLICA) {
				this.first.send("SET", "replicated", "1");
				Deployment.await().until(() -> this.next.send("GET", "replicated") != null);
				this.link.holdReplies();
			}
			else if (this.loss == Loss.SNAPSHOT) {
				this.first.send("SAVE");
				this.first.send("SET", "older than the gate", "1", "PX", "5100");
			}
		}

		void fail() {
			if (this.loss == Loss.EMPTY && this.applications.size() > 1) {
				// An empty server waits only for the instances that know of each other.
				Deployment.awaitHeartbeats(this.first);
			}
			Deployment.await().until(() -> this.first.send("GET", "older than the gate") == null);
			if (this.loss == Loss.REPLICA) {
				this.next.send("REPLICAOF", "NO", "ONE");
				this.applications.forEach((application) -> application.moveTo(this.next.port()));
				this.current = this.next;
			}
			else {
				Deployment.restart(this.first);
			}
		}

	}

	@EnableScheduling
	static class Job {

		private final AtomicInteger runs = new AtomicInteger();

		@Scheduled(initialDelay = 3_600_000, fixedRate = 20_000)
		@ScheduledLock
		public void run() {
			this.runs.incrementAndGet();
		}

		public int runs() {
			return this.runs.get();
		}

	}

}
