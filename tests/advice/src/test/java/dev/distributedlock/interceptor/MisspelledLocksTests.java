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
package dev.distributedlock.interceptor;

import java.util.Map;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for names and keys that differ from what their author has meant. */
@ExtendWith(OutputCaptureExtension.class)
class MisspelledLocksTests {

	@ParameterizedTest
	@ValueSource(strings = { "'order-#id'", "'#id'", "'order#id'", "'order-' + '#id'", "#shop + ':#id'", "#{#shop}/#id",
			"'#id/' + '#id'", "'order-#p1'", "'order-#id/' + #idea", "{'a-#id', #shop}" })
	void parameterWithinQuotesFailsAtStartup(String key) {
		LockedBeans.startFails(with(Map.of("key", key)), Orders.class, "pay(String, long, int)", "in a constant",
				"order-#{#");
	}

	@ParameterizedTest
	@ValueSource(strings = { "'order-{id}'", "#{#shop}/{id}", "#shop + '#id'" })
	void constantThatMayMeanAParameterCausesAWarning(String key, CapturedOutput output) {
		with(Map.of("key", key)).withBean(Orders.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce("has 'id' in a constant");
	}

	@ParameterizedTest
	@ValueSource(strings = { "'{shop}:' + #id", "eu:{shop}:#{#id}", "'#id=' + #id", "'#id=' + #p1", "'order#' + #id",
			"'#other'" })
	void constantThatResemblesAParameterIsAccepted(String key, CapturedOutput output) {
		with(Map.of("key", key)).withBean(Orders.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void sumWithAnOffsetIsAccepted(CapturedOutput output) {
		with(Map.of()).withBean(Slots.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("WARN");
	}

	@ParameterizedTest
	@ValueSource(strings = { "orders ", " orders", "orders\n", "orders\u00A0", "\uFEFForders" })
	void paddedNameFailsAtStartup(String name) {
		LockedBeans.startFails(with(Map.of("name", name)), Orders.class, "pay(String, long, int)", "${name:orders}",
				"Write 'orders'");
	}

	@ParameterizedTest
	@ValueSource(classes = { PaddedName.class, PaddedJob.class })
	void paddedConstantFailsAtStartup(Class<?> bean) {
		LockedBeans.startFails(with(Map.of()), bean, "run()", "Write 'nightly'");
	}

	@ParameterizedTest
	@ValueSource(classes = { RegionInName.class, RegionInKey.class })
	void paddedValueOfAPlaceholderFailsAtStartup(Class<?> bean) {
		LockedBeans.startFails(with(Map.of("region", "eu ")), bean, "${region}", "Write 'eu'");
	}

	@Test
	void blanksWithinANameAndAroundAnExpressionAreAccepted() {
		with(Map.of("name", "open orders", "key", " #id ")).withBean(Orders.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	/** Unlike {@code withPropertyValues}, this does not trim the values. */
	private static ApplicationContextRunner with(Map<String, Object> properties) {
		return LockedBeans.context()
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("typed", properties)));
	}

	static class Orders {

		@DistributedLock(name = "${name:orders}", key = "${key:#id}")
		public void pay(String shop, long id, int idea) {
		}

	}

	static class Slots {

		@DistributedLock(name = "slots", key = "#base + #offset")
		public void book(long base, long offset) {
		}

	}

	static class PaddedName {

		@DistributedLock(name = "nightly ")
		public void run() {
		}

	}

	static class PaddedJob {

		@ScheduledLock(name = " nightly", holdAtLeast = "1m")
		public void run() {
		}

	}

	static class RegionInName {

		@DistributedLock(name = "${region}-orders")
		public void run() {
		}

	}

	static class RegionInKey {

		@DistributedLock(name = "orders", key = "${region}-#{#id}")
		public void pay(long id) {
		}

	}

}
