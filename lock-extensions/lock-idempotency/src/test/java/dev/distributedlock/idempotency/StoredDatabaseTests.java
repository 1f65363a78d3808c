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
package dev.distributedlock.idempotency;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.distributedlock.StaleTokenException;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.fencing.FencingGuard;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.testsupport.FixedLease;
import dev.distributedlock.testsupport.StoredSample;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

/**
 * Starts an application on the database that an earlier commit has left: its tables,
 * results, fences and claims of jobs. The names of the nested classes and their members
 * are part of the sample.
 */
class StoredDatabaseTests {

	private static final StoredSample SAMPLE = new StoredSample(StoredSample.COMMIT, "application");

	private static final Instant DUE = Instant.parse("2026-01-01T03:00:00Z");

	private static final Order ORDER = new Order("ä/1", List.of(new Line("tea", new BigDecimal("1.50"))));

	private static final Receipt RECEIPT = new Receipt(new UUID(1, 2), DUE, Map.of("vat", 19L));

	private static final ResponseEntity<Receipt> CREATED = ResponseEntity.created(URI.create("/7")).body(RECEIPT);

	private static final List<String> JOBS = List.of("daily", "frequent", "atRate", "withDelay", "withMinimum");

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(this.url, "sa", ""));

	private final List<String> runs = new ArrayList<>();

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withUserConfiguration(AdaptedSchema.Infrastructure.class, Scheduling.class)
		.withBean(TaskScheduler.class, () -> mock(TaskScheduler.class))
		.withBean(JobClock.class, () -> () -> DUE)
		.withBean(Shop.class, this.runs)
		.withBean(Jobs.class, this.runs)
		.withPropertyValues("spring.datasource.url=" + this.url, "spring.datasource.username=sa",
				"distributed-lock.store=jdbc", "distributed-lock.command-timeout=30s",
				"distributed-lock.instance-name=shop-" + UUID.randomUUID(),
				"distributed-lock.jdbc.initialize-schema=always",
				"distributed-lock.fencing.jdbc.initialize-schema=always");

	@AfterEach
	void dropDatabase() {
		this.database.execute("shutdown");
	}

	@Test
	void sampleOfAnEarlierCommitIsKept() {
		if (StoredSample.isBeingWritten()) {
			this.application.run(this::callEverything);
			assertThat(this.runs).hasSize(4 + JOBS.size());
			SAMPLE.write("script", script());
			SAMPLE.write("written", Map.of("at", Instant.now().toString()));
			return;
		}
		restore();
		this.application.run((context) -> {
			Shop shop = context.getBean(Shop.class);
			FencingGuard guard = context.getBean(FencingGuard.class);
			assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> shop.write(guard, 6));
			callEverything(context);
			assertThatExceptionOfType(ResultNotReplayableException.class).isThrownBy(() -> shop.export("key"));
			assertThatExceptionOfType(IdempotencyMismatchException.class)
				.isThrownBy(() -> shop.pay("key", new Order("ä/1", List.of())));
		});
		assertThat(this.runs).as(StoredSample.DATA_OUTLIVES_A_RELEASE).isEmpty();
	}

	/** Otherwise, the other test would also pass if the calls had no effect at all. */
	@Test
	void everythingRunsOnceTheRowsAreDeleted() {
		restore();
		List.of("distributed_lock", "distributed_lock_result")
			.forEach((table) -> this.database.execute("delete from " + table));
		this.application.run(this::callEverything);
		assertThat(this.runs).containsAll(JOBS).contains("pay", "create", "cancel");
	}

	private void callEverything(ApplicationContext context) throws NoSuchMethodException {
		Shop shop = context.getBean(Shop.class);
		assertThat(shop.pay("key", ORDER)).isEqualTo(RECEIPT);
		assertThat(shop.create("key")).isEqualTo(CREATED);
		shop.cancel("key");
		if (StoredSample.isBeingWritten()) {
			shop.export("key");
		}
		shop.write(context.getBean(FencingGuard.class), 7);
		for (String job : JOBS) {
			new ScheduledMethodRunnable(context.getBean(Jobs.class), job).run();
		}
	}

	private Map<String, String> script() {
		Map<String, String> script = new TreeMap<>();
		this.database.queryForList("script simple nopasswords nosettings", String.class)
			.stream()
			.filter((statement) -> !statement.startsWith("--") && !statement.startsWith("CREATE USER"))
			.forEach((statement) -> script.put(String.format(Locale.ROOT, "%03d", script.size()), statement));
		return script;
	}

	/** Moves the times, as if the sample had just been written. */
	private void restore() {
		SAMPLE.read("script").values().forEach(this.database::execute);
		long age = Duration.between(Instant.parse(SAMPLE.read("written").get("at")), Instant.now()).toMillis();
		this.database.update("update distributed_lock set held_since = held_since + ?, held_until = held_until + ? "
				+ "where held_until > 0", age * 1_000, age * 1_000);
		this.database.update("update distributed_lock_result set expires_at = expires_at + ?", age);
	}

	record Order(String id, List<Line> lines) {
	}

	record Line(String article, BigDecimal price) {
	}

	record Receipt(UUID id, Instant at, Map<String, Long> rates) {
	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Shop {

		private final List<String> runs;

		Shop(List<String> runs) {
			this.runs = runs;
		}

		@Transactional
		@Idempotent(name = "pay", key = "#key")
		public Receipt pay(String key, Order order) {
			this.runs.add("pay");
			return RECEIPT;
		}

		@Transactional
		@Idempotent(name = "create", key = "#key")
		public ResponseEntity<Receipt> create(String key) {
			this.runs.add("create");
			return CREATED;
		}

		@Transactional
		@Idempotent(name = "cancel", key = "#key")
		public void cancel(String key) {
			this.runs.add("cancel");
		}

		/** Its result is too large to be stored. */
		@Transactional
		@Idempotent(name = "export", key = "#key")
		public String export(String key) {
			this.runs.add("export");
			return "x".repeat(ResultJson.LARGEST);
		}

		@Transactional
		public void write(FencingGuard guard, long token) {
			guard.check(FencingToken.of(FixedLease.of("stock", "ä/1", token)));
		}

	}

	static class Jobs {

		private final List<String> runs;

		Jobs(List<String> runs) {
			this.runs = runs;
		}

		@Scheduled(cron = "0 0 3 * * *", zone = "UTC")
		@ScheduledLock(name = "daily")
		public void daily() {
			this.runs.add("daily");
		}

		@Scheduled(cron = "0 * * * * *", zone = "UTC")
		@ScheduledLock
		public void frequent() {
			this.runs.add("frequent");
		}

		@Scheduled(fixedRateString = "PT6H")
		@ScheduledLock(name = "rate")
		public void atRate() {
			this.runs.add("atRate");
		}

		@Scheduled(fixedDelayString = "PT6H")
		@ScheduledLock(name = "delay")
		public void withDelay() {
			this.runs.add("withDelay");
		}

		/** Has no schedule, so that only its minimum hold time prevents a run. */
		@ScheduledLock(name = "minimum", holdAtLeast = "1h")
		public void withMinimum() {
			this.runs.add("withMinimum");
		}

	}

}
