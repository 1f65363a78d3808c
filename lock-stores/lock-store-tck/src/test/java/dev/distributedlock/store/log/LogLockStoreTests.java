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
package dev.distributedlock.store.log;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.log.LogCommand.Hello;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.tck.InMemoryReplicatedLog;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * What the store does beyond the contract, on a log in memory whose leader's clock stands
 * still unless a test moves it.
 */
class LogLockStoreTests {

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final LockKey KEY = LockKey.of("orders", 7);

	private final AtomicLong millis = new AtomicLong(1_700_000_000_000L);

	private final InstantSource clock = () -> Instant.ofEpochMilli(this.millis.get());

	private final InMemoryReplicatedLog log = new InMemoryReplicatedLog(2, this.clock);

	private final List<LogLockStore> opened = new ArrayList<>();

	private final LogLockStore one = open();

	private final LogLockStore two = open();

	private LogLockStore open() {
		LogLockStore store = new LogLockStore("log", this.log.instance(), Duration.ofSeconds(10));
		this.opened.add(store);
		return store;
	}

	@AfterEach
	void close() {
		this.opened.forEach(LogLockStore::close);
		this.log.close();
	}

	@Test
	void holderHearsAtOnceThatItsLeaseHasEnded() {
		Heard heard = new Heard(this.one);
		Heard other = new Heard(this.two);
		acquired(this.one, "a", 3);
		this.millis.addAndGet(3_000);
		await(this.two.acquire(command("b", 3)));
		Awaitility.await().atMost(PATIENCE).until(() -> heard.lost.contains("a"));
		await(this.two.probe());
		assertThat(other.lost).as("it concerns one instance").isEmpty();
	}

	@Test
	void anyRecordOfThePartitionEndsALease() {
		Heard heard = new Heard(this.one);
		acquired(this.one, "a", 3);
		this.millis.addAndGet(3_000);
		await(this.two.probe());
		Awaitility.await().atMost(PATIENCE).until(() -> heard.lost.contains("a"));
	}

	@Test
	void leaseOfAnInstanceThatIsGoneEndsAlthoughNobodyWrites() {
		acquired(this.one, "a", 3);
		this.one.close();
		this.millis.addAndGet(3_000);
		int before = this.log.size();
		Awaitility.await().atMost(PATIENCE).until(() -> this.log.size() > before);
		this.log.changeLeader();
		assertThat(await(this.two.acquire(command("b", 3)))).isInstanceOf(Acquired.class);
	}

	@Test
	void leaseIsNotEndedByALeaderWhoseClockIsAhead() {
		acquired(this.one, "a", 3);
		this.millis.addAndGet(60_000);
		this.log.changeLeader();
		assertThat(await(this.two.acquire(command("b", 3)))).isInstanceOf(Denied.class);
		this.millis.addAndGet(3_000);
		assertThat(await(this.two.acquire(command("b", 3)))).isInstanceOf(Acquired.class);
	}

	@Test
	void revokedHolderHearsOfItAndTheNextIsGranted() {
		Heard heard = new Heard(this.one);
		Heard other = new Heard(this.two);
		long token = acquired(this.one, "a", 30).token();
		await(this.two.acquire(command("b", 30)));
		assertThat(await(this.two.revoke(KEY, token + 1))).as("another grant").isFalse();
		assertThat(await(this.two.revoke(KEY, token))).isTrue();
		Awaitility.await().atMost(PATIENCE).until(() -> heard.lost.contains("a") && other.granted.contains("b"));
		assertThat(await(this.one.renew(KEY, "a", token, Duration.ofSeconds(30)))).isFalse();
	}

	@Test
	void waitersOfAnInstanceThatClosesLeaveTheQueue() {
		Heard heard = new Heard(this.one);
		LogLockStore three = open();
		acquired(this.two, "a", 30);
		await(three.acquire(command("c", 30)));
		await(this.one.acquire(command("b", 30)));
		three.close();
		await(this.two.release(KEY, "a"));
		Awaitility.await().atMost(PATIENCE).until(() -> heard.granted.contains("b"));
	}

