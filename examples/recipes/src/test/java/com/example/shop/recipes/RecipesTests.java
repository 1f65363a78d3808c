package com.example.shop.recipes;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;

import com.example.shop.Baskets;
import com.example.shop.recipes.Donations.Donation;
import com.example.shop.recipes.Donations.Thanks;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.test.AutoConfigureTestLocks;
import dev.distributedlock.test.LockRace;
import dev.distributedlock.test.TestLocks;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.reactor.MonoKt;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Verifies the behavior that the recipes describe.
 */
@SpringBootTest
@AutoConfigureTestLocks
class RecipesTests {

	@Autowired
	private TestLocks locks;

	@Autowired
	private JdbcClient jdbc;

	@AfterEach
	void forgetLeastTimes() {
		this.locks.advance(Duration.ofMinutes(10));
	}

	@Test
	void formIsSubmittedOnce(@Autowired Registrations registrations) {
		UUID form = UUID.randomUUID();
		long number = registrations.register(form, "a@example.org");
		assertThat(registrations.register(form, "a@example.org")).isEqualTo(number);
		assertThat(registrations.register(UUID.randomUUID(), "b@example.org")).isNotEqualTo(number);
		// A new form with an existing address: the unique key rejects it.
		assertThatExceptionOfType(DuplicateKeyException.class)
			.isThrownBy(() -> registrations.register(UUID.randomUUID(), "a@example.org"));
	}

	@Test
	void orderIsPaidOnce(@Autowired Payments payments) {
		LockRace.on(payments).run(8, (each) -> each.pay(42, 100)).assertAllReturned();
		assertThat(count("payment where order_id = 42")).isOne();
		assertThat(payments.pay(42, 100)).isEqualTo("receipt of 42");
		assertThatExceptionOfType(IdempotencyMismatchException.class).isThrownBy(() -> payments.pay(42, 200));
	}

