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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.engine.Workload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a holder which is 100 ms away from the servers keeps a busy lock, and what
 * that costs the other callers.
 */
@Tag("merge")
class DistantHolderTests {

	private static final long MS = VirtualTime.MS;

	private static final LockRequest WRITE = LockRequest.of("catalog").leaseTime(Duration.ofSeconds(10));

	private static final LockRequest READ = WRITE.shared();

	/** The shortest lease that suffices at this distance. */
	private static final LockRequest SHORT_READ = READ.leaseTime(Duration.ofSeconds(6));

	private final VirtualTime time = new VirtualTime(1);

	private final List<SimulatedNode> near = new ArrayList<>();

	/** How long each successful call of the near nodes took, in milliseconds. */
	private final List<Long> waits = new ArrayList<>();

	/** How much of their leases they started with. */
	private final List<Duration> leases = new ArrayList<>();

	private SimulatedNode far = deploy(0);

	private SimulatedNode deploy(long maxSkew) {
		RecordServers servers = new RecordServers(this.time, /* transactions= */ false,
				/* readsAfterRejection= */ true, maxSkew);
		HistoryChecks checks = new HistoryChecks(this.time, servers, /* errors= */ false);
		Workload none = new Workload(List.of(), List.of(), 1, 1);
		this.near.clear();
		IntStream.range(0, 6).forEach((i) -> this.near.add(new SimulatedNode(this.time, servers, checks, i, none)));
		SimulatedNode node = this.near.remove(0);
		node.distance(100 * MS);
		return node;
	}

	@ParameterizedTest
	@ValueSource(ints = { 6, 10, 30 })
	void readerKeepsItsLock(int leaseSeconds) {
		LockLease reader = hold(this.far, READ.leaseTime(Duration.ofSeconds(leaseSeconds)));
		keepBusy(READ);
		pass(leaseSeconds * 1_200L + 10_000);
		assertThat(reader.isValid()).isTrue();
	}

	@Test
	void permitHolderKeepsItsLock() {
		LockLease holder = hold(this.far, WRITE.permits(50));
		keepBusy(WRITE.permits(50));
		pass(25_000);
		assertThat(holder.isValid()).isTrue();
	}

	@Test
	void writerKeepsItsLockWhileWaitersComeAndGo() {
		LockLease writer = hold(this.far, WRITE);
		keepBusy(READ.waitTime(Duration.ofMillis(20)));
		pass(25_000);
		assertThat(writer.isValid()).isTrue();
	}

	@Test
	void readerKeepsItsLockIfTheOthersArriveLate() {
		LockLease reader = hold(this.far, READ);
		pass(3_000);
		for (SimulatedNode node : this.near) {
			keepBusy(node, READ);
			pass(600);
		}
		pass(25_000);
		assertThat(reader.isValid()).isTrue();
	}

	@Test
	void readerKeepsItsLockIfTheWallClocksDiffer() {
		this.far = deploy(50_000 * MS);
		LockLease reader = hold(this.far, READ);
		keepBusy(READ);
		pass(25_000);
		assertThat(reader.isValid()).isTrue();
	}

	@Test
	void readerKeepsItsLockAlthoughItIsPausedDuringAWindow() {
		LockLease reader = hold(this.far, READ);
		keepBusy(READ);
		pass(4_500);
		this.far.pause(3_000 * MS);
		pass(20_000);
		assertThat(reader.isValid()).isTrue();
	}

	@Test
	void readerKeepsItsLockAfterASlowAcquisitionIfTheWallClocksDiffer() {
		this.far = deploy(50_000 * MS);
		hold(this.near.get(0), READ);
		CompletableFuture<LockLease> reader = this.far.acquire(SHORT_READ);
		pass(10);
		this.far.pause(1_600 * MS);
		pass(1_850);
		keepBusy(READ);
		pass(2_850);
		// The last chance to renew the lease has passed.
		this.far.pause(1_400 * MS);
		pass(2_000);
		assertThat(reader).isCompletedWithValueMatching(LockLease::isValid);
	}

	@Test
	void readersKeepTheirLockInAGroupWithALaterOne() {
		List<CompletableFuture<LockLease>> readers = IntStream.range(0, 8)
			.mapToObj((i) -> this.far.acquire(SHORT_READ))
			.toList();
		pass(1_800);
		hold(this.far, SHORT_READ);
		keepBusy(READ);
		pass(2_800);
		// The last chance to renew the earlier leases has passed.
		this.far.pause(1_400 * MS);
		pass(2_000);
		assertThat(readers).allMatch((reader) -> reader.join().isValid());
	}

	@Test
	void readerKeepsItsLockIfTheOthersArriveLateAndTheWallClocksDiffer() {
		this.far = deploy(50_000 * MS);
		LockLease reader = hold(this.far, READ);
		for (SimulatedNode node : this.near) {
			keepBusy(node, READ);
			pass(150);
		}
		pass(12_000);
		assertThat(reader.isValid()).isTrue();
	}

	@Test
	void readersKeepTheirLockBesideOneWithALongerLease() {
		List<LockLease> readers = new ArrayList<>(List.of(hold(this.far, READ.leaseTime(Duration.ofHours(1)))));
		IntStream.range(0, 10).forEach((i) -> readers.add(hold(this.far, READ)));
		keepBusy(READ);
		pass(25_000);
		assertThat(readers).allMatch(LockLease::isValid);
	}