	@Test
	void waiterOfAnInstanceThatClosesAfterItsFirstAnswerLeavesTheQueue() {
		Heard heard = new Heard(this.one);
		LogLockStore three = open();
		acquired(this.two, "a", 30);
		// On the thread that delivers the answer, so that nothing happens in between.
		await(three.acquire(command("c", 30)).thenRun(three::close));
		await(this.one.acquire(command("b", 30)));
		await(this.two.release(KEY, "a"));
		Awaitility.await().atMost(PATIENCE).until(() -> heard.granted.contains("b"));
	}

	@Test
	void repeatedAttemptsOfWaitersShareARecord() {
		acquired(this.two, "a", 30);
		List<AcquireCommand> waiters = new ArrayList<>();
		for (int i = 0; i < 50; i++) {
			waiters.add(command("w-" + i, 30));
			await(this.one.acquire(waiters.get(i)));
		}
		await(this.two.probe());
		int before = this.log.size();
		List<CompletionStage<AcquireResult>> answers = waiters.stream().map(this.one::acquire).toList();
		answers.forEach((answer) -> assertThat(await(answer)).isInstanceOf(Denied.class));
		assertThat(this.log.size() - before).isLessThan(10);
		AcquireCommand leaves = waiters.get(0);
		CompletionStage<AcquireResult> collected = this.one.acquire(leaves);
		await(this.one.release(KEY, leaves.owner()));
		assertThat(collected.toCompletableFuture()).as("sent before the release").isDone();
	}

