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
package dev.distributedlock.store.rabbitmq;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.rabbitmq.stream.ByteCapacity;
import com.rabbitmq.stream.Environment;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.rabbitmq.StreamSnapshots.Snapshot;
import dev.distributedlock.testsupport.RabbitServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests streams, snapshots and their failure modes, on a real server.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class StreamLogIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private static final List<Environment> ENVIRONMENTS = new ArrayList<>();

	private final String stream = "log-" + UUID.randomUUID();

	private final RabbitLockStoreOptions options = RabbitLockStoreOptions.defaults()
		.withStream(this.stream)
		.withResponseTimeout(Duration.ofSeconds(20));

	private final List<RabbitLockStore> opened = new ArrayList<>();

	@BeforeAll
	static void start() {
		RabbitServer.SHARED.assumePresent();
		ENVIRONMENTS.add(Environment.builder().uri(RabbitServer.SHARED.url()).build());
	}

	@AfterAll
	static void stop() {
		ENVIRONMENTS.forEach(Environment::close);
	}

	private static Environment environment() {
		return ENVIRONMENTS.get(0);
	}

	private RabbitLockStore open(RabbitLockStoreOptions options) {
		RabbitLockStore store = new RabbitLockStore(Environment.builder().uri(RabbitServer.SHARED.url()), options);
		this.opened.add(store);
		return store;
	}

	@AfterEach
	void close() {
		this.opened.forEach(RabbitLockStore::close);
	}

	@Test
	void missingStreamIsReportedWithHowToCreateIt() {
		assertRefused(this.options.withExistingStreams(), this.stream, "create-streams=true", "max-length-bytes=");
	}

	@Test
	void streamWithOtherSettingsIsRejected() {
		environment().streamCreator().stream(this.stream).maxAge(Duration.ofHours(1)).create();
		assertRefused(this.options, this.stream, "max-length-bytes=");
	}

	private void assertRefused(RabbitLockStoreOptions options, String... texts) {
		// A gap in the log is reported only after it has been detected twice.
		RabbitLockStore refused = open(options.withResponseTimeout(PATIENCE));
		assertThatThrownBy(() -> await(refused.probe())).isInstanceOfSatisfying(LockStoreException.class, (ex) -> {
			assertThat(ex.isRetryable()).isFalse();
			assertThat(ex.getMessage()).contains(texts);
		});
	}

	@Test
	void instanceThatJoinsLaterKnowsWhoHoldsTheLock() {
		RabbitLockStore first = open(this.options);
		LockKey key = LockKey.of("a");
		long token = acquired(first, key, "one");
		RabbitLockStore later = open(this.options.withExistingStreams());
		assertThat(await(later.acquire(command(key, "two")))).isInstanceOf(Denied.class);
		first.close();
		assertThat(await(later.release(key, "one"))).isTrue();
		assertThat(acquired(later, key, "two")).isGreaterThan(token);
	}

	@Test
	void newestSnapshotIsReadBack() throws Exception {
		RabbitLockStore first = open(this.options);
		await(first.probe());
		// Its own snapshot could come later than those of this test.
		first.close();
		StreamPublisher publisher = new StreamPublisher(environment(), PATIENCE);
		StreamSnapshots snapshots = new StreamSnapshots(environment(), publisher, this.options.snapshotStream());
		byte[] large = new byte[1_700_000];
		large[1_699_999] = 7;
		try (EntrySender<StreamPublisher.Outgoing> sender = new EntrySender<>("Test", publisher, Ticker.system(),
				PATIENCE)) {
			sender.open();
			snapshots.save(sender, new Snapshot(new Mark(100, 1), large));
			for (int i = 1; i < 200; i++) {
				snapshots.save(sender, new Snapshot(new Mark(100 + i, 1), new byte[] { (byte) i }));
			}
			// Closing the sender abandons whatever is not sent soon.
			await(sender.send(new StreamPublisher.Outgoing(this.options.snapshotStream(), new byte[0])));
		}
		assertThat(snapshots.load((mark) -> false)).satisfies((newest) -> {
			assertThat(newest.mark()).isEqualTo(new Mark(299, 1));
			assertThat(newest.state()).containsExactly((byte) 199);
		});
		Set<Mark> strangers = new HashSet<>();
		for (int i = 1; i < 200; i++) {
			strangers.add(new Mark(100 + i, 1));
		}
		assertThat(snapshots.load(strangers::contains))
			.satisfies((oldest) -> assertThat(oldest.state()).isEqualTo(large));
	}

	@Test
	void recreatedStreamLosesAllLocksAndTheStoreRecovers() {
		RabbitLockStore first = open(this.options);
		LockKey key = LockKey.of("a");
		List<String> lost = new CopyOnWriteArrayList<>();
		first.subscribe(new StoreListener() {

			@Override
			public void lost(LockKey which, String owner) {
				lost.add(owner);
			}

		});
		long token = acquired(first, key, "one");
		for (int i = 0; i < 5; i++) {
			await(first.probe());
		}
		environment().deleteStream(this.stream);
		// If the client does not find the new stream, its producer is replaced after some
		// entries have waited for it.
		Awaitility.await("the loss").atMost(PATIENCE.multipliedBy(3)).until(() -> lost.contains("one"));
		Awaitility.await("a new grant")
			.atMost(PATIENCE)
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.untilAsserted(() -> assertThat(acquired(first, key, "two")).isGreaterThan(token));
		assertThat(await(open(this.options).acquire(command(key, "three")))).isInstanceOf(Denied.class);
	}

	@Test
	void snapshotOfAnotherLogIsIgnored() {
		RabbitLockStore first = open(this.options);
		LockKey key = LockKey.of("a");
		acquired(first, key, "one");
		first.close();
		// The first entry of a log is followed by a snapshot.
		environment().deleteStream(this.stream);
		// It reads the log twice before it responds.
		RabbitLockStore second = open(this.options.withResponseTimeout(PATIENCE));
		assertThat(await(second.holder(key))).isEmpty();
		acquired(second, key, "two");
	}

	/** Looking up each of them in the log would exceed the response timeout. */
	@Test
	void manySnapshotsOfAnotherLogAreRecognizedTogether(CapturedOutput output) throws Exception {
		RabbitLockStore first = open(this.options);
		acquired(first, LockKey.of("a"), "one");
		first.close();
		StreamPublisher publisher = new StreamPublisher(environment(), PATIENCE);
		StreamSnapshots snapshots = new StreamSnapshots(environment(), publisher, this.options.snapshotStream());
		byte[] state = Objects.requireNonNull(snapshots.load((mark) -> false)).state();
		try (EntrySender<StreamPublisher.Outgoing> sender = new EntrySender<>("Test", publisher, Ticker.system(),
				PATIENCE)) {
			sender.open();
			for (int i = 0; i < 1_000; i++) {
				snapshots.save(sender, new Snapshot(new Mark(100 + i, i), state));
			}
			await(sender.send(new StreamPublisher.Outgoing(this.options.snapshotStream(), new byte[0])));
		}
		environment().deleteStream(this.stream);
		RabbitLockStore second = open(this.options.withResponseTimeout(PATIENCE));
		assertThat(await(second.holder(LockKey.of("a")))).isEmpty();
		assertThat(output).contains("locks are lost");
	}

	@Test
	void entriesThatNoSnapshotCoversMustNotBeDeleted() {
		environment().streamCreator()
			.stream(this.stream)
			.maxLengthBytes(ByteCapacity.kB(20))
			.maxSegmentSizeBytes(ByteCapacity.kB(10))
			.create();
		environment().streamCreator().stream(this.options.snapshotStream()).create();
		RabbitLockStore first = open(this.options.withExistingStreams());
		await(first.probe());
		// Entries may be deleted before a slow reader reaches them.
		first.close();
		StreamPublisher publisher = new StreamPublisher(environment(), PATIENCE);
		for (int i = 0; i < 100; i++) {
			await(publisher.send(new StreamPublisher.Outgoing(this.stream, new byte[2_000])));
		}
		assertRefused(this.options.withExistingStreams(), this.stream, "were deleted", "no snapshot covers them");
	}

	private static AcquireCommand command(LockKey key, String owner) {
		return new AcquireCommand(key, owner, "instance", Duration.ofSeconds(60), false);
	}

	private static long acquired(LockStore store, LockKey key, String owner) {
		return ((Acquired) await(store.acquire(command(key, owner)))).token();
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(90, TimeUnit.SECONDS);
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
