package com.example.shop.guides;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.test.AutoConfigureTestLocks;
import dev.distributedlock.test.LockRace;
import dev.distributedlock.test.RemoteHolder;
import dev.distributedlock.test.TestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

/**
 * The examples of the testing guide.
 */
@SpringBootTest
@AutoConfigureTestLocks
class TestingGuideTests {

	@MockitoBean
	Warehouse warehouse;

	@Autowired
	Shipping shipping;

	@Autowired
	Housekeeping housekeeping;

	@Autowired
	TestLocks locks;

	@Test
	void busyLockIsSimulated() {
		// tag::busy[]
		locks.skipWaits();
		locks.holdElsewhere("orders", "42");
		assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> shipping.ship(42));
		// end::busy[]
	}

	@Test
	void waiterGetsTheLockAfterItsRelease() {
		// tag::waiter[]
		RemoteHolder other = locks.holdElsewhere("orders", "42");
		CompletableFuture<String> call = CompletableFuture.supplyAsync(() -> shipping.ship(42));
		await().untilAsserted(() -> assertThat(locks).isWaitedFor("orders", "42"));
		other.release();
		assertThat(call).succeedsWithin(Duration.ofSeconds(10));
		// end::waiter[]
	}

	@Test
	void lostLockIsSimulated() {
		// tag::lost[]
		when(warehouse.send(42)).then((call) -> { // a @MockitoBean
			locks.stall(Duration.ofMinutes(1));
			return "parcel";
		});
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> shipping.ship(42));
		// end::lost[]
	}

	@Test
	void callersDoNotOverlap() {
		// tag::race[]
		LockRace.on(shipping).run(8, (each) -> each.ship(42)).assertAllReturned().assertNoOverlap();
		// end::race[]
	}

	@Test
	void jobRunsForEachDirectCall() {
		// tag::job[]
		housekeeping.sync();
		housekeeping.sync();
		assertThat(locks).acquired("sync").times(2).released();
		// end::job[]
	}

	@Test
	void methodFindsTheLeaseOfAUnitTest() {
		// tag::unit[]
		try (TestLocks locks = new TestLocks(); LockLease lease = locks.registry().acquire(LockRequest.of("backlog"))) {
			new Parcels(warehouse).shipBacklog(List.of(42L)); // calls LockContext.current()
			verify(warehouse).send(42);
		}
		// end::unit[]
	}

}