	@Test
	void renewalsOfAPartitionShareARecord() {
		List<RenewCommand> renewals = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			AcquireCommand command = new AcquireCommand(LockKey.of("many", i), "m-" + i, "i", Duration.ofSeconds(30),
					false);
			await(this.one.acquire(command));
			renewals.add(new RenewCommand(command.key(), command.owner(), LockStore.ANY_GRANT, command.lease()));
		}
		await(this.two.probe());
		int before = this.log.size();
		this.one.renewAll(renewals).forEach((answer) -> assertThat(await(answer)).isTrue());
		assertThat(this.log.size() - before).isEqualTo(2);
	}

	@Test
	void instanceThatComesLaterStartsFromASnapshot() {
		acquired(this.one, "a", 30);
		this.millis.addAndGet(SnapshotMarks.MILLIS);
		await(this.one.renew(KEY, "a", LockStore.ANY_GRANT, Duration.ofSeconds(30)));
		acquired(this.one, "a", 30);
		Awaitility.await()
			.atMost(PATIENCE)
			.until(() -> this.log.snapshotPosition(0) + this.log.snapshotPosition(1) > 0);
		assertThat(await(open().acquire(command("late", 30)))).isInstanceOf(Denied.class);
	}

	@Test
	void holderHearsThatTheLogIsAnotherOne() {
		Heard heard = new Heard(this.one);
		long token = acquired(this.one, "a", 30).token();
		int resumed = heard.resumed.size();
		this.log.recreate();
		this.millis.incrementAndGet();
		Awaitility.await().atMost(PATIENCE).until(() -> heard.lost.contains("a") && heard.resumed.size() > resumed);
		assertThat(acquired(this.two, "b", 30).token()).as("tokens go on rising").isGreaterThan(token);
	}

	@Test
	void holderHearsThatTheLogIsAnotherOneAlthoughARecordIsLost() {
		Heard heard = new Heard(this.one);
		acquired(this.one, "a", 30);
		int resumed = heard.resumed.size();
		this.log.setSilent(true);
		this.log.recreate();
		Awaitility.await().atMost(PATIENCE).until(() -> heard.resumed.size() == resumed + 2);
		assertThat(this.log.size()).as("the record that was sent before").isZero();
		this.log.setSilent(false);
		Awaitility.await().atMost(PATIENCE).until(() -> heard.lost.contains("a"));
	}

	@Test
	void missedRecordsLoseNoLockThatIsHeldStill() {
		Heard heard = new Heard(this.one);
		acquired(this.one, "a", 30);
		this.log.restoreAll();
		await(this.one.probe());
		assertThat(await(this.one.renew(KEY, "a", LockStore.ANY_GRANT, Duration.ofSeconds(30)))).isTrue();
		assertThat(await(this.two.acquire(command("b", 30)))).isInstanceOf(Denied.class);
		assertThat(heard.resumed).hasSizeGreaterThan(1);
	}

	@Test
	void heldLockDoesNotDependOnAnotherPartitionAfterMissedRecords() {
		AtomicInteger unavailable = new AtomicInteger(-1);
		LogLockStore store = new LogLockStore("log", logWithout(unavailable), Duration.ofSeconds(10));
		this.opened.add(store);
		acquired(store, "a", 30);
		CRC32 hash = new CRC32();
		hash.update(KEY.value().getBytes(StandardCharsets.UTF_8));
		unavailable.set(1 - (int) (hash.getValue() % 2));
		this.log.restoreAll();
		assertThat(await(store.renew(KEY, "a", LockStore.ANY_GRANT, Duration.ofSeconds(30)))).isTrue();
		assertThat(await(store.release(KEY, "a"))).isTrue();
	}

	/** A lock that two releases look for in different partitions has two holders. */
	@Test
	void partitionsOfKeysNeverChange() {
		List<Object> partitions = new ArrayList<>();
		ReplicatedLog whole = this.log.instanceFor(7);
		ReplicatedLog observed = (ReplicatedLog) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { ReplicatedLog.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("append") && !LogCodec.isHeader((byte[]) arguments[1])) {
						partitions.add(arguments[0]);
					}
					return method.invoke(whole, arguments);
				});
		LogLockStore store = new LogLockStore("log", observed, Duration.ofSeconds(10));
		this.opened.add(store);
		List.of("a", "b", "größe", "日本").forEach((id) -> await(store.release(LockKey.of("orders", id), "a")));
		assertThat(partitions).containsExactly(3, 6, 6, 3);
	}

	/** Returns the log, of which one partition accepts no records. */
	private ReplicatedLog logWithout(AtomicInteger partition) {
		ReplicatedLog whole = this.log.instance();
		return (ReplicatedLog) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { ReplicatedLog.class }, (proxy, method, arguments) -> {
					boolean lost = method.getName().equals("append") && arguments[0].equals(partition.get());
					return lost ? new CompletableFuture<>() : method.invoke(whole, arguments);
				});
	}

	@Test
	void lossThatIsReadAgainDoesNotConcernTheNextGrantOfTheOwner() {
		Heard heard = new Heard(this.one);
		acquired(this.one, "a", 3);
		this.millis.addAndGet(3_000);
		acquired(this.one, "a", 30);
		this.log.restoreAll();
		await(this.one.probe());
		assertThat(heard.lost).containsExactly("a");
	}

	@Test
	void instanceForAnotherNumberOfPartitionsIsRefused() {
		acquired(this.one, "a", 30);
		LogLockStore wrong = new LogLockStore("log", this.log.instanceFor(3), Duration.ofSeconds(10));
		this.opened.add(wrong);
		for (int i = 0; i < 2; i++) {
			assertThatThrownBy(() -> await(wrong.acquire(command("b", 30))))
				.isInstanceOfSatisfying(LockStoreException.class, (ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining("3 partitions").hasMessageContaining("same number");
				});
		}
		assertThat(await(this.two.acquire(command("b", 30)))).as("others go on").isInstanceOf(Denied.class);
	}

	@Test
	void recordOfALaterVersionStopsNoInstanceThatTakesPart() {
		Heard heard = new Heard(this.one);
		await(this.one.probe());
		acquired(this.one, "a", 30);
		appendLater();
		assertThat(await(this.one.renew(KEY, "a", LockStore.ANY_GRANT, Duration.ofSeconds(30)))).isTrue();
		assertThat(await(open().acquire(command("b", 30)))).as("also after a restart").isInstanceOf(Denied.class);
		assertThat(heard.lost).isEmpty();
	}

	@Test
	void instanceThatIsTooOldForALogServesTheNextOne() {
		for (int partition = 0; partition < 2; partition++) {
			this.log.append(partition,
					LogCodec.encode(new Numbered(UUID.randomUUID(), LogCodec.VERSION + 1, 1, new Hello(2))));
		}
		appendLater();
		assertThatThrownBy(() -> await(this.one.probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> assertThat(ex.isRetryable()).isFalse());
		this.log.recreate();
		acquired(this.one, "a", 30);
	}

	private void appendLater() {
		for (int partition = 0; partition < 2; partition++) {
			this.log.append(partition, Frame.end(Frame.RECORD.begin(LogCodec.VERSION + 1)));
		}
	}

	@Test
	void recordOfSomebodyElseHasNoEffect() {
		for (String text : List.of("hello", "", "L\nine items per page", "L\u0002")) {
			this.log.append(0, text.getBytes(StandardCharsets.UTF_8));
			this.log.append(1, text.getBytes(StandardCharsets.UTF_8));
		}
		acquired(this.one, "a", 30);
		assertThat(await(this.two.acquire(command("b", 30)))).isInstanceOf(Denied.class);
	}

	@Test
	void logThatShowsNothingFailsInTime() {
		acquired(this.one, "a", 30);
		LogLockStore hasty = new LogLockStore("log", this.log.instance(), Duration.ofMillis(200));
		this.opened.add(hasty);
		this.log.setSilent(true);
		assertThatThrownBy(() -> await(hasty.acquire(command("b", 30))))
			.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
		this.log.setSilent(false);
		Awaitility.await()
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> await(hasty.acquire(command("b", 30))) instanceof Denied);
	}

	@Test
	void recordThatWasLostFailsWhenALaterOneAppears() {
		LogLockStore patient = new LogLockStore("log", this.log.instance(), Duration.ofMinutes(10));
		this.opened.add(patient);
		await(patient.probe());
		// The first greeting may have been sent before the log was read, and is repeated.
		await(patient.probe());
		this.log.setSilent(true);
		CompletionStage<AcquireResult> lost = patient.acquire(command("a", 30));
		assertThat(this.log.size()).as("the records before are taken").isPositive();
		this.log.setSilent(false);
		await(patient.probe());
		assertThatThrownBy(() -> await(lost)).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> assertThat(ex.isRetryable()).isTrue());
		assertThat(await(patient.acquire(command("a", 30)))).isInstanceOf(Acquired.class);
	}

	@Test
	void callbackThatBlocksDoesNotStopTheReplica() throws InterruptedException {
		CountDownLatch blocked = new CountDownLatch(1);
		CountDownLatch goOn = new CountDownLatch(1);
		this.one.subscribe(new StoreListener() {

			@Override
			public void lost(LockKey key, String owner) {
				blocked.countDown();
				try {
					goOn.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			}

		});
		long token = acquired(this.one, "a", 30).token();
		assertThat(await(this.two.revoke(KEY, token))).isTrue();
		assertThat(blocked.await(20, TimeUnit.SECONDS)).isTrue();
		CompletionStage<AcquireResult> held = this.one.acquire(command("c", 30));
		try {
			assertThat(await(this.two.acquire(command("b", 30)))).as("held by the other").isInstanceOf(Denied.class);
			assertThat(await(this.two.holder(KEY))).isPresent();
		}
		finally {
			goOn.countDown();
		}
		assertThat(await(held)).isNotNull();
	}

	@Test
	void closedStoreAnswersThatItIsClosed() {
		acquired(this.one, "a", 30);
		this.one.close();
		this.one.close();
		assertThatThrownBy(() -> await(this.one.release(KEY, "a"))).isInstanceOf(LockStoreException.class)
			.hasMessageContaining("closed");
		assertThat(await(this.two.acquire(command("b", 30)))).as("ends with its lease").isInstanceOf(Denied.class);
	}

	@Test
	void attemptOfAWaiterFailsIfTheStoreIsClosed() {
		acquired(this.two, "a", 30);
		await(this.one.acquire(command("b", 30)));
		CompletionStage<AcquireResult> collected = this.one.acquire(command("b", 30));
		this.one.close();
		// If this took longer than usual, the attempt was sent before.
		assertThat(collected.handle((result, failure) -> "answered")).succeedsWithin(PATIENCE);
		assertThatThrownBy(() -> await(this.one.acquire(command("b", 30)))).isInstanceOf(LockStoreException.class);
	}

	@Test
	void listenerWithoutMemoryCostsOthersNoMessage() {
		this.one.subscribe(new StoreListener() {

			@Override
			public void lost(LockKey key, String owner) {
				throw new OutOfMemoryError("planned by test");
			}

		});
		Heard heard = new Heard(this.one);
		long token = acquired(this.one, "a", 30).token();
		assertThat(await(this.two.revoke(KEY, token))).isTrue();
		Awaitility.await().atMost(PATIENCE).until(() -> heard.lost.contains("a"));
	}

	@Test
	void snapshotForWhichThereIsNoMemoryStopsNoLock() {
		LogLockStore full = new LogLockStore("log", new LogWithoutSnapshots(this.log.instance()),
				Duration.ofSeconds(10));
		this.opened.add(full);
		// The first record of a partition is followed by a snapshot.
		await(full.probe());
		acquired(full, "a", 30);
		assertThat(await(this.two.acquire(command("b", 30)))).isInstanceOf(Denied.class);
	}

	private static AcquireCommand command(String owner, int seconds) {
		return new AcquireCommand(KEY, owner, "instance", Duration.ofSeconds(seconds), true);
	}

	private static Acquired acquired(LockStore store, String owner, int seconds) {
		return (Acquired) await(store.acquire(command(owner, seconds)));
	}

	private static <T> T await(CompletionStage<T> stage) {
		CompletableFuture<T> future = stage.toCompletableFuture();
		try {
			return future.get(20, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof RuntimeException cause) {
				throw cause;
			}
			throw new AssertionError(ex);
		}
		catch (InterruptedException | TimeoutException ex) {
			throw new AssertionError(ex);
		}
	}

	/** A log that cannot store snapshots. */
	private static final class LogWithoutSnapshots implements ReplicatedLog {

		private final ReplicatedLog log;

		private LogWithoutSnapshots(ReplicatedLog log) {
			this.log = log;
		}

		@Override
		public int partitions() {
			return this.log.partitions();
		}

		@Override
		public CompletionStage<?> append(int partition, byte[] record) {
			return this.log.append(partition, record);
		}

		@Override
		public void follow(int partition, Follower follower) {
			this.log.follow(partition, follower);
		}

		@Override
		public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
			throw new OutOfMemoryError("planned by test");
		}

		@Override
		public void close() {
			this.log.close();
		}

	}

	/** What an instance hears. */
	private static final class Heard implements StoreListener {

		private final List<String> granted = new CopyOnWriteArrayList<>();

		private final List<String> lost = new CopyOnWriteArrayList<>();

		private final List<Boolean> resumed = new CopyOnWriteArrayList<>();

		private Heard(LockStore store) {
			store.subscribe(this);
		}

		@Override
		public void granted(Grant grant) {
			this.granted.add(grant.owner());
		}

		@Override
		public void lost(LockKey key, String owner) {
			this.lost.add(owner);
		}

		@Override
		public void resumed() {
			this.resumed.add(true);
		}

	}

}
