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
package dev.distributedlock.live;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.Browser;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the live page in a browser.
 */
@Tag("merge")
class LivePageIntegrationTests {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static Browser browser;

	@BeforeAll
	static void openBrowser() throws IOException {
		browser = Browser.open();
	}

	@AfterAll
	static void closeBrowser() throws InterruptedException {
		if (browser != null) {
			browser.close();
		}
	}

	@AfterEach
	void resetViewport() {
		browser.send("Emulation.clearDeviceMetricsOverride", "{}");
	}

	@Test
	void eventsAppearOnThePageUnlessItIsPaused() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", "alice")).close();
			browser.await("document.getElementById('feed').innerText", "orders");
			assertThat(browser
				.evaluate("document.getElementById('pause').click(); document.getElementById('state').innerText"))
				.contains("paused");
			context.getBean(LockRegistry.class).acquire(LockRequest.of("stock", "grinder")).close();
			browser.evaluate("document.getElementById('pause').click()");
			browser.await("document.getElementById('feed').innerText", "stock");
			assertThat(browser.evaluate("document.cookie = 'XSRF-TOKEN=a%2Bb'; csrf()['X-XSRF-TOKEN']"))
				.contains("\"a+b\"");
		}
	}

	@Test
	void pageForgetsManyLocksTogetherWithWhatItHasDrawnOfThem() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			String drawn = "draw(); String(document.getElementById('lanes').childElementCount)";
			assertThat(browser
				.evaluate("for (let i = 0; i < 600; i++) laneOf('a', 'a:' + i).callers.set(own, 1);" + drawn))
				.contains("\"8\"");
			assertThat(browser.evaluate("combine();" + drawn)).contains("\"0\"");
		}
	}

	@Test
	void jobIsListedWithItsLastRunInsteadOfItsClaims() {
		try (ConfigurableApplicationContext context = application().sources(Report.class).run()) {
			show(context);
			browser.await("document.getElementById('jobs').innerText", "failed after");
			assertThat(browser.evaluate("document.body.innerText"))
				.contains("Report.write()", "fixedRate PT1H", "IllegalStateException")
				.doesNotContain(".claim");
			browser.await("document.getElementById('held').innerText", "\"0 held");
		}
	}

	@Test
	void transactionScopedLockIsShownNeitherAsFreeNorWithALease() {
		LockDefinitions savings = () -> List.of(new LockDefinition("savings", "Bank.withdraw", "#id", LockOptions.NONE,
				new LockDefinition.Behavior(1, false, "THROW"), LockKey.of("savings"), true));
		try (ConfigurableApplicationContext context = application()
			.initializers((starting) -> starting.getBeanFactory().registerSingleton("savings", savings))
			.run()) {
			show(context);
			browser.await("byId('held').innerText", "0 held in the store");
			assertThat(browser.evaluate("byId('declared').textContent")).contains("database transaction", "wait time")
				.doesNotContain("lease time", "renewed", "overdue");
			assertThat(browser.evaluate("String(definitionOf({ name: 'savings' }))")).contains("undefined");
			browser.evaluate("byId('query').value = 'savings'; byId('search').requestSubmit()");
			browser.await("byId('note').innerText", "database");
		}
	}

	@Test
	void pageFollowsClockAdjustments() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			browser.evaluate("reporters.get(own).offset -= 3600000");
			browser.await("String(Math.abs(Date.now() + reporters.get(own).offset - now()) < 1800000)", "\"true\"");
		}
	}

	@Test
	void storeTimeoutIsNotShownAsApplicationOutage() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			browser.evaluate("{ const real = fetch; fetch = (path, options) => /cluster/.test(path) "
					+ "? Promise.reject(new DOMException('', 'TimeoutError')) : real(path, options); }");
			browser.await("document.getElementById('state').innerText", "store unavailable");
		}
	}

	@Test
	void rejectedSearchIsShownNeitherAsAnOutageNorAsAFreeLock() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			browser.evaluate("{ const real = fetch; fetch = (path, options) => /cluster|orders/.test(path) "
					+ "? Promise.resolve(new Response('', { status: 429 })) : real(path, options); }"
					+ "byId('query').value = 'orders'; byId('search').requestSubmit()");
			browser.await("document.body.innerText", "The search has not run");
			browser.await("byId('notices').innerText", "Too many requests");
			assertThat(browser.evaluate("byId('state').innerText")).contains("UP");
		}
	}

	@Test
	void callersWithPlacesOfTheirOwnInTheQueueAreCountedOnce() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			String waiting = "queue({ callers: new Map([[own, 3]]), waiters: %s }).map((waiter) => waiter === own ? 'here' : waiter).join()";
			assertThat(browser.evaluate(waiting.formatted("[own, 'other', own, own]")))
				.contains("\"here,other,here,here\"");
			assertThat(browser.evaluate(waiting.formatted("['other', own]"))).contains("\"other,here,here,here\"");
			assertThat(browser.evaluate(waiting.formatted("[]"))).contains("\"here,here,here\"");
		}
	}

	@ParameterizedTest
	@CsvSource({ "distributed-lock.revocation.enabled, false", "management.endpoint.locks.access, read-only",
			"management.endpoint.locks.roles, ''" })
	void missingSettingIsShownInsteadOfTheRevocationForm(String property, String value) {
		try (ConfigurableApplicationContext context = withRevocation().run("--" + property + "=" + value)) {
			show(context);
			assertThat(browser.evaluate("revocation(laneOf('a', 'a:1')).outerHTML")).contains(property)
				.doesNotContain("button");
		}
	}

	@Test
	void lockOfUnknownNameIsRevokedByItsFingerprint() {
		try (ConfigurableApplicationContext context = withRevocation().run()) {
			show(context);
			String sent = browser.evaluate("{ const lane = laneOf(null, 'sha256/01234567'), real = fetch; let path; "
					+ "lane.holders = [{ token: '7' }]; const form = revocation(lane).querySelector('form'); "
					+ "form.querySelector('input').value = '7'; "
					+ "fetch = (to) => { path = to; return Promise.reject(); }; "
					+ "form.dispatchEvent(new Event('submit', { cancelable: true })); fetch = real; path }");
			assertThat(sent).containsPattern("locks/[^/?]+\\?identity=sha256%2F01234567&token=7");
		}
	}

	@Test
	void longHoldOfAnotherInstanceIsShownAmongThousandsOfLocks() {
		AtomicLong skipped = new AtomicLong();
		LockStore store = new InMemoryLockStore(() -> System.nanoTime() + skipped.get());
		Consumer<LockKey> hold = (key) -> holdElsewhere(store, key);
		hold.accept(LockKey.of("orders", "alice"));
		skipped.set(Duration.ofMinutes(20).toNanos());
		IntStream.range(0, 5000).forEach((order) -> hold.accept(LockKey.of("orders", order)));
		hold.accept(LockKey.of("stock", "grinder"));
		try (ConfigurableApplicationContext context = application()
			.initializers((it) -> it.getBeanFactory().registerSingleton("store", store))
			.run()) {
			show(context);
			String lanes = "document.getElementById('lanes').innerText";
			browser.await(lanes, "8314733eheld for 2");
			String find = "byId('query').value = '%s'; byId('search').requestSubmit()";
			browser.evaluate(find.formatted("stock"));
			browser.await(lanes, "stock");
			assertThat(browser.evaluate(lanes)).doesNotContain("8314733e");
			browser.evaluate(find.formatted("orders:sha256/8314733e"));
			browser.await(lanes, "8314733e");
			assertThat(browser.evaluate("document.body.innerHTML")).doesNotContain("alice", "grinder");
		}
	}

	@Test
	void lockDetailsFitAPhoneAndOpenWithTheKeyboard() {
		try (ConfigurableApplicationContext context = start()) {
			browser.send("Emulation.setDeviceMetricsOverride",
					"{\"width\":390,\"height\":844,\"deviceScaleFactor\":1,\"mobile\":true}");
			show(context);
			context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", "alice")).close();
			browser.await("String(document.querySelectorAll('.name').length)", "\"1\"");
			browser.evaluate("document.querySelector('#search button').focus()");
			browser.press("Tab", 9, "");
			assertThat(browser.evaluate("document.activeElement.innerText")).contains("orders");
			browser.press("Enter", 13, "\\r");
			browser.await("document.querySelector('.panel').innerText", "Current holders");
			browser.evaluate("document.querySelectorAll('details').forEach((part) => part.open = true)");
			assertThat(browser.evaluate("String(document.documentElement.scrollWidth)")).contains("\"390\"");
		}
	}

	@Test
	void barsOverlapOnlyIfHoldsAreSharedOrALockWasLost() throws IOException {
		try (ConfigurableApplicationContext context = application()
			.run("--management.endpoint.lockspage.instances=http://127.0.0.1:1")) {
			show(context);
			browser
				.evaluate(new ClassPathResource("timelines.js", getClass()).getContentAsString(StandardCharsets.UTF_8));
			browser.await("timeline('skewed')", "2 colors");
			SoftAssertions.assertSoftly((softly) -> Map
				.of("dense", "in turn, 1 colors", "slow-release", "in turn, 1 colors", "skewed", "in turn, 2 colors",
						"open", "in turn, 2 colors", "writers", "in turn, 1 colors", "permits", "stacked, 1 colors",
						"lost", "in turn, 2 colors, hatched below the next holder", "unaware",
						"in turn, 2 colors, hatched below the next holder")
				.forEach((lock, expected) -> softly.assertThat(browser.evaluate("timeline('" + lock + "')"))
					.as(lock)
					.contains('"' + expected + '"')));
		}
	}

	@Test
	void holderThatHasStoppedRenewingIsReported() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			String feed = browser.evaluate(
					"""
							definitions = [{ name: 'stock', options: { leaseTime: 'PT10S' } }];
							for (const [instance, remaining] of [['healthy', 'PT7S'], ['paused', 'PT4S']]) {
								reportMissedRenewal({ name: 'stock', waiters: ['other'] }, { instance, remaining, heldFor: 'PT6S' }, {});
							}
							document.getElementById('feed').innerText""");
			assertThat(feed).contains("paused has stopped renewing").doesNotContain("healthy");
		}
	}

	@Test
	void holdsAndWaitersOfAListedInstanceAreShown() {
		LockRequest stock = LockRequest.of("stock", "grinder").waitTime(PATIENCE);
		try (ConfigurableApplicationContext other = application().run("--distributed-lock.instance-name=shop-2",
				"--management.endpoints.web.cors.allowed-origin-patterns=http://localhost:[*]",
				"--management.endpoints.web.cors.allow-credentials=true");
				ConfigurableApplicationContext context = application()
					.run("--management.endpoint.lockspage.instances=" + origin(other))) {
			// The instances share no store, so the page can only know this from shop-2.
			LockRegistry locks = other.getBean(LockRegistry.class);
			locks.acquire(stock).close();
			LockLease holder = locks.acquire(stock).detach();
			List<CompletionStage<Void>> waiters = Stream
				.generate(() -> locks.acquireAsync(stock).thenAccept(LockLease::close))
				.limit(3)
				.toList();
			show(context);
			browser.await("document.getElementById('lanes').innerText", "3 waiting");
			browser.await("document.getElementById('lanes').textContent", "shop-2, token " + holder.token());
			holder.close();
			waiters.forEach((waiter) -> waiter.toCompletableFuture().join());
			browser.await("document.getElementById('waiting').innerText", "\"0 waiting");
			assertThat(browser.evaluate("document.getElementById('feed').innerText")).contains("shop-2");
		}
	}

	@Test
	void timeSinceTheLastPollIsShownAsUnknown() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", "alice")).close();
			browser.await("byId('lanes').innerText", "orders");
			// Skips the next poll, and twelve seconds.
			browser.await("String(!busy && (clearTimeout(timer), true))", "true");
			browser.evaluate(
					"{ const real = performance.now.bind(performance); performance.now = () => real() + 12000; }");
			browser.await("String(byId('lanes').childElementCount)", "\"0\"");
			assertThat(browser.evaluate("byId('quiet').innerText")).contains("unknown").doesNotContain("No lock was");
			assertThat(browser.evaluate("byId('instances').innerText")).containsPattern("data is [\\d.]+ s old");
			assertThat(browser.evaluate("byId('held').innerText")).contains("0 held at the last poll");
			assertThat(browser.evaluate(
					"String(byId('axis').querySelector('.unknown').getBBox().width / byId('axis').clientWidth > .99)"))
				.contains("true");
		}
	}

	@Test
	void eventsThatWereDroppedBeforeAPollAreShownAsUnknown() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			browser.evaluate("byId('pause').click()");
			browser.await("String(busy)", "false");
			LockRegistry locks = context.getBean(LockRegistry.class);
			IntStream.range(0, LockEventRing.SIZE).forEach((i) -> locks.acquire(LockRequest.of("orders", 1)).close());
			browser.evaluate("byId('pause').click()");
			browser.await("byId('lanes').innerText", "orders");
			assertThat(browser.evaluate("String(!!document.querySelector('#lanes .unknown'))")).contains("true");
		}
	}

	@Test
	void deniedAccessIsShownNeitherAsNoActivityNorWithTheFormerNumbers() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			browser.evaluate("fetch = () => Promise.resolve(new Response('', { status: 401 }))");
			browser.await("byId('notices').innerText", "Holders, waiters and options cannot be shown");
			browser.await("byId('notices').innerText", "'lockevents' endpoint was denied");
			assertThat(browser.evaluate("document.body.innerText")).doesNotContain("0 held", "0 waiting", "UP",
					"No lock was used");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "stock", "sto", "stock 4563b39c", "4563b39c", "stock:sha256/4563b39c" })
	void searchFindsALockThatIsAcquiredAfterIt(String query) {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			LockRegistry locks = context.getBean(LockRegistry.class);
			find(query);
			browser.await("byId('note').innerText", "No such lock is held");
			browser.evaluate("search.due = Infinity");
			try (LockLease other = locks.acquire(LockRequest.of("orders", "alice"));
					LockLease lease = locks.acquire(LockRequest.of("stock", "coffee-grinder"))) {
				browser.await("byId('held').innerText", "2 held");
				assertThat(browser.evaluate("byId('lanes').innerText")).contains(lease.name())
					.doesNotContain(other.name());
				assertThat(browser.evaluate("byId('note').innerText")).contains("\"value\":\"\"");
			}
		}
	}

	@Test
	void searchOfALargeStoreAcceptsALabelAndAPartOfAKnownName() {
		LockStore store = new InMemoryLockStore();
		IntStream.range(0, 5000).forEach((order) -> holdElsewhere(store, LockKey.of("orders", order)));
		holdElsewhere(store, LockKey.of("stock", "coffee-grinder"));
		try (ConfigurableApplicationContext context = application()
			.initializers((it) -> it.getBeanFactory().registerSingleton("store", store))
			.run("--distributed-lock.locks.stock.wait-time=20s")) {
			show(context);
			for (String query : List.of("stock 4563b39c", "sto")) {
				find(query);
				browser.await("byId('lanes').innerText", "4563b39c");
				find("<b>tea");
				browser.await("byId('note').innerText", "No lock named '<b>tea' was held");
			}
		}
	}

	@Test
	void lockThatCodeAcquiresShowsItsConfiguredOptions() {
		try (ConfigurableApplicationContext context = application().run(
				"--distributed-lock.locks.bank-account.wait-time=42s",
				"--distributed-lock.locks.bank-account.max-waiting=7");
				LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("bankAccount", "bob"))) {
			show(context);
			browser.await("byId('lanes').innerText", lease.name());
			assertThat(browser.evaluate("document.querySelector('.name').click(); byId('lanes').innerText"))
				.contains("42 s, from distributed-lock.locks.bank-account", "7, from")
				.doesNotContain("lease time");
		}
	}

	@Test
	void waitersInTheHeaderAreTheSumOfThoseOfTheInstances() {
		try (ConfigurableApplicationContext context = start()) {
			show(context);
			browser.evaluate(
					"""
							{ const real = fetch; fetch = async (path, options) => !/cluster/.test(path) ? real(path, options) : Response.json({
								...await (await real(path, options)).json(), instances: [own, 'shop-2'],
								waiting: [{ name: 'stock', key: 'stock:1' }],
								stored: [{ key: 'stock:1', holders: [], waiters: ['shop-2', own, 'shop-2'] }] }); }""");
			browser.await("byId('waiting').innerText", "3 waiting");
			assertThat(browser.evaluate("byId('instances').innerText")).contains("1 waiting", "at least 2 waiting");
			assertThat(browser.evaluate("byId('waiting').innerText")).contains("at least 3 waiting");
		}
	}

	private static void holdElsewhere(LockStore store, LockKey key) {
		store.acquire(new AcquireCommand(key, key.value(), "shop-2", Duration.ofHours(1), false));
	}

	private static void find(String query) {
		browser.evaluate("byId('query').value = '" + query + "'; byId('search').requestSubmit()");
	}

	private static void show(ConfigurableApplicationContext context) {
		browser.visit(origin(context) + "/actuator/lockspage");
		browser.await("document.getElementById('state').innerText", "UP");
	}

	private static String origin(ConfigurableApplicationContext context) {
		return "http://localhost:" + context.getEnvironment().getProperty("local.server.port");
	}

	private static ConfigurableApplicationContext start() {
		return application().run();
	}

	private static SpringApplicationBuilder withRevocation() {
		return application().properties("distributed-lock.revocation.enabled=true",
				"management.endpoint.locks.access=unrestricted", "management.endpoint.locks.roles=OPERATOR");
	}

	private static SpringApplicationBuilder application() {
		return new SpringApplicationBuilder(Application.class).properties("server.port=0",
				"management.endpoints.web.exposure.include=locks,lockevents,lockspage",
				"distributed-lock.store=in-memory", "spring.main.web-application-type=servlet",
				"spring.main.banner-mode=off");
	}

	@Configuration(proxyBeanMethods = false)
	// Its health check would query a server.
	@EnableAutoConfiguration(
			excludeName = "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration")
	static class Application {

	}

	@EnableScheduling
	static class Report {

		@Scheduled(fixedRate = 3_600_000)
		@ScheduledLock(name = "report")
		public void write() {
			throw new IllegalStateException("planned by test");
		}

	}

}
