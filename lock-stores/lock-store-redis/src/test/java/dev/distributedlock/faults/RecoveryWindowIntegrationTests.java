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
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.RecoveryOutcome;
import dev.distributedlock.testsupport.RedisServer;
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
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * A server that lacks locks and grants others before its recovery begins: its snapshot
 * contains the gate, or a starting instance has reached it first.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class RecoveryWindowIntegrationTests {

	private static final Duration MINIMUM_HOLD = Duration.ofMinutes(4);

	@RegisterExtension
	final Deployment deployment = new Deployment();

	@ParameterizedTest
	@CsvSource({ "true,+info,redisson", "true,-info,lettuce", "false,+info,lettuce", "false,-info,redisson" })
	void holdersOfLocksThatWereGrantedAgainFindOutAndOthersKeepTheirs(boolean snapshot, String info, String client) {
		RedisServer server = this.deployment.server(("--user default on nopass ~* &* +@all " + info).split(" "));
		Application holder = this.deployment.application(server, "redis.client=" + client);
		if (snapshot) {
			saveWithGate(server);
			Deployment.awaitHeartbeats(server);
		}
		LockLease kept = hold(holder, Deployment.patient("kept"));
		LockLease renewed = hold(holder, Deployment.patient("renewed"));
		List<LockLease> released = List.of(hold(holder, Deployment.patient("released")),
				hold(holder, Deployment.patient("read").shared()),
				hold(holder, Deployment.patient("permit").permits(2)), hold(holder, Deployment.patient("taken")));
		holder.proxy.refusing(true);
		Deployment.restart(server);
		Application newcomer = this.deployment.application(server);
		List<String> keys = List.of("renewed", "released", "read", "permit");
		keys.forEach((key) -> newcomer.locks().acquire(Deployment.once(key)).close());
		LockLease taken = hold(newcomer, Deployment.once("taken"));

		holder.proxy.refusing(false);
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.MISSED) == 1);

		for (String key : List.of("kept", "released", "renewed")) {
			assertThat(newcomer.locks().tryAcquire(Deployment.once(key))).as(key).isEmpty();
		}
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> renewed.extend(Duration.ofMinutes(6)));
		assertThat(released).noneMatch(LockLease::isValid);
		Stream.concat(Stream.of(renewed), released.stream())
			.forEach((lease) -> assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close));
		keys.forEach((key) -> newcomer.locks().acquire(Deployment.patient(key)).close());
		kept.close();
		taken.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void lossWithinAMinimumHoldTimeIsLoggedAndEndsOpenLeases(String client, CapturedOutput output) {
		RedisServer server = this.deployment.server();
		Application holder = this.deployment.application(server, "redis.client=" + client);
		Application rival = this.deployment.application(server, "redis.client=" + client);
		saveForWindow(server);
		hold(holder, Deployment.patient("finished").holdAtLeast(MINIMUM_HOLD)).close();
		LockLease running = hold(holder, Deployment.patient("running").holdAtLeast(MINIMUM_HOLD));
		LockLease extended = hold(holder, Deployment.patient("extended").holdAtLeast(MINIMUM_HOLD));
		LockLease plain = hold(holder, Deployment.patient("plain"));
		openWindow(server, holder, rival);
		List.of("finished", "running", "extended", "plain")
			.forEach((key) -> rival.locks().acquire(Deployment.patient(key)).close());
		closeWindow(holder, rival);

		Deployment.await().until(() -> output.getOut().contains("could not reclaim 4 locks"));
		assertThat(holder.recoveries(RecoveryOutcome.MISSED)).isOne();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(running::close);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> extended.extend(Duration.ofSeconds(30)));
		// This is also what the check before a commit sees.
		assertThat(plain.isValid()).isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(plain::close);
	}

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void minimumHoldTimeOfACallThatEndsInTheWindowIsReclaimed(String client) {
		RedisServer server = this.deployment.server();
		Application holder = this.deployment.application(server, "redis.client=" + client);
		saveForWindow(server);
		LockLease lease = hold(holder, Deployment.patient("kept").holdAtLeast(MINIMUM_HOLD));
		openWindow(server, holder);
		holder.locks().acquire(Deployment.patient("other")).close();
		lease.close();
		// Closing does not wait for the command that shortens the lease.
		IntStream.range(0, 20).forEach((i) -> holder.locks().acquire(Deployment.patient("other")).close());
		closeWindow(holder);

		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		assertThat(this.deployment.application(server).locks().tryAcquire(Deployment.once("kept"))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void unconfirmedReleaseAndAnotherCrashHideASecondHolder(String client) {
		RedisServer server = this.deployment.server();
		Application holder = this.deployment.application(server, "redis.client=" + client);
		Application rival = this.deployment.application(server, "redis.client=" + client);
		saveForWindow(server);
		LockLease unconfirmed = hold(holder, Deployment.patient(1));
		LockLease reclaimed = hold(holder, Deployment.patient(2));
		openWindow(server, holder, rival);
		List.of(1, 2).forEach((key) -> rival.locks().acquire(Deployment.patient(key)).close());
		server.kill();
		assertThatNoException().isThrownBy(unconfirmed::close);
		server.launch();
		closeWindow(holder, rival);

		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		assertThatNoException().isThrownBy(reclaimed::close);
	}

	@ParameterizedTest
	@CsvSource({ "redisson,true", "lettuce,true", "redisson,false", "lettuce,false" })
	void lateResponseToARenewalOrARepeatedAttemptDoesNotHideASecondHolder(String client, boolean renewal) {
		RedisServer old = this.deployment.server();
		RedisServer next = this.deployment.server();
		Application rival = this.deployment.application(next);
		Application holder = this.deployment.application(old, "redis.client=" + client, "command-timeout=40s");
		LockStore store = holder.store();
		LockKey key = LockKey.of("orders", 1);
		AcquireCommand command = new AcquireCommand(key, "first", "shop", Duration.ofMinutes(5), false);
		Supplier<CompletionStage<?>> prolong = () -> renewal
				? store.renew(key, "first", LockStore.ANY_GRANT, command.lease()) : store.acquire(command);
		store.acquire(command).toCompletableFuture().join();
		// Loads the script.
		prolong.get().toCompletableFuture().join();
		holder.proxy.holdReplies();
		CompletionStage<?> late = prolong.get();
		rival.locks().acquire(Deployment.patient(1)).close();
		// The holder's estimate of the server's time is early by the latency of a
		// heartbeat.
		next.send("SET", "latency", "1", "PX", "300");
		Deployment.await().until(() -> next.send("GET", "latency") == null);
		holder.proxy.pass();
		late.toCompletableFuture().join();
		rival.context.close();
		// With an expired gate, the server looks like an old copy that has granted
		// nothing.
		next.send("DEL", "lock:{b00}:gate");
		holder.moveTo(next.port());

		Deployment.await()
			.until(() -> holder.recoveries(RecoveryOutcome.MISSED) + holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		assertThat(store.release(key, "first").toCompletableFuture().join()).isFalse();
	}

	@Test
	void oneLockOfAStartingInstanceCastsNoDoubtOnOthers() {
		RedisServer server = this.deployment.server();
		Application holder = this.deployment.application(server);
		// Enough for each bucket to have some.
		List<LockLease> leases = IntStream.range(0, 640).mapToObj((i) -> hold(holder, Deployment.patient(i))).toList();
		holder.proxy.refusing(true);
		Deployment.restart(server);
		this.deployment.application(server).locks().acquire(Deployment.once("own")).close();
		holder.proxy.refusing(false);
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		leases.forEach(LockLease::close);
	}

	@Test
	void serverThatWasOpenedEarlierRecoversToo() {
		RedisServer next = this.deployment.server();
		this.deployment.application(next);
		Application moving = this.deployment.application(this.deployment.server());
		moving.moveTo(next.port());
		Deployment.await().until(() -> moving.recoveries(RecoveryOutcome.COMPLETE) == 1);
	}

	@Test
	void laterRenewalOnTheOldMasterDoesNotHideASecondHolder() {
		RedisServer next = this.deployment.server();
		Application holder = this.deployment.application(this.deployment.server());
		LockLease lease = hold(holder, Deployment.patient(1));
		this.deployment.application(next).locks().acquire(Deployment.once(1)).close();
		Deployment.awaitHeartbeats(next);
		lease.extend(Duration.ofMinutes(6));
		holder.moveTo(next.port());
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.MISSED) == 1);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void laterRenewalOnTheOldMasterHidesASecondHolderOnceTheNewGateHasExpired() {
		RedisServer next = this.deployment.server();
		Application holder = this.deployment.application(this.deployment.server());
		LockLease lease = hold(holder, Deployment.patient(1));
		Application rival = this.deployment.application(next);
		rival.locks().acquire(Deployment.patient(1)).close();
		rival.context.close();
		Deployment.await().until(() -> next.send("GET", "lock:{b00}:gate") == null);
		lease.extend(Duration.ofMinutes(6));
		holder.moveTo(next.port());
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		assertThatNoException().isThrownBy(lease::close);
	}

	@Test
	void lockThatHasExpiredInAnOldSnapshotIsNotLost() {
		RedisServer server = this.deployment.server();
		Application holder = this.deployment.application(server);
		LockLease lease = holder.locks().acquire(Deployment.patient("old").leaseTime(Duration.ofSeconds(5)));
		IntStream.range(0, 640).forEach((i) -> holder.locks().acquire(Deployment.patient(i)).close());
		server.send("SAVE");
		server.send("SET", "older than the lease", "1", "PX", "5100");
		Deployment.await().until(() -> server.send("GET", "older than the lease") == null);
		lease.extend(Duration.ofMinutes(5));
		Deployment.restart(server);
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		lease.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void holderOfALockThatTheNewMasterHadGrantedEarlierFindsOut(boolean snapshot) {
		RedisServer old = this.deployment.server();
		RedisServer next = this.deployment.server();
		Application holder = this.deployment.application(old);
		if (snapshot) {
			promoteAfterResync(holder, old, next);
			holder.proxy.refusing(false);
		}
		LockLease first = hold(this.deployment.application(next), Deployment.patient(1));
		LockLease second = hold(holder, Deployment.patient(1));
		first.close();
		Deployment.awaitHeartbeats(old);
		holder.moveTo(next.port());
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.MISSED) == 1);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(second::close);
	}

	@Test
	void promotedReplicaRecoversAlthoughItHasTheLastHeartbeat() {
		RedisServer old = this.deployment.server();
		RedisServer next = this.deployment.server();
		// Fixes the replication id.
		this.deployment.replica(this.deployment.proxy(old));
		Application holder = this.deployment.application(old);
		Deployment.awaitHeartbeats(old);
		promoteAfterResync(holder, old, next);
		holder.moveTo(next.port());
		holder.proxy.refusing(false);
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
	}

	@Test
	void restartThatHasTheLastHeartbeatWaitsForNobodyAndLosesNoLock() {
		RedisServer server = this.deployment.server();
		Application dead = this.deployment.application(server, "redis.recovery.grace-period=5m");
		Application holder = this.deployment.application(server, "redis.recovery.grace-period=5m");
		LockLease lease = hold(holder, Deployment.patient(1));
		dead.kill();
		holder.proxy.refusing(true);
		holder.proxy.reset();
		// As if it had been granted after the save.
		List<?> names = (List<?>) server.send("KEYS", "*:lock:orders:*");
		server.send("DEL", names.get(0).toString());
		saveWithGate(server);
		Deployment.restart(server);
		holder.proxy.refusing(false);
		Deployment.await().until(() -> server.send("KEYS", "*:lock:orders:*").equals(names));
		holder.locks().acquire(Deployment.patient(2)).close();
		lease.close();
	}

	@Test
	void tokensThatAreAheadOfTheNewMastersClockCostNoLock() {
		RedisServer server = this.deployment.server();
		long ahead = (System.currentTimeMillis() + 600_000) * 1_000;
		IntStream.range(0, 64)
			.forEach((i) -> server.send("SET", String.format(Locale.ROOT, "lock:{b%02d}:token", i),
					Long.toString(ahead)));
		Application holder = this.deployment.application(server);
		List<LockLease> leases = IntStream.range(0, 640).mapToObj((i) -> hold(holder, Deployment.patient(i))).toList();
		Deployment.restart(server);
		Deployment.await().until(() -> holder.recoveries(RecoveryOutcome.COMPLETE) == 1);
		leases.forEach(LockLease::close);
		assertThat(hold(holder, Deployment.patient(0)).token()).isGreaterThan(leases.get(0).token());
	}

	/**
	 * Disconnects the only instance, because its next heartbeat would replace the
	 * replica's gate.
	 */
	private static void promoteAfterResync(Application instance, RedisServer old, RedisServer next) {
		instance.proxy.refusing(true);
		instance.proxy.reset();
		saveWithGate(old);
		next.send("REPLICAOF", old.host(), Integer.toString(old.port()));
		Deployment.await().until(() -> next.send("GET", "lock:{b00}:gate") != null);
		next.send("REPLICAOF", "NO", "ONE");
	}

	/** Saves a snapshot that has the gate and lacks the latest heartbeats. */
	private static void saveForWindow(RedisServer server) {
		server.send("SET", "lock:{b00}:broken", "not a roster");
		saveWithGate(server);
		Deployment.awaitHeartbeats(server);
	}

	/** Restarts the server, and fails all heartbeats so that no recovery begins. */
	private static void openWindow(RedisServer server, Application... instances) {
		for (Application instance : instances) {
			instance.proxy.rewrite((request) -> request.replace("}:roster", "}:broken"));
		}
		Deployment.restart(server);
	}

	private static void closeWindow(Application... instances) {
		for (Application instance : instances) {
			instance.proxy.rewrite(UnaryOperator.identity());
		}
	}

	/** The gate must outlive the start of an application on a busy machine. */
	private static void saveWithGate(RedisServer server) {
		Deployment.await().until(() -> {
			server.send("PERSIST", "lock:{b00}:gate");
			server.send("SAVE");
			return server.send("PTTL", "lock:{b00}:gate").equals(-1L);
		});
	}

	private static LockLease hold(Application application, LockRequest request) {
		return application.locks().acquire(request.leaseTime(Duration.ofMinutes(5))).detach();
	}

}
