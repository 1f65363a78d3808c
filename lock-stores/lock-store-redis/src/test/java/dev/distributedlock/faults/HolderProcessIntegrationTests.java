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

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.tck.Pauses;
import dev.distributedlock.testsupport.ContendedFaults;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A holder in another process is killed or paused while it writes to a database.
 */
@Tag("proof")
class HolderProcessIntegrationTests {

	/** A live holder renews it in time on a slow machine, too. */
	private static final Duration LEASE = Duration.ofSeconds(6);

	private static final Pauses PAUSES = new Pauses();

	private static final LockRequest REQUEST = LockRequest.of("shared")
		.leaseTime(LEASE)
		.waitTime(Duration.ofSeconds(30));

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	private final RedisServer redis = RedisServer.shared();

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		try (RedisServer server = RedisServer.start();
				Node here = new Node(server.url(), "lock", "here", Duration.ofSeconds(2))) {
			ContendedFaults.check(here.store(), server::stall, directory, Contender.class, server.url());
		}
	}

	@Test
	void killedHolderIsReplacedWithinItsLeaseAndASecond() throws Exception {
		try (Database database = new Database();
				Node here = new Node(this.redis.url(), this.keys.prefix(), "here", Duration.ofSeconds(1));
				HolderProcess holder = new HolderProcess(this.redis.url(), this.keys.prefix(), LEASE, database.url())) {
			assertThat(holder.next()).startsWith("granted ");
			assertThat(here.locks().tryAcquire(REQUEST.waitTime(LEASE.plusSeconds(2))))
				.as("a live holder keeps the lock beyond its lease")
				.isEmpty();
			holder.signal("-KILL");
			long killedAt = System.nanoTime();
			LockLease lease = here.locks().acquire(REQUEST);
			assertThat(PAUSES.timeWithout(killedAt, System.nanoTime())).isLessThan(LEASE.plusSeconds(1));
			lease.close();
		}
	}

	@Test
	void killedHolderKeepsItsLockForItsLeastTime() throws Exception {
		Duration least = LEASE.plusSeconds(4);
		try (Database database = new Database();
				Node here = new Node(this.redis.url(), this.keys.prefix(), "here", Duration.ofSeconds(1));
				HolderProcess holder = new HolderProcess(this.redis.url(), this.keys.prefix(), LEASE, database.url(),
						least)) {
			long askedAt = System.nanoTime();
			assertThat(holder.next()).startsWith("granted ");
			long grantedAt = System.nanoTime();
			holder.signal("-KILL");
			LockLease lease = here.locks().acquire(REQUEST);
			assertThat(Duration.ofNanos(System.nanoTime() - askedAt)).isGreaterThan(least);
			assertThat(PAUSES.timeWithout(grantedAt, System.nanoTime())).isLessThan(least.plusSeconds(1));
			lease.close();
		}
	}

	@Test
	void closedInstanceLeavesItsLockForItsMinimumHoldTime() throws Exception {
		Duration least = LEASE.plusSeconds(2);
		try (Node there = new Node(this.redis.url(), this.keys.prefix(), "there", Duration.ofSeconds(1))) {
			long askedAt = System.nanoTime();
			try (Node here = new Node(this.redis.url(), this.keys.prefix(), "here", Duration.ofSeconds(1))) {
				askedAt = System.nanoTime();
				here.locks().acquire(REQUEST.holdAtLeast(least)).close();
				assertThat(Duration.ofNanos(System.nanoTime() - askedAt)).as("the caller does not wait")
					.isLessThan(least);
			}
			there.locks().acquire(REQUEST).close();
			assertThat(Duration.ofNanos(System.nanoTime() - askedAt)).isGreaterThanOrEqualTo(least);
			assertThat(PAUSES.timeWithout(askedAt, System.nanoTime())).isLessThan(least.plusSeconds(2));
		}
	}

	@Test
	void earlyEndKeepsTheLockUntilItsMinimumHoldTimeIsOver() throws Exception {
		Duration least = Duration.ofSeconds(1);
		try (Node here = new Node(this.redis.url(), this.keys.prefix(), "here", Duration.ofSeconds(1));
				Node there = new Node(this.redis.url(), this.keys.prefix(), "there", Duration.ofSeconds(1))) {
			LockRequest request = REQUEST.leaseTime(Duration.ofSeconds(30));
			long askedAt = System.nanoTime();
			here.locks().acquire(request.holdAtLeast(least)).close();
			there.locks().acquire(request).close();
			assertThat(Duration.ofNanos(System.nanoTime() - askedAt)).isGreaterThanOrEqualTo(least);
			assertThat(PAUSES.timeWithout(askedAt, System.nanoTime())).isLessThan(least.plusSeconds(2));
		}
	}

	@Test
	void killedWaiterIsSkipped() throws Exception {
		try (Database database = new Database();
				Node here = new Node(this.redis.url(), this.keys.prefix(), "here", Duration.ofSeconds(1));
				Node there = new Node(this.redis.url(), this.keys.prefix(), "there", Duration.ofSeconds(1));
				LockLease lease = here.locks().acquire(REQUEST.leaseTime(Duration.ofMinutes(1)));
				HolderProcess waiter = new HolderProcess(this.redis.url(), this.keys.prefix(), LEASE, database.url())) {
			awaitQueue(1);
			CompletableFuture<LockLease> behind = there.locks().acquireAsync(REQUEST).toCompletableFuture();
			awaitQueue(2);
			// The holder subscribes, too, when it has held the lock for a second.
			awaitSubscriptions(3);
			awaitAttemptsWithASubscription(2);
			waiter.signal("-KILL");
			awaitSubscriptions(2);
			lease.close();
			assertThat(here.locks().findHolder(REQUEST.key())).map(LockHolder::instance)
				.as("the next in the queue")
				.hasValue("there");
			behind.join().close();
		}
	}

	private void awaitSubscriptions(int instances) {
		Awaitility.await("instances that receive messages")
			.atMost(Duration.ofSeconds(30))
			.until(() -> ((List<?>) this.redis.send("PUBSUB", "CHANNELS", this.keys.prefix() + "*"))
				.size() == instances);
	}

	/** Until such an attempt, Redis takes a waiter for one that cannot subscribe. */
	private void awaitAttemptsWithASubscription(int instances) {
		Awaitility.await("instances that have made an attempt with a subscription")
			.atMost(Duration.ofSeconds(30))
			.until(() -> this.keys.on(this.redis)
				.stream()
				.filter((key) -> key.contains(":asked:"))
				.flatMap((key) -> ((List<?>) this.redis.send("HKEYS", key)).stream())
				.filter((note) -> note.toString().startsWith("+"))
				.count() == instances);
	}

	private void awaitQueue(int waiting) {
		Awaitility.await("instances in the queue")
			.atMost(Duration.ofSeconds(30))
			.until(() -> this.keys.on(this.redis)
				.stream()
				.anyMatch((key) -> key.contains(":queue:") && this.redis.send("ZCARD", key) instanceof Long size
						&& size == waiting));
	}

	@Test
	void stoppedHolderIsToldThatItLostAndItsFencedWriteIsRefused() throws Exception {
		try (Database database = new Database();
				Node here = new Node(this.redis.url(), this.keys.prefix(), "here", Duration.ofSeconds(1));
				HolderProcess holder = new HolderProcess(this.redis.url(), this.keys.prefix(), LEASE, database.url())) {
			String granted = holder.next();
			holder.signal("-STOP");
			long stoppedAt = System.nanoTime();
			try (LockLease lease = here.locks().acquire(REQUEST)) {
				assertThat(lease.token()).isGreaterThan(Long.parseLong(granted.substring("granted ".length())));
				assertThat(HolderProcess.fencedWrite(database.connection, lease.token())).isOne();
				while (System.nanoTime() - stoppedAt < LEASE.plusSeconds(2).toNanos()) {
					Thread.onSpinWait();
				}
				holder.signal("-CONT");
				assertThat(List.of(holder.next(), holder.next(), holder.next(), holder.next(), holder.next()))
					.containsExactlyInAnyOrder("valid false", "rows 0", "told EXPIRED", "close says lost", "end");
				assertThat(lease.isValid()).isTrue();
			}
		}
	}

	/** The guarded resource, served from this process. */
	private static final class Database implements AutoCloseable {

		private final Server server;

		private final String name = "register-" + UUID.randomUUID();

		private final Connection connection;

		Database() throws Exception {
			this.server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
			this.connection = DriverManager.getConnection(url(), "sa", "");
			try (Statement statement = this.connection.createStatement()) {
				statement.execute("create table register (writes bigint, fence bigint)");
				statement.execute("insert into register values (0, 0)");
			}
		}

		String url() {
			return "jdbc:h2:tcp://127.0.0.1:" + this.server.getPort() + "/mem:" + this.name;
		}

		@Override
		public void close() throws Exception {
			this.connection.close();
			this.server.stop();
		}

	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			ContendedFaults.contend(new Node(arguments[0], "lock", "other", Duration.ofSeconds(2)).store());
		}

	}

}
