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
package dev.distributedlock.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.observation.LockMetricsAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what Prometheus scrapes from an application with one lock and one job against the
 * alerts, the dashboard and the monitoring guide.
 */
class PrometheusSeriesIntegrationTests {

	private static final Pattern SELECTOR = Pattern.compile("(distributed_lock_\\w+)(\\{[^}]*}|)");

	private static final Pattern LABEL = Pattern.compile("(\\w+)(=~|!~|!=|=)\"([^\"]*)\"");

	private final RedisServer server = RedisServer.shared();

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
				DistributedLockAopAutoConfiguration.class, MetricsAutoConfiguration.class,
				LockMetricsAutoConfiguration.class))
		.withBean(PrometheusMeterRegistry.class, () -> new PrometheusMeterRegistry(PrometheusConfig.DEFAULT))
		.withBean(Shop.class)
		.withPropertyValues("spring.data.redis.url=" + this.server.url(),
				"distributed-lock.key-prefix=" + this.keys.prefix(),
				// The first connection is slow on a busy machine.
				"distributed-lock.command-timeout=20s", "distributed-lock.redis.connect-timeout=20s");

	@AfterEach
	void deleteClaims() {
		claims().forEach((claim) -> this.server.send("DEL", (String) claim));
	}

	// increase() and rate() miss the event with which a series first appears.
	@ParameterizedTest
	@ValueSource(strings = { "alerts.yml", "dashboard.json" })
	void seriesThatAreQueriedExistBeforeTheirFirstEvent(String file) throws IOException {
		List<MatchResult> selectors = SELECTOR.matcher(read("observability/" + file).replace("\\\"", "\""))
			.results()
			// This gauge exists only with an election, and is not read as a rate.
			.filter((selector) -> !selector.group(1).equals("distributed_lock_leader"))
			.toList();
		(file.equals("alerts.yml") ? this.application : withRecommendedBuckets()).run((context) -> {
			Map<String, Double> scrape = scrape(context);
			assertThat(selectors).isNotEmpty().allSatisfy((selector) -> assertStartsAtZero(selector, scrape));
		});
	}

	private static void assertStartsAtZero(MatchResult selector, Map<String, Double> scrape) {
		String meter = selector.group(1);
		List<String> owners = meter.contains("_recoveries_") ? List.of("")
				: meter.contains("_job_") ? List.of("\"report\"") : List.of("\"report\"", "\"insurance.claim\"");
		for (String owner : owners) {
			List<String> series = scrape.keySet()
				.stream()
				.filter((id) -> id.startsWith(meter + "{") && id.contains(owner))
				.toList();
			assertThat(series).as("%s of %s", meter, owner).isNotEmpty();
			// Values with a dollar sign are Grafana variables.
			LABEL.matcher(selector.group(2))
				.results()
				.filter((label) -> !label.group(3).startsWith("$"))
				// Leaves out the series of another kind of lock.
				.filter((label) -> !label.group().equals("lock_store!=\"transaction\""))
				.forEach((label) -> {
					for (String value : label.group(3).split("\\|", -1)) {
						assertThat(series).as(selector.group())
							.anyMatch((id) -> id.contains(label.group(1) + "=\"" + value + "\""));
					}
				});
			if (!meter.matches(".*_job_(next|spacing)_seconds")) {
				assertThat(series).allSatisfy((id) -> assertThat(scrape.get(id)).as(id).isZero());
			}
		}
	}

	@Test
	void seriesAreFewAndTrafficAddsNone() throws IOException {
		withRecommendedBuckets().run((context) -> {
			Map<String, Double> before = scrape(context);
			Shop shop = context.getBean(Shop.class);
			shop.settle(() -> assertThat(CompletableFuture.runAsync(() -> shop.settle(Thread::onSpinWait)))
				.failsWithin(Duration.ofMinutes(1))
				.withThrowableThat()
				.withCauseInstanceOf(LockBusyException.class));
			shop.report();
			shop.report();
			Map<String, Double> after = scrape(context);
			assertThat(after).containsOnlyKeys(before.keySet())
				.containsEntry(attempts("insurance.claim", "acquired"), 1.0)
				.containsEntry(attempts("insurance.claim", "timeout"), 1.0)
				.containsEntry(attempts("report", "acquired"), 1.0)
				.containsEntry(attempts("report", "skipped"), 1.0);
			List<String> series = after.keySet().stream().filter((id) -> id.contains("lock_name")).toList();
			assertThat(20 * series.size()).as("20 locks and 20 jobs").isLessThanOrEqualTo(3000);
			assertThat(20 * series.stream().filter((id) -> !id.contains("_bucket")).count()).as("without buckets")
				.isLessThanOrEqualTo(1200);
		});
	}

	@Test
	void storeErrorOfAClaimIsCountedForItsJob() {
		this.application.run((context) -> {
			Shop shop = context.getBean(Shop.class);
			shop.report();
			for (Object claim : claims()) {
				this.server.send("DEL", (String) claim);
				this.server.send("SADD", (String) claim, "wrong type");
			}
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(shop::report);
			assertThat(scrape(context)).containsEntry(attempts("report", "error"), 1.0);
		});
	}

	private List<?> claims() {
		return (List<?>) Objects
			.requireNonNull(this.server.send("KEYS", this.keys.prefix() + ":*:lock:report:@ScheduledLock:*"));
	}

	private ApplicationContextRunner withRecommendedBuckets() throws IOException {
		String[] properties = read("docs/production/monitoring.md").lines()
			.filter((line) -> line.startsWith("management.metrics.distribution."))
			.toArray(String[]::new);
		assertThat(properties).isNotEmpty();
		return this.application.withPropertyValues(properties);
	}

	private static String attempts(String name, String outcome) {
		return "distributed_lock_attempts_total{lock_name=\"%s\",lock_store=\"redis\",outcome=\"%s\"}".formatted(name,
				outcome);
	}

	private static Map<String, Double> scrape(ApplicationContext context) {
		return context.getBean(PrometheusMeterRegistry.class)
			.scrape()
			.lines()
			.filter((line) -> line.startsWith("distributed_lock"))
			.map((line) -> line.split(" ", 2))
			.collect(Collectors.toMap((sample) -> sample[0], (sample) -> Double.valueOf(sample[1])));
	}

	private static String read(String file) throws IOException {
		return Files.readString(Path.of("../..", file));
	}

	static class Shop {

		/** An ordinary lock, although it is named like the claim of a job. */
		@DistributedLock(name = "insurance.claim", key = "'one'", waitTime = "10ms")
		void settle(Runnable work) {
			work.run();
		}

		@ScheduledLock(name = "report", holdAtLeast = "1h")
		void report() {
		}

	}

}
