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
package dev.distributedlock.store.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Peers that come, go, lag and disagree, all in this JVM and with their logs on disk.
 */
class RaftLogIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private static final LockKey KEY = LockKey.of("a");

	private final List<RaftLockStore> opened = new ArrayList<>();

	@AfterEach
	void close() {
		this.opened.forEach(RaftLockStore::close);
	}

	private RaftLockStore opened(RaftLockStore store) {
		this.opened.add(store);
		return store;
	}

	@Test
	void locksOutliveARestartOfAllInstances() {
		RaftPeers peers = RaftPeers.create(3);
		long token = acquired(opened(peers.open(0)), opened(peers.open(1)), opened(peers.open(2)));
		close();
		RaftLockStore again = opened(peers.open(0));
		opened(peers.open(1));
		assertThat(await(again.acquire(command("two")))).isInstanceOf(Denied.class);
		assertThat(await(again.release(KEY, "one"))).isTrue();
		assertThat(await(again.acquire(command("two")))).isInstanceOfSatisfying(Acquired.class,
				(acquired) -> assertThat(acquired.token()).isGreaterThan(token));
	}

	@Test
	void downtimeEndsAMinimumHoldTimeButNotTheLeaseOfARunningHolder() {
		RaftPeers peers = RaftPeers.create(1);
		RaftLockStore before = opened(peers.open(0));
		AcquireCommand claim = new AcquireCommand(LockKey.of("job"), "one", "instance", Duration.ofHours(1), false);
		acquired(before);
		await(before.acquire(claim));
		assertThat(await(before.shorten(claim.key(), claim.owner(), claim.lease()))).isTrue();
		before.close();
		RaftLockStore after = opened(peers.open(0, InstantSource.offset(InstantSource.system(), Duration.ofHours(2)),
				RatisSettings.SNAPSHOT_ENTRIES));
		assertThat(ask(() -> after.holder(claim.key()))).isEmpty();
		assertThat(ask(() -> after.holder(KEY))).isPresent();
	}

	/** After a power failure, or if the process was killed. */
	@Test
	void entryThatWasNotWrittenCompletelyIsRemoved() throws IOException {
		RaftPeers peers = RaftPeers.create(1);
		acquired(opened(peers.open(0)));
		close();
		Path segment = openSegment(peers);
		int length = (int) Files.size(segment);
		byte[] content = Arrays.copyOf(Files.readAllBytes(segment), 1 << 20);
		// The beginning of an entry of 16 kB, up to the end of a sector.
		Arrays.fill(content, length, (length / 512 + 1) * 512, (byte) 0x7f);
		content[length] = (byte) 0xff;
		Files.write(segment, content);
		assertThat(await(opened(peers.open(0)).acquire(command("two")))).isInstanceOf(Denied.class);
	}

	@Test
	void damagedEntryIsNotForgotten() throws IOException {
		RaftPeers peers = RaftPeers.create(1);
		acquired(opened(peers.open(0)));
		close();
		Path segment = openSegment(peers);
		byte[] content = Files.readAllBytes(segment);
		content[13]++;
		Files.write(segment, content);
		assertThatThrownBy(() -> await(opened(peers.open(0)).probe())).isInstanceOf(LockStoreException.class)
			.hasMessageContaining("did not start");
		assertThat(Files.readAllBytes(segment)).isEqualTo(content);
	}

	private static Path openSegment(RaftPeers peers) throws IOException {
		try (Stream<Path> all = Files.walk(peers.folder().resolve("n0"))) {
			return all.filter((file) -> file.getFileName().toString().startsWith("log_inprogress_"))
				.findFirst()
				.orElseThrow();
		}
	}

	/** The others have deleted what it missed, so it gets a snapshot while it runs. */
	@Test
	@Tag("proof")
	void instanceCatchesUpFromASnapshotAfterALongOutage() {
		RaftPeers peers = RaftPeers.create(3);
		RaftLockStore first = opened(peers.open(0, InstantSource.system(), 100));
		opened(peers.open(1, InstantSource.system(), 100));
		RaftLockStore late = peers.open(2, InstantSource.system(), 100);
		await(late.probe());
		late.close();
		acquired(first);
		Path log = peers.folder().resolve("n0");
		Awaitility.await("the first segment is deleted").atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> {
			List<CompletionStage<?>> large = new ArrayList<>();
			for (int i = 0; i < 100; i++) {
				large.add(first.acquire(new AcquireCommand(KEY, "o" + i, "x".repeat(20_000), PATIENCE, false)));
			}
			// On a busy machine, the leader may change and lose some of them.
			large.forEach((sent) -> await(sent.handle((answer, failure) -> true)));
			return files(log).stream().noneMatch((name) -> name.startsWith("log_0-"))
					&& files(log).stream().anyMatch((name) -> name.matches("log_[1-9]\\d*-\\d+"));
		});
		RaftLockStore back = opened(peers.open(2, InstantSource.system(), 100));
		assertThat(ask(() -> back.acquire(command("two")))).isInstanceOf(Denied.class);
		assertThat(ask(() -> back.holder(KEY))).isPresent();
		assertThat(ask(() -> back.release(KEY, "one"))).isTrue();
		assertThat(files(peers.folder().resolve("n2"))).anyMatch((name) -> name.startsWith("snapshot."));
	}

	private static List<String> files(Path folder) {
		try (Stream<Path> all = Files.walk(folder)) {
			return all.map((file) -> file.getFileName().toString()).toList();
		}
		catch (UncheckedIOException | IOException ex) {
			// One was deleted meanwhile.
			return List.of("log_0-");
		}
	}

	/**
	 * The second leader's clock is an hour ahead, and an hour is longer than the lease.
	 */
	@Test
	void leadershipTransferToAPeerWithASkewedClockEndsNoLease() {
		RaftPeers peers = RaftPeers.create(3);
		InstantSource ahead = InstantSource.offset(InstantSource.system(), Duration.ofHours(1));
		// A leader that was paused for twice this time resigns, and the others would not
		// elect it again.
		RaftLockStore first = opened(
				new RaftLockStore(peers.options(0).electionTimeout(Duration.ofSeconds(2)).build()));
		awaitLeader(first, "n0", peers, ahead);
		long token = acquired(first);
		first.close();
		RaftLockStore second = this.opened.get(1);
		assertThat(await(second.acquire(command("two")))).isInstanceOf(Denied.class);
		assertThat(await(second.probe())).satisfies((details) -> assertThat(details.get("leader")).isNotEqualTo("n0"));
		assertThat(await(second.renew(KEY, "one", token, PATIENCE))).isTrue();
	}

	/**
	 * With an election timeout longer than any response timeout, the peers never start an
	 * election on their own.
	 */
	private void awaitLeader(RaftLockStore first, String leader, RaftPeers peers, InstantSource clock) {
		for (int i = 1; i < 3; i++) {
			RaftLockStoreOptions patient = peers.options(i).electionTimeout(Duration.ofSeconds(120)).build();
			opened(new RaftLockStore(new RaftLog(patient, clock, RatisSettings.SNAPSHOT_ENTRIES),
					patient.responseTimeout()));
		}
		assertThat(await(first.probe())).containsEntry("leader", leader).containsEntry("role", "leader");
	}

	@Test
	@Tag("proof")
	void instancesBeyondTheVotersServeLocksAndDoNotVote() {
		RaftPeers peers = RaftPeers.create(4);
		RaftLockStore first = opened(peers.open(0));
		RaftLockStore second = opened(peers.open(1));
		RaftLockStore listener = opened(
				new RaftLockStore(peers.options(3).responseTimeout(Duration.ofSeconds(15)).build()));
		Awaitility.await("an answer")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> !await(listener.probe()).isEmpty());
		acquired(listener);
		assertThat(await(listener.probe())).containsEntry("role", "listener");
		assertThat(await(first.acquire(command("two")))).isInstanceOf(Denied.class);
		second.close();
		assertThatThrownBy(() -> await(opened(listener).acquire(command("three"))))
			.as("one voter and a listener are no majority")
			.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
	}

	@Test
	void instanceWithAnotherListOfPeersIsRejected() {
		RaftPeers peers = RaftPeers.create(4);
		RaftPeers before = new RaftPeers(peers.addresses().subList(0, 3), peers.folder());
		await(opened(before.open(0)).probe(), opened(before.open(1)));
		assertThatThrownBy(() -> await(opened(peers.open(3)).probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining(peers.addresses().get(3))
						.hasMessageContaining("same list everywhere");
				});
	}

	@Test
	void interruptingACallerLosesNoEntry() {
		RaftLockStore store = opened(RaftPeers.create(1).open(0));
		await(store.probe());
		CompletionStage<?> other = store.probe();
		Thread.currentThread().interrupt();
		CompletionStage<AcquireResult> answer = store.acquire(command("one"));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(await(answer)).isInstanceOf(Acquired.class);
		await(other);
	}

	@Test
	void addressInUseIsReported() {
		RaftPeers peers = RaftPeers.create(1);
		await(opened(peers.open(0)).probe());
		RaftPeers other = new RaftPeers(peers.addresses(), peers.folder().resolve("other"));
		assertThatThrownBy(() -> await(opened(other.open(0)).probe())).isInstanceOf(LockStoreException.class)
			.hasMessageContaining("peer " + peers.addresses().get(0) + " did not start")
			.hasMessageContaining("in use");
	}

	@Test
	void directoryThatIsInUseIsRejected() {
		RaftPeers peers = RaftPeers.create(1);
		await(opened(peers.open(0)).probe());
		assertThatThrownBy(() -> await(opened(peers.open(0)).probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining("already locked");
				});
	}

	private static void await(CompletionStage<?> stage, LockStore other) {
		await(stage);
		await(other.probe());
	}

	private static AcquireCommand command(String owner) {
		return new AcquireCommand(KEY, owner, "instance", PATIENCE.multipliedBy(2), false);
	}

	/** Lets the first of some instances acquire the lock. */
	private static long acquired(RaftLockStore store, RaftLockStore... others) {
		Stream.of(others).forEach((other) -> await(other.probe()));
		return ((Acquired) ask(() -> store.acquire(command("one")))).token();
	}

	/** Retries, as registries do, if the request was lost in a leader change. */
	private static <T> T ask(Supplier<CompletionStage<T>> question) {
		for (int attempt = 0; attempt < 10; attempt++) {
			try {
				return await(question.get());
			}
			catch (LockStoreException ex) {
				assertThat(ex.isRetryable()).isTrue();
			}
		}
		return await(question.get());
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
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

}