	@Test
	void walletIsDebitedOnceForEachKey(@Autowired Wallets wallets) {
		this.jdbc.sql("insert into account values (7, 1000)").update();
		try {
			LockRace.on(wallets).run(8, (each, caller) -> each.pay("key-" + caller / 2, 7, 100)).assertAllReturned();
			assertThat(wallets.pay("last", 7, 100)).isEqualTo(500);
			try (var outage = this.locks.partition()) {
				this.locks.skipWaits();
				assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> wallets.pay("last", 7, 100));
			}
			assertThat(wallets.pay("last", 7, 100)).isEqualTo(500);
			this.jdbc.sql("update distributed_lock_fence set fence = ? where lock_key = 'wallets:7'").param(Long.MAX_VALUE).update();
			assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> wallets.pay("stale", 7, 100));
			assertThat(count("account where id = 7 and cents = 500")).isOne();
		}
		finally {
			this.jdbc.sql("delete from account where id = 7").update();
		}
	}

	@Test
	void requestWithTheSameKeyIsAnsweredOnce(@Autowired Donations donations) {
		String key = UUID.randomUUID().toString();
		LockRace.on(donations).run(8, (each) -> each.donate(key, new Donation(500))).assertAllReturned();
		assertThat(donations.donate(key, new Donation(500))).isEqualTo(new Thanks(500));
		assertThat(count("donation")).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "/tips,400,1", "/quick-tips,200,3", "/table-tips,400,1" })
	void tipIsSavedOnceForEachKey(String path, int statusWithoutKey, int saved, @Autowired WebApplicationContext context) throws Exception {
		this.jdbc.sql("delete from tip").update();
		MockMvc mvc = MockMvcBuilders.webAppContextSetup(context).build();
		var request = MockMvcRequestBuilders.post(path).contentType("application/json").content("{\"cents\":5}");
		for (int i = 0; i < 2; i++) {
			assertThat(mvc.perform(request).andReturn().getResponse().getStatus()).isEqualTo(statusWithoutKey);
		}
		request.header("Idempotency-Key", "\"" + UUID.randomUUID() + "\"");
		String first = mvc.perform(request).andReturn().getResponse().getContentAsString();
		assertThat(mvc.perform(request).andReturn().getResponse().getContentAsString()).isEqualTo(first).contains("\"id\"");
		assertThat(count("tip")).isEqualTo(saved);
	}

	@Test
	void noMoreIsSoldThanThereIs(@Autowired Sales sales) {
		this.jdbc.sql("insert into product (sku, stock) values ('tea', 5)").update();
		long tea = this.jdbc.sql("select id from product where sku = 'tea'").query(Long.class).single();
		assertThat(LockRace.on(sales).run(8, (each) -> each.sell(tea)).assertNoOverlap().failures()).hasSize(3);
		assertThat(count("product where sku = 'tea' and stock = 0")).isOne();
	}

	@Test
	void saleWithAStaleTokenIsRejected(@Autowired FencedSales sales) {
		this.jdbc.sql("insert into product (id, sku, stock) values (9000, 'mate', 5)").update();
		assertThat(sales.sell(9000)).isEqualTo(4);
		this.jdbc.sql("update distributed_lock_fence set fence = ? where lock_key = 'stock:9000'").param(Long.MAX_VALUE).update();
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> sales.sell(9000));
		assertThat(count("product where sku = 'mate' and stock = 4")).isOne();
	}

	@Test
	void jobCalledByATestIsAnOrdinaryCall(@Autowired NightlyReport report) {
		report.write();
		assertThat(count("report")).isOne();
	}

	@Test
	void messageThatComesTwiceIsDeliveredOnce(@Autowired OrderMessages messages) {
		ConsumerRecord<Long, String> message = new ConsumerRecord<>("orders", 0, 0, 42L, "Main Street 1");
		messages.on(message);
		messages.on(message);
		assertThat(count("delivery where order_id = 42")).isOne();
	}

	@Test
	void quotaAndRateAreKept(@Autowired Quotas quotas) {
		this.jdbc.sql("insert into quota values ('acme', 0, 1)").update();
		assertThat(quotas.use("acme")).isTrue();
		assertThat(quotas.use("acme")).isFalse();
		this.locks.skipWaits();
		long begin = System.nanoTime();
		for (int i = 0; i < 4; i++) {
			assertThat(quotas.rate("EUR")).isPositive();
		}
		// The fourth call waited out the second, which the lock clock skipped.
		Duration waited = this.locks.uses()
			.stream()
			.filter((use) -> use.key().equals(LockKey.of("rate-source")))
			.toList()
			.get(3)
			.waited();
		assertThat(waited.plusNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
	}

	@Test
	void invoicesAreNumberedWithoutGaps(@Autowired Invoices invoices) {
		assertThat(IntStream.range(0, 4).parallel().mapToObj((i) -> invoices.write(7))).doesNotHaveDuplicates();
		assertThat(count("invoice where customer = 7")).isEqualTo(4);
		assertThat(count("invoice where customer = 7 and number = 4")).isOne();
		assertThat(invoices.sendAll()).hasValue(4);
		this.locks.skipWaits();
		this.locks.holdElsewhere("invoice-mails");
		assertThat(invoices.sendAll()).isEmpty();
	}

	@Test
	void oneDeploymentAtATime(@Autowired DeploymentGate gate) throws Exception {
		assertThat(gate.run("production", "sh", "-c", "exit 3")).isEqualTo(3);
		this.locks.skipWaits();
		this.locks.holdElsewhere("deployments", "production");
		assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> gate.run("production", "true"));
		assertThat(gate.run("staging", "true")).isZero();
	}

	@Test
	void oneInstanceLeads(@Autowired LeaderElection leader, @Autowired PriceFeed feed) {
		Awaitility.await("leadership").until(leader::isLeader);
		int before = feed.prices();
		feed.read();
		assertThat(feed.prices()).isGreaterThan(before);
		long term = leader.term().orElseThrow();
		this.locks.expire("price-feed");
		Awaitility.await("the next term").atMost(Duration.ofMinutes(1)).until(() -> leader.term().orElse(term) > term);
	}

	@Test
	void readersWaitForTheWriter(@Autowired Catalogs catalogs) throws IOException {
		catalogs.replace(1, "tea\n", "5\n");
		assertThat(catalogs.read(1)).isEqualTo("tea\n5\n");
		this.locks.skipWaits();
		this.locks.holdElsewhere("catalogs", 1);
		assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> catalogs.read(1));
	}

	@Test
	void threeExportsAtATime(@Autowired Exports exports) {
		LockRace.on(exports).run(8, (each) -> each.export("sales")).assertAllReturned().assertAtMost(3);
	}

	@Test
	void transfersInBothDirectionsKeepTheSum(@Autowired Transfers transfers) {
		this.jdbc.sql("insert into account values (1, 1000), (2, 1000)").update();
		LockRace.on(transfers)
			.run(8, (each, caller) -> each.transfer(1 + caller % 2, 2 - caller % 2, 10))
			.assertAllReturned()
			.assertNoOverlap();
		assertThat(this.jdbc.sql("select sum(cents) from account").query(Long.class).single()).isEqualTo(2000);
	}

	@Test
	void savingsAreNotWithdrawnTwice(@Autowired Savings savings) {
		this.jdbc.sql("insert into account values (3, 1000)").update();
		LockRace.on(savings).run(8, (each) -> each.withdraw(3, 300)).assertAllReturned();
		assertThat(this.jdbc.sql("select cents from account where id = 3").query(Long.class).single()).isEqualTo(100);
	}

	@Test
	void seatIsBookedOnce(@Autowired Seats seats) {
		assertThat(seats.book(12, "Ann").block()).isEqualTo("Ann");
		assertThat(seats.book(12, "Bob").blockOptional()).isEmpty();
		assertThat(this.locks).acquired("seats", 12).times(2).released();
	}

	@Test
	void seatIsOfferedAfterItsWaitingListIsRead(@Autowired BoxOffice boxOffice) {
		assertThat(boxOffice.offer(13).collectList().block()).containsExactly("Ann");
		assertThat(this.locks).acquired("seats", 13).times(4).released();
	}

	@Test
	void suspendingFunctionsAreLocked(@Autowired Baskets baskets) {
		assertThat(MonoKt.<String>mono(EmptyCoroutineContext.INSTANCE, (scope, then) -> baskets.checkOut(1, then))
			.block()).isEqualTo("order of 1");
		assertThat(MonoKt.<String>mono(EmptyCoroutineContext.INSTANCE, (scope, then) -> baskets.pack(1, then))
			.block()).isEqualTo("label of 1");
		assertThat(this.locks).acquired("baskets", 1).times(2).released();
	}

	@Test
	void othersGetTheirLocks(@Autowired Printer printer,
			@Autowired org.springframework.integration.support.locks.LockRegistry<?> integration,
			@Autowired LockProvider provider) throws Exception {
		assertThat(printer.print("bill")).isEqualTo("printed bill");
		assertThat(this.locks).acquired("printer").once().released();
		integration.executeLocked("files", () -> assertThat(this.locks).isHeld("integration", "files"));
		assertThat(this.locks).acquired("integration", "files").once().released();
		LockConfiguration job = new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(1), Duration.ZERO);
		SimpleLock lock = provider.lock(job).orElseThrow();
		assertThat(provider.lock(job)).isEmpty();
		lock.unlock();
		assertThat(this.locks).acquired("job", "report").once().released();
	}

	@Test
	void leaderOfSpringIntegrationIsNotStuckButItsOtherLocksCanBe(@Autowired LockMonitor monitor,
			@Autowired org.springframework.integration.support.locks.LockRegistry<?> integration) throws Exception {
		integration.executeLocked(new DefaultCandidate().getRole(), () -> {
			Lock files = integration.obtain("files");
			files.lock();
			this.locks.advance(Duration.ofMinutes(6));
			assertThat(monitor.overdue()).containsEntry("integration", 1L);
			files.unlock();
		});
	}

	@Test
	void longJobGoesOnWhereItEnded(@Autowired Reindexing reindexing) {
		this.jdbc.sql("insert into checkpoint values ('x050')").update();
		for (int i = 0; i < 250; i++) {
			this.jdbc.sql("insert into product (sku, stock) values (?, 1)").param("x%03d".formatted(i)).update();
		}
		assertThat(reindexing.run()).isTrue();
		assertThat(count("product where indexed and sku like 'x%'")).isEqualTo(199);
		this.locks.holdElsewhere("reindexing");
		assertThat(reindexing.run()).isFalse();
	}

	@Test
	void someThingsNeedNoLock(@Autowired WithoutLock without) {
		this.jdbc.sql("insert into delivery (order_id, address) values (7, 'here')").update();
		assertThat(without.ship(7)).isTrue();
		assertThat(without.ship(7)).isFalse();
		assertThat(without.subscribe("w@example.org")).isTrue();
		assertThat(without.subscribe("w@example.org")).isFalse();
		without.like("tea");
	}

	private int count(String rows) {
		return this.jdbc.sql("select count(*) from " + rows).query(Integer.class).single();
	}

}
