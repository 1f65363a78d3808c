package com.example.shop.guides;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.test.AutoConfigureTestLocks;
import dev.distributedlock.test.TestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

/**
 * Verifies what the guides say about their examples.
 */
@SpringBootTest
@AutoConfigureTestLocks
class GuidesTests {

	@MockitoBean
	Warehouse warehouse;

	@Autowired
	Parcels parcels;

	@Autowired
	TestLocks locks;

	@Autowired
	JdbcClient jdbc;

	@Test
	void templateIsOneKey() {
		parcels.resend(new Parcels.Parcel("eu", 42));
		assertThat(locks).acquired("parcels", "eu/42").once().released();
	}

	@Test
	void userInputIsLockedByItsId(@Autowired Counter counter) {
		jdbc.sql("insert into product (id, sku, stock) values (7, 'tea', 1)").update();
		counter.buy("tea");
		assertThat(locks).acquired("stock", 7).once().released();
	}

	@Test
	void busyLockFailsSkipsOrIsTranslated(@Autowired Counter counter) {
		when(warehouse.send(42)).thenReturn("parcel");
		assertThat(parcels.tryToShip(42)).contains("parcel");
		locks.skipWaits();
		locks.holdElsewhere("orders", 42);
		assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> parcels.ship(42)).withMessageContaining("within 2s");
		assertThat(parcels.tryToShip(42)).isEmpty();
		assertThatExceptionOfType(Counter.OrderInUseException.class).isThrownBy(() -> counter.ship(42));
	}

	@Test
	void ownHandlerReplacesTheProblemDetails(@Autowired WebApplicationContext context) {
		locks.skipWaits();
		locks.holdElsewhere("orders", 42);
		assertThat(MockMvcTester.from(context).post().uri("/orders/42/payment")).hasStatus(429).bodyText().contains("BUSY");
	}

	@Test
	void loopEndsWhenTheLockIsLost() {
		when(warehouse.send(1)).then((call) -> {
			locks.stall(Duration.ofMinutes(1));
			return "parcel";
		});
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> parcels.shipBacklog(List.of(1L, 2L)));
		verify(warehouse, never()).send(2);
	}

	@Test
	void futureKeepsItsLock() {
		CompletableFuture<String> sent = new CompletableFuture<>();
		when(warehouse.sendAsync(42)).thenReturn(sent);
		CompletableFuture<String> shipped = parcels.shipAsync(42);
		assertThat(locks).isHeld("orders", 42);
		sent.complete("parcel");
		assertThat(shipped.join()).isEqualTo("parcel");
		assertThat(locks).acquired("orders", 42).once().released();
	}

	@Test
	void detachedLeaseIsReleasedByItsTaskOrAfterARejection(@Autowired Courier courier) {
		CompletableFuture<Runnable> task = new CompletableFuture<>();
		courier.shipLater(42, task::complete);
		assertThat(parcels.tryToShip(42)).isEmpty();
		task.thenAcceptAsync(Runnable::run).join();
		assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(() -> courier.shipLater(42, (rejected) -> {
			throw new RejectedExecutionException();
		}));
		assertThat(locks).acquired("orders", 42).times(2).released();
	}

	@Test
	void jobWaitsForItsFuture(@Autowired Housekeeping housekeeping) {
		when(warehouse.sendAsync(1)).thenReturn(CompletableFuture.failedFuture(new IllegalStateException()));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(housekeeping::sendSamples);
		assertThat(locks).acquired("samples").once().released();
	}

	@Test
	void manualRunSaysWhetherItWasSkipped(@Autowired HousekeepingController controller) {
		assertThat(controller.runNow()).isEqualTo("Done");
		locks.skipWaits();
		locks.holdElsewhere("inventory");
		assertThat(controller.runNow()).isEqualTo("Already running");
	}

	@Test
	void importIsSkippedForTenMinutes(@Autowired Housekeeping housekeeping) {
		locks.advance(Duration.ofMinutes(11));
		clearInvocations(warehouse);
		housekeeping.importData();
		housekeeping.importData();
		verify(warehouse).refresh();
	}

	@Test
	void pollerIsSkippedOnlyWhileAnotherInstancePolls(@Autowired Housekeeping housekeeping) {
		clearInvocations(warehouse);
		housekeeping.poll();
		housekeeping.poll();
		locks.holdElsewhere("poller");
		housekeeping.poll();
		verify(warehouse, times(2)).refresh();
	}

	@Test
	void lockIsHeldUntilItsTransactionEnds(@Autowired Dispatch dispatch, @Autowired TransactionTemplate transactions) {
		transactions.executeWithoutResult((status) -> {
			dispatch.ship(1);
			dispatch.shipSeparately(2);
			assertThat(locks).isHeld("orders", 1).isFree("orders", 2);
		});
		dispatch.shipAll(List.of(2L, 1L));
		assertThat(locks).acquired("orders", 1).times(2).released();
	}

	@Test
	void slowCallIsLockedButOutsideTheTransaction(@Autowired Dispatch dispatch) {
		when(warehouse.send(3)).then((call) -> {
			assertThat(locks).isHeld("orders", 3);
			assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
			return "parcel";
		});
		dispatch.sendAndShip(3);
		verify(warehouse).send(3);
	}

}
