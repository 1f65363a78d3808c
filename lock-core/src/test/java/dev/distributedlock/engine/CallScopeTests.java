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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the call that a lease belongs to: who re-enters it, who does not, and how a
 * loss affects later calls.
 */
@ExtendWith(OutputCaptureExtension.class)
class CallScopeTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.leaseTime(Duration.ofSeconds(30))
		.waitTime(Duration.ZERO);

	private static final LockRequest BRIEF = ORDER.leaseTime(Duration.ofSeconds(1)).renew(false);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final List<String> closedElsewhere = new ArrayList<>();

	private final DefaultLockRegistry registry = registry();

	private final DefaultLockRegistry elsewhere = registry();

	private final ExecutorService requests = Executors.newSingleThreadExecutor((task) -> new Thread(task, "request"));

	@AfterEach
	void close() throws InterruptedException {
		this.requests.shutdownNow();
		assertThat(this.requests.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
	}

	private DefaultLockRegistry registry() {
		return this.registries.create((builder) -> builder.listener(new LockListener() {

			@Override
			public void closedElsewhere(LockLease lease, String acquirer, String closer) {
				CallScopeTests.this.closedElsewhere.add(acquirer);
			}

		}));
	}

	@Test
	void lockIsHeldForWorkThatOutlivesItsLease() {
		LockLease lease = this.registry.acquire(ORDER);
		LockLease work = this.registry.acquire(ORDER).detach();
		lease.close();
		this.time.advance(Duration.ofMinutes(5));
		assertThat(this.registry.tryAcquire(ORDER)).as("the thread no longer holds it").isEmpty();
		assertThat(this.elsewhere.tryAcquire(ORDER)).isEmpty();
		work.close();
		try (LockLease next = this.elsewhere.acquire(ORDER)) {
			assertThat(next.isValid()).isTrue();
		}
	}

	@Test
	void detachedLeaseIsNotReenteredByTheNextTaskOfItsThread() {
		LockLease handedOn = request(() -> this.registry.acquire(ORDER).detach());
		assertThat(request(() -> this.registry.tryAcquire(ORDER))).isEmpty();
		assertThat(handedOn.isValid()).isTrue();
		handedOn.close();
		LockLease next = request(() -> this.registry.acquire(ORDER).detach());
		assertThat(next.token()).isGreaterThan(handedOn.token());
		next.close();
		assertThat(this.closedElsewhere).isEmpty();
	}

	@Test
	void detachedLeaseIsRenewedAlthoughItsThreadHasEnded() throws InterruptedException {
		LockLease handedOn = request(() -> this.registry.acquire(ORDER).detach());
		this.requests.shutdown();
		assertThat(this.requests.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
		this.time.advance(Duration.ofMinutes(5));
		assertThat(handedOn.isValid()).isTrue();
		handedOn.close();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void leaseClosedByAnotherThreadIsReleasedAndReportedOnce(CapturedOutput output) {
		request(() -> this.registry.acquire(ORDER)).close();
		assertThat(this.store.size()).isZero();
		LockLease next = request(() -> this.registry.acquire(ORDER));
		assertThat(request(LockContext::leases)).containsExactly(next);
		next.close();
		assertThat(request(LockContext::leases)).isEmpty();
		assertThat(this.closedElsewhere).containsExactly("request", "request");
		assertThat(output.getOut()).containsOnlyOnce("without LockLease.detach()")
			.contains("acquired by thread 'request'", "closed by thread '" + Thread.currentThread().getName() + "'");
	}

	@Test
	void asyncAcquisitionDoesNotReenterLocksOfItsThread() {
		LockLease outer = this.registry.acquire(ORDER);
		CompletableFuture<LockLease> first = this.registry.acquireAsync(ORDER.waitTime(Duration.ofSeconds(5)))
			.toCompletableFuture();
		CompletableFuture<LockLease> second = this.registry.acquireAsync(ORDER.waitTime(Duration.ofSeconds(5)))
			.toCompletableFuture();
		assertThat(first).isNotDone();
		outer.close();
		assertThat(first).succeedsWithin(Duration.ofSeconds(10));
		assertThat(second).as("siblings exclude each other").isNotDone();
		first.join().close();
		assertThat(second).succeedsWithin(Duration.ofSeconds(10));
		second.join().close();
	}

	@Test
	void asyncCallerInheritsNothingFromTheReleasingCaller() {
		InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
		LockLease holder = this.registry.acquire(ORDER);
		CompletableFuture<String> seen = this.registry.acquireAsync(ORDER.waitTime(Duration.ofSeconds(5)))
			.thenApply((lease) -> {
				lease.close();
				return String.valueOf(tenant.get());
			})
			.toCompletableFuture();
		tenant.set("of the holder");
		try {
			holder.close();
			assertThat(seen).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("null");
		}
		finally {
			tenant.remove();
		}
	}

	@Test
	void acquisitionInALostSectionReportsThatItsBodyDidNotRun() {
		LockTemplate template = new LockTemplate(this.registry);
		List<Throwable> inner = new ArrayList<>();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> template.execute(BRIEF, (lease) -> {
			this.time.advance(Duration.ofSeconds(2));
			try {
				return this.registry.acquire(BRIEF);
			}
			catch (LockLostException ex) {
				inner.add(ex);
				throw ex;
			}
		}))
			.satisfies((outer) -> assertThat(outer.workMayHaveTakenEffect()).as("the outer call had begun").isTrue())
			.havingCause()
			.isSameAs(inner.get(0));
		assertThat(inner.get(0)).isInstanceOfSatisfying(LockLostException.class, (nested) -> {
			assertThat(nested.workMayHaveTakenEffect()).isFalse();
			assertThat(nested).hasMessageContaining("The nested call did not run");
			assertThat(nested.lockName()).contains("orders");
		});
	}

	@Test
	void manualLeaseDoesNotHideThatTheEnclosingSectionIsLost() {
		LockTemplate template = new LockTemplate(this.registry);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> template.execute(BRIEF, (lease) -> {
			LockLease byHand = this.registry.acquire(BRIEF);
			assertLossRefusesAcquisitions();
			assertThatExceptionOfType(LockLostException.class).isThrownBy(byHand::close);
			return lease;
		}));
	}

	@Test
	void leaseThatIsAttachedAgainDoesNotHideThatItsSectionIsLost() {
		LockTemplate template = new LockTemplate(this.registry);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> template.execute(BRIEF, (lease) -> {
			try (LockContext.Scope scope = LockContext.attach(lease)) {
				assertLossRefusesAcquisitions();
			}
			return lease;
		}));
	}

	private void assertLossRefusesAcquisitions() {
		this.time.advance(Duration.ofSeconds(2));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> this.registry.acquire(BRIEF))
			.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isFalse());
	}

	@Test
	void forgottenLostLeaseIsLoggedOnceAndBlocksNobody(CapturedOutput output) {
		LockLease forgotten = this.registry.acquire(BRIEF);
		this.time.advance(Duration.ofSeconds(2));
		assertThat(output.getOut()).containsOnlyOnce("was lost after").contains("it was acquired by thread");
		LockLease next = this.registry.acquire(ORDER);
		assertThat(next.token()).isGreaterThan(forgotten.token());
		assertThat(next.isValid()).isTrue();
		LockLease nested = this.registry.acquire(ORDER);
		assertThat(nested.token()).isEqualTo(next.token());
		nested.close();
		next.close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(forgotten::close)
			.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isTrue());
	}

	@Test
	void leaseOfAClosedRegistryIsUnboundFromItsThread() {
		LockLease lease = this.registry.acquire(ORDER);
		this.registry.close();
		assertThat(LockContext.find()).isEmpty();
		lease.close();
	}

	@Test
	void leaseClosedByAListenerIsUnboundFromItsThread() {
		DefaultLockRegistry closing = this.registries.create((builder) -> builder.listener(new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				lease.close();
			}

		}));
		closing.acquire(ORDER).close();
		assertThat(LockContext.leases()).isEmpty();
	}

	@Test
	void failedNestedLeaseIsNotBoundToItsThread() {
		AtomicInteger readings = new AtomicInteger(Integer.MAX_VALUE);
		Thread caller = Thread.currentThread();
		DefaultLockRegistry failing = this.registries.create((builder) -> builder.ticker(this.time.with(() -> {
			if (Thread.currentThread() == caller && readings.getAndDecrement() == 0) {
				throw new OutOfMemoryError("planned by test");
			}
			return this.time.nanos();
		})));
		LockLease outer = failing.acquire(ORDER);
		boolean failed = true;
		for (int first = 0; failed; first++) {
			readings.set(first);
			failed = fails(() -> failing.acquire(ORDER).close());
			assertThat(LockContext.leases()).as("after %s readings of the clock", first).containsExactly(outer);
		}
		readings.set(Integer.MAX_VALUE);
		outer.close();
	}

	private static boolean fails(Runnable call) {
		try {
			call.run();
			return false;
		}
		catch (OutOfMemoryError ex) {
			return true;
		}
	}

	@Test
	void nestedLeaseWithoutRenewalLastsAsLongAsRequested() {
		try (LockLease outer = this.registry.acquire(BRIEF)) {
			this.time.advance(Duration.ofMillis(900));
			LockLease nested = this.registry.acquire(BRIEF.leaseTime(Duration.ofSeconds(5)));
			assertThat(nested.remaining()).isBetween(Duration.ofMillis(4900), Duration.ofSeconds(5));
			this.time.advance(Duration.ofMillis(4900));
			assertThat(this.elsewhere.tryAcquire(ORDER)).isEmpty();
			nested.close();
		}
	}

	@Test
	void shorterNestedLeaseSendsNoCommand() {
		try (LockLease outer = this.registry.acquire(BRIEF.leaseTime(Duration.ofSeconds(5)))) {
			this.registry.acquire(BRIEF).close();
			assertThat(outer.remaining()).isBetween(Duration.ofMillis(4900), Duration.ofSeconds(5));
		}
	}

	@Test
	void nestedAcquisitionFailsIfTheStoreHasLostTheLock() {
		LockLease outer = this.registry.acquire(BRIEF);
		this.store.clear();
		assertThatExceptionOfType(LockLostException.class)
			.isThrownBy(() -> this.registry.acquire(BRIEF.leaseTime(Duration.ofSeconds(5))))
			.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isFalse());
		assertThatExceptionOfType(LockLostException.class).isThrownBy(outer::close);
		assertThat(this.registry.held()).isEmpty();
	}

	@Test
	void lossNamesTheLeaseThatWasGranted() {
		LockLease outer = this.registry.acquire(BRIEF);
		LockLease nested = this.registry.acquire(BRIEF.leaseTime(Duration.ofSeconds(5)));
		this.time.advance(Duration.ofSeconds(6));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(nested::close)
			.withMessageContaining("its lease of 5s expired");
		assertThatExceptionOfType(LockLostException.class).isThrownBy(outer::close);
	}

	@Test
	void nestedLeaseHasTheNameOfItsOwnRequest() {
		LockRequest other = new LockRequest("refunds", ORDER.key(), ORDER.options());
		try (LockLease outer = this.registry.acquire(ORDER); LockLease nested = this.registry.acquire(other)) {
			assertThat(nested.token()).isEqualTo(outer.token());
			assertThat(outer.name()).isEqualTo("orders");
			assertThat(nested.name()).isEqualTo("refunds");
		}
	}

	private <T> T request(java.util.function.Supplier<T> task) {
		return CompletableFuture.supplyAsync(task, this.requests).orTimeout(10, TimeUnit.SECONDS).join();
	}

}
