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

import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanNameAware;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that the warning appears exactly if a bean returns the result of another. */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class SharedResultsReportTests {

	private static final String ADVICE = "#{#root.target.consumerName()}/#{#id}";

	private final CapturedOutput output;

	private ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(Instance.Infrastructure.class)
		.withPropertyValues("distributed-lock.store=none");

	SharedResultsReportTests(CapturedOutput output) {
		this.output = output;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void methodOfAnAbstractClassIsReported(boolean classProxies) {
		this.runner = this.runner.withPropertyValues("spring.aop.proxy-target-class=" + classProxies);
		assertShared(Ledger.class, Payout.class);
		assertThat(this.output).contains("Base.consume(String)");
	}

	@Test
	void defaultMethodIsReported() {
		assertShared(DefaultLedger.class, DefaultPayout.class);
	}

	@Test
	void lazyBeanIsReported() {
		assertShared(Ledger.class, LazyPayout.class);
	}

	@ParameterizedTest
	@ValueSource(classes = { Ledger.class, Scoped.class, DeclaredLedger.class, ByClass.class, ByLookalike.class })
	void beansOfOneClassAreReported(Class<?> type) {
		assertShared(type, type);
	}

	@Test
	void twoImplementationsOfAnAnnotatedInterfaceFailAtStartup() {
		with(DeclaredLedger.class, DeclaredPayout.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("unique name"));
	}

	@Test
	void overridingWithAnotherNameSeparatesTheResults() {
		assertSeparate(DeclaredLedger.class, Renamed.class);
	}

	@Test
	void scopedProxyAndItsTargetAreOneBean() {
		assertSeparate(Scoped.class, Renamed.class);
	}

	@Test
	void oneObjectWithTwoNamesIsOneBean() {
		with(Ledger.class, SecondName.class).run((context) -> assertThat(context).hasBean("port"));
		assertThat(this.output).doesNotContain("share the results");
	}

	@Test
	void keyThatTheWarningRecommendsSeparatesTheResults() {
		assertSeparate(ByBean.class, ByBean.class);
	}

	@Test
	void keyWithTheClassSeparatesSubclasses() {
		assertSeparate(ByClass.class, BySubclass.class);
	}

	private void assertShared(Class<?> first, Class<?> second) {
		assertRuns(first, second, 1);
		assertThat(this.output).containsOnlyOnce("share the results")
			.contains("[first, second]", "'events'", ADVICE, "logging.level." + SharedResultsReport.class.getName());
	}

	private void assertSeparate(Class<?> first, Class<?> second) {
		assertRuns(first, second, 2);
		assertThat(this.output).doesNotContain("share the results");
	}

	private void assertRuns(Class<?> first, Class<?> second, int runs) {
		with(first, second).run((context) -> assertThat(Stream.of("first", "second", "first", "second")
			.map((bean) -> context.getBean(bean, Listener.class).consume("event"))
			.distinct()).hasSize(runs));
	}

	private ApplicationContextRunner with(Class<?> first, Class<?> second) {
		return this.runner.withBean("first", first).withBean("second", second);
	}

	interface Listener {

		String consume(String id);

	}

	abstract static class Base implements Listener {

		@Override
		@Transactional
		@Idempotent(name = "events", key = "#id")
		public String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class Ledger extends Base {

	}

	static class Payout extends Base {

	}

	@Lazy
	static class LazyPayout extends Base {

	}

	@Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class Scoped extends Base {

	}

	interface WithDefault extends Listener {

		@Override
		@Transactional
		@Idempotent(name = "events", key = "#id")
		default String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class DefaultLedger implements WithDefault {

	}

	static class DefaultPayout implements WithDefault {

	}

	interface Declared extends Listener {

		@Override
		@Transactional
		@Idempotent(name = "events", key = "#id")
		String consume(String id);

	}

	static class DeclaredLedger implements Declared {

		@Override
		public String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class DeclaredPayout implements Declared {

		@Override
		public String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class Renamed implements Declared {

		@Override
		@Transactional
		@Idempotent(name = "payouts", key = "#id")
		public String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class ByClass implements Listener {

		@Override
		@Transactional
		@Idempotent(name = "events", key = "{targetClass, #id}")
		public String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class BySubclass extends ByClass {

	}

	static class ByLookalike implements Listener {

		@Override
		@Transactional
		@Idempotent(name = "events", key = "target-#{#target}-#{#root.methodName}")
		public String consume(String target) {
			return UUID.randomUUID().toString();
		}

	}

	static class ByBean implements Listener, BeanNameAware {

		private String name = "";

		@Override
		public void setBeanName(String name) {
			this.name = name;
		}

		public String consumerName() {
			return this.name;
		}

		@Override
		@Transactional
		@Idempotent(name = "events", key = ADVICE)
		public String consume(String id) {
			return UUID.randomUUID().toString();
		}

	}

	static class SecondName {

		@Bean
		Listener port(Ledger ledger) {
			return ledger;
		}

	}

}
