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
package dev.distributedlock.sample.demo;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.sample.RejectedException;
import dev.distributedlock.sample.Work;
import dev.distributedlock.sample.demo.Reply.Kind;
import dev.distributedlock.sample.embedded.Outage;
import dev.distributedlock.sample.product.Inventory;
import dev.distributedlock.sample.product.PurchaseService;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.util.StringUtils;

/**
 * <strong>Demo only.</strong> The scenarios of the shop's page. Each refills the stock,
 * sends buyers over HTTP, and counts the sales, so two at a time would falsify each
 * other's results. They therefore share a lock. They run here rather than in the browser,
 * so that the lock lasts as long as the scenario, even if the page is closed.
 */
@Service
class Scenarios {

	static final String LOCK = "scenario";

	private static final String SERVES_DATABASE = "select client_addr is null from information_schema.sessions "
			+ "where session_id = session_id()";

	private final Instances instances;

	private final PurchaseService purchases;

	private final Inventory inventory;

	private final Outage outage;

	private final ObjectProvider<LockMonitor> monitor;

	private final JdbcClient database;

	private final Work work;

	Scenarios(Instances instances, PurchaseService purchases, Inventory inventory, Outage outage,
			ObjectProvider<LockMonitor> monitor, JdbcClient database, Work work) {
		this.instances = instances;
		this.purchases = purchases;
		this.inventory = inventory;
		this.outage = outage;
		this.monitor = monitor;
		this.database = database;
		this.work = work;
	}

	/** Sends many buyers at the same time, spread across all instances. */
	@DistributedLock(name = LOCK)
	public Race race(String sku, int buyers, boolean locked) {
		this.purchases.refill(sku);
		List<URI> sellers = this.instances.all();
		String path = (locked ? "/api" : "/api/unlocked") + "/products/" + sku + "/purchases";
		long start = System.nanoTime();
		List<Reply> replies = join(IntStream.range(0, buyers)
			.mapToObj((buyer) -> this.instances.post(sellers.get(buyer % sellers.size()).resolve(path))));
		long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
		long bought = replies.stream().filter((reply) -> reply.is(Kind.DONE)).count();
		long rejected = replies.stream().filter((reply) -> reply.is(Kind.SOLD_OUT)).count();
		Map<String, Long> failures = replies.stream()
			.filter((reply) -> !reply.is(Kind.DONE) && !reply.is(Kind.SOLD_OUT))
			.collect(Collectors.groupingBy(Reply::description, TreeMap::new, Collectors.counting()));
		return new Race(locked, buyers, bought, rejected, buyers - bought - rejected, failures, millis, sellers,
				this.inventory.level(sku));
	}

	/** Runs a scenario, and compares its outcome with what the page promises. */
	@DistributedLock(name = LOCK)
	public Result play(String sku, Scenario scenario) {
		this.purchases.refill(sku);
		return switch (scenario) {
			case TWICE -> doubleClick(sku);
			case HOLD -> overtake(sku, buy(this.instances.self(), sku, "?holdFor=5s"), Kind.DONE);
			case DEADLOCK -> deadlock();
			case PAUSE -> overtake(sku, buy(victim(), sku, "?holdFor=1s&accident=PAUSE"), Kind.FENCED);
			case KILL -> overtake(sku, buy(victim(), sku, "?holdFor=1s&accident=KILL"), Kind.DISCONNECTED);
			case OUTAGE -> restartStore(sku);
		};
	}

	private Result doubleClick(String sku) {
		String order = UUID.randomUUID().toString();
		List<Reply> clicks = join(
				Stream.generate(() -> buy(this.instances.self(), sku, "", "Idempotency-Key", order)).limit(2));
		int sold = this.inventory.level(sku).sold();
		boolean same = clicks.get(0).is(Kind.DONE) && clicks.get(0).body().equals(clicks.get(1).body());
		return new Result(same && sold == 1,
				sold + " sold. " + clicks.stream()
					.map((click) -> click.is(Kind.DONE) ? "Receipt: " + click.body().path("left") + " left, token "
							+ click.body().path("token") + "." : "One click " + click.description() + ".")
					.collect(Collectors.joining(" ")));
	}

	/** Sends a second buyer while the first one holds the lock. */
	private Result overtake(String sku, CompletableFuture<Reply> holder, Kind expected) {
		awaitHeld(sku, holder);
		return compare(sku, holder, expected, buy(this.instances.self(), sku, ""));
	}

