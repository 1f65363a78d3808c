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
package dev.distributedlock.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.testsupport.Browser;
import dev.distributedlock.testsupport.Platform;
import dev.distributedlock.testsupport.RedisVersion;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The scenarios of the shop's page in a browser, with two instances and the embedded
 * Redis. The last tests end the instances.
 */
@Tag("proof")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class ShopPageTests {

	private static final String PRODUCT = SeveralInstancesContract.PRODUCT;

	private static final String GREEN = "class=\\\"right\\\"";

	private static final int LAST = Integer.MAX_VALUE;

	private final List<ShopProcess> shops = new ArrayList<>();

	private final int redisPort = Buyers.freePort();

	private final Buyers client = new Buyers(List.of());

	private Path directory;

	private Browser browser;

	@BeforeAll
	void start(@TempDir Path directory) throws IOException {
		RedisVersion.REDIS_6.assumePresent();
		this.browser = Browser.open();
		this.directory = directory;
		List<Integer> ports = List.of(Buyers.freePort(), Buyers.freePort());
		List<String> options = new ArrayList<>(TwoInstancesTests.embeddedRedis(this.redisPort));
		options.add("--shop.work-time=20ms");
		options.add("--shop.instances=http://127.0.0.1:%s,http://127.0.0.1:%s".formatted(ports.get(0), ports.get(1)));
		// One after the other, so that the first one serves the database.
		for (int port : ports) {
			ShopProcess shop = ShopProcess.start(directory, port, options);
			this.shops.add(shop);
			shop.awaitReady();
		}
	}

	@AfterAll
	void stop() throws InterruptedException {
		if (this.browser != null) {
			this.browser.close();
		}
		for (ShopProcess shop : this.shops) {
			shop.close();
		}
	}

	@Test
	void scenarioIsRefusedAfterAReloadAndOnAnotherInstanceWhileOneIsRunning() {
		open(0);
		assertThat(play("twice")).contains("1 sold");
		// The next scenario waits for this buyer before it refills the stock.
		this.client.post(this.shops.get(0).uri(), PRODUCT + "/purchases?holdFor=19s", "");
		awaitLocal("stock", "held");
		click("twice");
		awaitLocal("scenario", "held");
		for (int instance = 0; instance < 2; instance++) {
			open(instance);
			assertThat(play("locked")).contains("Another scenario is running").doesNotContain("sold");
		}
	}

	@Test
	void raceIsGreenOnlyWithTheLock() {
		open(0);
		assertThat(play("unlocked")).contains("oversold").doesNotContain(GREEN);
		assertThat(play("locked")).contains("100 sold, 0 oversold", GREEN);
	}

	@Test
	void raceSaysHowManyBuyersFailedAndWhy() {
		open(0);
		// The line for the lock: a first buyer, the refill, a very slow buyer, the race.
		this.client.post(this.shops.get(0).uri(), PRODUCT + "/purchases?holdFor=5s", "");
		awaitLocal("stock", "held");
		click("locked");
		awaitLocal("stock", "waiting");
		this.client.post(this.shops.get(0).uri(), PRODUCT + "/purchases?holdFor=25s", "").join();
		assertThat(result("locked")).containsPattern("\\d+ of 200 buyers failed")
			.contains("did not get the lock")
			.doesNotContain(GREEN);
	}

	@Test
	void deadlockIsDescribedWithoutItsException() {
		open(0);
		assertThat(play("deadlock")).contains("Alice", "Bob", "deadlock", "completed")
			.doesNotContain("sha256", "did not go as described");
	}

	@Test
	void secondBuyerWaitsForTheFirst() {
		open(0);
		assertThat(play("hold")).contains("98 left").doesNotContain("did not go as described");
	}

	@Test
	void writeOfAPausedInstanceIsRejected() {
		open(0);
		assertThat(play("pause")).contains("nothing was written").doesNotContain("sha256", "did not go as described");
	}

	@Test
	void pausedStoreIsNamedAndIsReallyRestartedLater() throws IOException {
		open(0);
		long redis = redis();
		Platform.signal("-STOP", redis);
		try {
			assertThat(play("twice")).containsIgnoringCase("lock store").doesNotContain("sold");
		}
		finally {
			Platform.signal("-CONT", redis);
		}
		awaitIdle();
		assertThat(play("outage")).contains("98 left").doesNotContain("did not go as described");
		assertThat(ProcessHandle.of(redis)).isEmpty();
	}

	@Test
	@Order(LAST - 1)
	void buyerTakesOverFromAKilledInstance() {
		open(0);
		assertThat(play("kill")).contains("99 left").doesNotContain("did not go as described");
		assertThat(this.shops.get(1).isAlive()).isFalse();
		assertThat(play("kill")).contains("requires a second instance");
	}

	@Test
	@Order(LAST)
	void deadInstanceIsNamedAndItsStockIsNotShownAsCurrent() {
		open(0);
		this.shops.get(0).kill();
		assertThat(play("twice")).contains(this.shops.get(0).uri().getAuthority(), "does not respond")
			.doesNotContain("Failed to fetch");
		this.browser.await("byId('stock').innerText", "The stock is unknown");
	}

	private long redis() throws IOException {
		return Long.parseLong(Files.readString(this.directory.resolve("servers/" + this.redisPort + ".pid")).strip());
	}

	private void open(int instance) {
		this.browser.visit(this.shops.get(instance).uri().toString());
	}

	private String play(String scenario) {
		click(scenario);
		return result(scenario);
	}

	private void click(String scenario) {
		this.browser.evaluate("document.querySelector('[data-scene=" + scenario + "]').click()");
	}

	private String result(String scenario) {
		this.browser.await("String(document.querySelector('[data-scene]').disabled)", "false");
		return this.browser.evaluate("document.querySelector('[data-scene=" + scenario + "] ~ p').innerHTML");
	}

	private void awaitLocal(String lock, String state) {
		Awaitility.await(lock + " is " + state)
			.pollInterval(Duration.ofMillis(10))
			.atMost(Duration.ofMinutes(1))
			.until(() -> !this.client.get(this.shops.get(0).uri(), "/actuator/locks?name=" + lock)
				.get(state)
				.isEmpty());
	}

	@BeforeEach
	void awaitIdle() {
		Awaitility.await("the end of all scenarios")
			.atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.until(() -> this.client.get(this.shops.get(0).uri(), "/actuator/locks?cluster=true")
				.get("stored")
				.isEmpty());
	}

}