	@Test
	void holderThatRenewsInTimeDelaysNobody() {
		hold(this.near.remove(0), READ);
		hold(this.near.remove(0), READ.holdAtLeast(Duration.ofSeconds(9))).closeAsync();
		keepBusy(READ);
		pass(12_000);
		assertThat(this.waits).hasSizeGreaterThan(500).allMatch((wait) -> wait < 200);
	}

	/** Many holders of an instance are stored as a group. */
	@ParameterizedTest
	@CsvSource({ "1,0", "10,0", "10,100", "40,100" })
	void holdersWithFixedLeasesDelayNobody(int holders, int permits) {
		LockRequest request = (permits > 0) ? WRITE.permits(permits) : READ;
		SimulatedNode node = this.near.remove(0);
		IntStream.range(0, holders).forEach((i) -> hold(node, request.renew(false)));
		assertNobodyIsDelayed(request);
	}

	@Test
	void holderWhoseLeaseCoversItsMaximumHoldTimeDelaysNobody() {
		hold(this.near.remove(0), READ.maxHold(Duration.ofSeconds(10)));
		assertNobodyIsDelayed(READ);
	}

	@Test
	void holderThatHasWaitedForAFixedLeaseDelaysNobody() {
		LockLease writer = hold(this.near.get(1), WRITE);
		CompletableFuture<LockLease> reader = this.near.remove(0).acquire(READ.renew(false));
		pass(300);
		writer.closeAsync();
		pass(300);
		assertThat(reader).isCompleted();
		assertNobodyIsDelayed(READ);
	}

	@Test
	void readerKeepsItsLockInAGroupWithFixedLeases() {
		LockLease reader = hold(this.far, READ);
		IntStream.range(0, 10).forEach((i) -> hold(this.far, READ.renew(false)));
		keepBusy(READ);
		pass(25_000);
		assertThat(reader.isValid()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writerKeepsItsLockAfterACallerWithAFixedLease(boolean handOver) {
		// Otherwise, the first caller gives up and leaves its place in the queue.
		LockLease first = handOver ? hold(this.far, WRITE.renew(false)) : hold(this.near.get(0), WRITE);
		if (!handOver) {
			var ignored = this.far.acquire(WRITE.renew(false).waitTime(Duration.ofMillis(500)));
		}
		CompletableFuture<LockLease> writer = this.far.acquire(WRITE);
		pass(handOver ? 0 : 1_500);
		first.closeAsync();
		pass(1_500);
		keepBusy(READ.waitTime(Duration.ofMillis(20)));
		pass(25_000);
		assertThat(writer).isCompletedWithValueMatching(LockLease::isValid);
	}

	@Test
	void deadHolderDelaysOthersByAQuarterOfTheCommandTimeout() {
		hold(this.far, READ);
		this.far.kill();
		keepBusy(READ);
		pass(12_000);
		assertThat(this.waits).anyMatch((wait) -> wait > 400).allMatch((wait) -> wait < 750);
	}

	@Test
	void callerThatWaitsForAWindowGetsMostOfAFixedLease() {
		hold(this.far, READ);
		this.far.kill();
		keepBusy(this.near.get(0), READ.leaseTime(Duration.ofMillis(300)).renew(false));
		pass(12_000);
		assertThat(this.leases).isNotEmpty().allMatch((left) -> left.toMillis() >= 250);
	}

	@Test
	void callerWithARenewedLeaseWaitsForASixthOfIt() {
		hold(this.far, READ);
		this.far.kill();
		keepBusy(this.near.get(0), READ.leaseTime(Duration.ofMillis(1_200)));
		pass(12_000);
		assertThat(this.waits).anyMatch((wait) -> wait >= 200).allMatch((wait) -> wait < 250);
	}

	private void assertNobodyIsDelayed(LockRequest request) {
		keepBusy(request);
		pass(12_000);
		assertThat(this.waits).hasSizeGreaterThan(500).allMatch((wait) -> wait < 300);
	}

	private LockLease hold(SimulatedNode node, LockRequest request) {
		CompletableFuture<LockLease> lease = node.acquire(request);
		for (int i = 0; i < 1_000 && !lease.isDone(); i++) {
			pass(1);
		}
		assertThat(lease).isCompleted();
		return lease.join();
	}

	private void keepBusy(LockRequest request) {
		this.near.forEach((node) -> keepBusy(node, request));
	}

	/** Makes 20 calls a second. */
	private void keepBusy(SimulatedNode node, LockRequest request) {
		this.time.after(node, this.time.random.nextInt(100) * MS, () -> keepBusy(node, request));
		long start = this.time.now();
		var ignored = node.acquire(request).thenAccept((lease) -> {
			this.waits.add((this.time.now() - start) / MS);
			this.leases.add(lease.remaining());
			this.time.after(node, 5 * MS, lease::closeAsync);
		});
	}

	private void pass(long millis) {
		long end = this.time.now() + millis * MS;
		while (this.time.step(end)) {
			// The tasks do the work.
		}
	}

}