	private Result restartStore(String sku) {
		this.outage.ensurePossible();
		CompletableFuture<Reply> holder = buy(this.instances.self(), sku, "?holdFor=7s");
		awaitHeld(sku, holder);
		CompletableFuture<Reply> buyer = buy(this.instances.self(), sku, "");
		try {
			this.outage.happen();
		}
		finally {
			// Even after a failure, these buyers must not reach into the next scenario.
			CompletableFuture.allOf(holder, buyer).join();
		}
		return compare(sku, holder, Kind.DONE, buyer);
	}

	private Result compare(String sku, CompletableFuture<Reply> first, Kind expected, CompletableFuture<Reply> second) {
		Reply holder = first.join();
		Reply buyer = second.join();
		int sold = this.inventory.level(sku).sold();
		return new Result(holder.is(expected) && buyer.is(Kind.DONE) && sold == ((expected == Kind.DONE) ? 2 : 1),
				sold + " sold. " + describe("The holder", holder) + " " + describe("The second buyer", buyer));
	}

	private Result deadlock() {
		List<URI> all = this.instances.all();
		List<Reply> transfers = join(
				Stream.of(this.instances.post(all.get(0).resolve("/api/transfers?from=alice&to=bob")),
						this.instances.post(all.get(all.size() - 1).resolve("/api/transfers?from=bob&to=alice"))));
		boolean responded = transfers.stream().allMatch((transfer) -> transfer.is(Kind.DONE));
		long done = transfers.stream().filter((transfer) -> transfer.body().path("done").asBoolean(false)).count();
		return new Result(responded && done == 1,
				describeTransfer("alice", transfers.get(0)) + " " + describeTransfer("bob", transfers.get(1)));
	}

	private URI victim() {
		URI other = this.instances.others()
			.stream()
			.findFirst()
			.orElseThrow(() -> rejected("This requires a second instance. Start one with SERVER_PORT=8081"));
		if (!this.database.sql(SERVES_DATABASE).query(Boolean.class).single()) {
			throw rejected(
					"The database runs in the instance that was started first. Use the page of that one: " + other);
		}
		return other;
	}

	private CompletableFuture<Reply> buy(URI instance, String sku, String query, String... headers) {
		return this.instances.post(instance.resolve("/api/products/" + sku + "/purchases" + query), headers);
	}

	/**
	 * Waits until the lock is held on any instance, or the holder's request has ended.
	 */
	private void awaitHeld(String sku, CompletableFuture<Reply> holder) {
		try {
			while (!holder.isDone() && this.monitor.stream()
				.allMatch((locks) -> locks.findHolder(LockKey.of("stock", sku)).isEmpty())) {
				this.work.perform(Duration.ofMillis(50));
			}
		}
		catch (RuntimeException ex) {
			holder.join();
			throw ex;
		}
	}

	private static List<Reply> join(Stream<CompletableFuture<Reply>> requests) {
		// All requests are sent before the first one is awaited.
		return requests.toList().stream().map(CompletableFuture::join).toList();
	}

	private static String describe(String who, Reply reply) {
		return who + " " + reply.description() + after(reply)
				+ (reply.is(Kind.DONE) ? ", " + reply.body().path("left") + " left." : ".");
	}

	private static String describeTransfer(String from, Reply reply) {
		String subject = StringUtils.capitalize(from) + "'s transfer";
		if (!reply.is(Kind.DONE)) {
			return describe(subject, reply);
		}
		return subject + " on " + reply.body().path("instance").asString("")
				+ (reply.body().path("done").asBoolean(false) ? " completed" : " was aborted to end the deadlock")
				+ after(reply) + ".";
	}

	private static String after(Reply reply) {
		return String.format(Locale.ROOT, " (after %.1f s)", reply.took().toMillis() / 1000.0);
	}

	private static RejectedException rejected(String detail) {
		return new RejectedException(HttpStatus.CONFLICT, "Not possible now", detail);
	}

	/** The scenarios other than races. */
	enum Scenario {

		TWICE, HOLD, DEADLOCK, PAUSE, KILL, OUTAGE

	}

	/**
	 * The result of a scenario.
	 *
	 * @param asDescribed whether it went as the page describes it
	 * @param text what happened
	 */
	record Result(boolean asDescribed, String text) {
	}

}
