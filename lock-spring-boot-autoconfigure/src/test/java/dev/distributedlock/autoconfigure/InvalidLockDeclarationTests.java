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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import io.reactivex.rxjava3.core.Single;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ProxyType;
import org.springframework.context.annotation.Proxyable;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that invalid declarations fail at startup, and that the failure explains the
 * location, the problem, the reason and the fix.
 */
class InvalidLockDeclarationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withBean("lockRegistry", RecordingLockRegistry.class, RecordingLockRegistry::new)
		.withConfiguration(
				AutoConfigurations.of(DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class));

	@Test
	void badSyntaxIsShownWithItsPosition() {
		explains(Syntax.class, "run(String)", "key = \"#id + \"", "not a valid expression", "position 4",
				"Write an expression such as");
		explains(Token.class, "run()", "key = \"'open\"", "not a valid expression", "Write an expression such as");
		explains(Template.class, "run(String)", "key = \"order-#{#id\"", "not a valid expression",
				"Write an expression such as");
	}

	@Test
	void unknownVariableIsShownWithTheKnownOnes() {
		explains(UnknownVariable.class, "run(String, int)", "key = \"#orderId\"", "unknown variable '#orderId'", "#id",
				"#count", "#p0", "#a1", "#root", "Use the name of a parameter");
		explains(UnknownVariableInTemplate.class, "run(String)", "order-#{#orderId}", "unknown variable '#orderId'");
	}

	@Test
	void unknownVariableWithoutParameterNamesSuggestsTheCompilerOption() {
		Object bean = GeneratedBeans.withoutParameterNames();
		explains(bean.getClass(), () -> bean, "run(String)", "unknown variable '#id'", "#p0, #a0, #root",
				"-parameters");
	}

	@Test
	void variableThatMeansDifferentParametersIsRejected() {
		explains(Swapped.class, "transfer(String, String)", "key = \"#from\"", "different parameters", "#root.args[0]");
	}

	@Test
	void propertyOfTheCallThatDoesNotExistIsRejected() {
		explains(Unquoted.class, "run()", "key = \"nightly-job\"", "property 'nightly'", "in quotes", "'nightly'");
		explains(ConstantAsKey.class, "run()", "key = \"orders\"", "\"'orders'\"", "name = \"orders\"");
		explains(NoHash.class, "run(String)", "key = \"id\"", "property 'id'", "written as #id");
	}

	@Test
	void propertyThatAFinalTypeLacksIsRejectedWithThoseItHas() {
		explains(UnknownProperty.class, "run(InvalidLockDeclarationTests.Order)", "key = \"#order.idd\"",
				"reads the property 'idd' (at position 7)", "Order does not have", "customer, id.");
		explains(UnknownNestedProperty.class, "run(InvalidLockDeclarationTests.Box)", "property 'nam'",
				"Customer does not have", "name.");
	}

	@Test
	void declarationsWithoutMutualExclusionAreRejected() {
		explains(Reader.class, "run()", "mode = \"SHARED\"", "no writer", "the same name");
		explains(ByConvention.class, "@Exclusive", "run(String)", "'key' has no effect", "@AliasFor");
	}

	@Test
	void invalidDurationsAreRejected() {
		explains(BadDuration.class, "run()", "waitTime = \"5 parsecs\"", "cannot be used", "Use a duration such as");
		explains(NoUnit.class, "run()", "waitTime = \"5\"", "no unit", "Use a duration such as");
		explains(Negative.class, "run()", "waitTime = \"-5s\"", "must not be negative", "Use 0 to try once");
		explains(Overflow.class, "run()", "waitTime = \"99999999999999999999s\"", "cannot be used");
		explains(BlankDuration.class, "run()", "waitTime = \" \"", "cannot be used");
	}

	@Test
	void leaseOutsideItsBoundsIsRejected() {
		explains(ShortLease.class, "run()", "leaseTime = \"1ms\"", "must be between 10ms and 24h");
		explains(LongLease.class, "run()", "leaseTime = \"P2D\"", "must be between 10ms and 24h but was 48h",
				"Use a duration within these limits");
	}

	@Test
	void constantNameMayContainAHash() {
		this.runner.withPropertyValues("app.name=#orders")
			.withBean(NamePlaceholder.class)
			.withBean(NameWithHash.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void valueOfPlaceholderIsShown() {
		explains(this.runner.withPropertyValues("app.wait=soon"), Placeholder.class, null, "run()",
				"waitTime = \"${app.wait}\"", "resolved to \"soon\"", "cannot be used");
		explains(Placeholder.class, "run()", "waitTime = \"${app.wait}\"", "cannot be resolved", "Set the property");
		explains(NamePlaceholder.class, "run()", "name = \"${app.name}\"", "cannot be resolved", "app.name");
	}

	@Test
	void blankNamesAndKeysAreRejected() {
		explains(BlankName.class, "run()", "name = \" \"", "is blank", "Give the lock a name");
		explains(this.runner.withPropertyValues("app.name="), NamePlaceholder.class, null, "run()",
				"name = \"${app.name}\"", "is blank");
		explains(BlankKey.class, "run()", "key = \" \"", "is not a valid expression", "#order.id");
		explains(NameExpression.class, "run(String)", "name = \"#{#id}\"", "names are constants", "'key'");
		explains(NameVariable.class, "run(String)", "name = \"orders:#id\"", "names are constants", "'key'");
	}

	@Test
	void keyThatIsSetTwiceDifferentlyIsRejected() {
		explains(KeyAndValue.class, "run(String)", "contradicts itself", "'key'", "#id", "#p0", "not both");
	}

	@Test
	void methodsThatNoProxyInterceptsAreRejected() {
		explains(PrivateMethod.class, "run()", "is private", "run without the lock", "Make it a public");
		explains(StaticMethod.class, "run()", "is static", "run without the lock");
		explains(FinalMethod.class, "run()", "is final", "run without the lock");
		explains(PrivateOfSuperclass.class, "run()", "PrivateMethod.run()", "is private", "of bean class");
	}

	@Test
	void finalClassAndMethodAreFineBehindInterfaces() {
		this.runner.withPropertyValues("spring.aop.proxy-target-class=false")
			.withBean("runnable", Runnable.class, FinalRunnable::new)
			.run((context) -> {
				context.getBean(Runnable.class).run();
				assertThat(context.getBean(RecordingLockRegistry.class).requests()).hasSize(1);
			});
	}

	@Test
	@Tag("boot4")
	void finalClassIsFineIfItsBeanChoosesInterfaces() {
		this.runner.withUserConfiguration(ChosenInterfaces.class).run((context) -> {
			context.getBean(Runnable.class).run();
			assertThat(context.getBean(RecordingLockRegistry.class).requests()).hasSize(1);
		});
	}

	@Test
	void methodOutsideOfProxiedInterfacesIsRejected() {
		explains(this.runner.withPropertyValues("spring.aop.proxy-target-class=false"), NotInInterface.class, null,
				"other()", "cannot be overridden");
	}

	@ParameterizedTest
	@ValueSource(classes = { OwnStage.class, PlainFuture.class, OwnPublisher.class, OwnFlowPublisher.class })
	void methodsThatReturnBeforeTheirWorkIsDoneAreRejected(Class<?> type) {
		explains(type, "run(", "released before the work is done", "acquireAsync");
	}

	@ParameterizedTest
	@ValueSource(classes = { ResponseOfMono.class, FutureOfFlux.class, MonoOfFlux.class, LaterOnThread.class,
			LaterInServlet.class })
	void methodsThatReturnOngoingWorkAreRejected(Class<?> type) {
		explains(type, "run(", "released before the work is done", "CompletableFuture");
	}

	@Test
	void typesWithoutEndAreNoPromises() {
		this.runner.withBean(SortedMethod.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void skippingWhatCannotBeEmptyIsRejected() {
		explains(SkippedSingle.class, "run()", "whenBusy = \"SKIP\"", "Single cannot be empty", "LockBusyException");
	}

	@Test
	void errorsOfAllBeansAreReportedTogether() {
		this.runner.withBean(FinalMethod.class)
			.withBean(Several.class)
			.withBean(Negative.class)
			.withBean("again", Several.class)
			.run((context) -> {
				FailureAnalysis analysis = analyze(context.getStartupFailure());
				assertThat(analysis.getDescription()).startsWith("5 methods cannot be locked:")
					.containsSubsequence("1. @DistributedLock on", "FinalMethod.run() cannot work:", "is final",
							"2. @DistributedLock on", "Negative.run() cannot work:", "waitTime = \"-5s\"",
							"3. @DistributedLock on", "Several.key(String) cannot work:", "unknown variable '#x'",
							"4. @DistributedLock on", "Several.lazily() cannot work:", "permits = \"0\"",
							"5. @DistributedLock on", "Several.time() cannot work:", "waitTime = \"5sec\"");
				assertThat(analysis.getAction()).containsSubsequence("1. Make it", "2. Use 0", "3. Use the name",
						"4. Use 1 or more", "5. Use a duration");
				assertThat(analysis.getCause()).hasMessageStartingWith("5 methods cannot be locked:")
					.hasMessageContaining("\n- @DistributedLock on ");
			});
	}

	@Test
	void actionForSeveralErrorsIsReportedOnce() {
		this.runner.withBean(FinalMethod.class).withBean(AsScheduled.class).withBean(Several.class).run((context) -> {
			FailureAnalysis analysis = analyze(context.getStartupFailure());
			assertThat(analysis.getAction()).containsSubsequence("1, 2. Make it", "3. Use the name")
				.containsOnlyOnce("Make it");
		});
	}

	@Test
	void annotationsAreNamedAsTheyAreWritten() {
		explains(AsScheduled.class, "@ScheduledLock on", "AsScheduled.run()", "is final");
		explains(AsComposed.class, "@Composed on", "AsComposed.run()", "unknown variable '#absent'");
		explains(AsRepeated.class, "@DistributedLock on", "AsRepeated.run(String)", "unknown variable '#absent'");
	}

	private void explains(Class<?> type, String... parts) {
		explains(this.runner, type, null, parts);
	}

	private void explains(Class<?> type, Supplier<Object> supplier, String... parts) {
		explains(this.runner, type, supplier, parts);
	}

	@SuppressWarnings("unchecked")
	private static void explains(ApplicationContextRunner runner, Class<?> type, @Nullable Supplier<Object> supplier,
			String... parts) {
		ApplicationContextRunner withBean = (supplier != null) ? runner.withBean("bean", (Class<Object>) type, supplier)
				: runner.withBean(type);
		withBean.run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = analyze(context.getStartupFailure());
			assertThat(analysis.getDescription() + "\n" + analysis.getAction())
				.contains(ClassUtils.getShortName(type).replace('.', '$'))
				.contains(parts);
			assertThat(analysis.getAction()).endsWith(".");
		});
	}

	private static FailureAnalysis analyze(Throwable failure) {
		FailureAnalyzer analyzer = SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class,
					SpringFactoriesLoader.FailureHandler.logging(LogFactory.getLog(InvalidLockDeclarationTests.class)))
			.stream()
			.filter((candidate) -> candidate instanceof InvalidLockDeclarationFailureAnalyzer)
			.findFirst()
			.orElseThrow();
		FailureAnalysis analysis = analyzer.analyze(failure);
		assertThat(analysis).as(() -> "Analysis of " + failure).isNotNull();
		return analysis;
	}

	static class Several {

		@DistributedLock(waitTime = "5sec")
		public void time() {
		}

		@DistributedLock(permits = 0)
		public void lazily() {
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "several", key = "#x")
		public void key(String id) {
		}

		@DistributedLock
		public void right() {
		}

	}

	static class AsScheduled {

		@ScheduledLock(name = "scheduled", holdAtLeast = "1m")
		public final void run() {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(key = "#absent")
	@interface Composed {

	}

	static class AsComposed {

		@Composed
		public void run() {
		}

	}

	static class AsRepeated {

		@DistributedLock(name = "first")
		@DistributedLock(name = "second", key = "#absent")
		public void run(String id) {
		}

	}

	static class Syntax {

		@DistributedLock(key = "#id + ")
		public void run(String id) {
		}

	}

	static class Token {

		@DistributedLock(key = "'open")
		public void run() {
		}

	}

	static class Template {

		@DistributedLock(key = "order-#{#id")
		public void run(String id) {
		}

	}

	static class UnknownVariable {

		@DistributedLock(key = "#orderId")
		public void run(String id, int count) {
		}

	}

	static class UnknownVariableInTemplate {

		@DistributedLock(key = "order-#{#orderId}")
		public void run(String id) {
		}

	}

	interface Transfers {

		@DistributedLock(key = "#from")
		void transfer(String from, String to);

	}

	static class Swapped implements Transfers {

		@Override
		public void transfer(String to, String from) {
		}

	}

	static class Unquoted {

		@DistributedLock(key = "nightly-job")
		public void run() {
		}

	}

	static class ConstantAsKey {

		@DistributedLock("orders")
		public void run() {
		}

	}

	static class NoHash {

		@DistributedLock(key = "id")
		public void run(String id) {
		}

	}

	record Box<T>(T value) {
	}

	static class UnknownProperty {

		@DistributedLock(key = "#order.idd")
		public void run(Order order) {
		}

	}

	static class UnknownNestedProperty {

		@DistributedLock(key = "o-#{#box.value?.customer.nam}")
		public void run(Box<Order> box) {
		}

	}

	static class Reader {

		@DistributedLock(mode = LockMode.SHARED)
		public void run() {
		}

	}

	/** Spring 6 treated this attribute as an alias. */
	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "orders")
	@interface Exclusive {

		String key();

	}

	static class ByConvention {

		@Exclusive(key = "#id")
		public void run(String id) {
		}

	}

	static class BadDuration {

		@DistributedLock(waitTime = "5 parsecs")
		public void run() {
		}

	}

	static class NoUnit {

		@DistributedLock(waitTime = "5")
		public void run() {
		}

	}

	static class Negative {

		@DistributedLock(waitTime = "-5s")
		public void run() {
		}

	}

	static class Overflow {

		@DistributedLock(waitTime = "99999999999999999999s")
		public void run() {
		}

	}

	static class BlankDuration {

		@DistributedLock(waitTime = " ")
		public void run() {
		}

	}

	static class ShortLease {

		@DistributedLock(leaseTime = "1ms")
		public void run() {
		}

	}

	static class LongLease {

		@DistributedLock(leaseTime = "P2D")
		public void run() {
		}

	}

	static class Placeholder {

		@DistributedLock(waitTime = "${app.wait}")
		public void run() {
		}

	}

	static class NamePlaceholder {

		@DistributedLock(name = "${app.name}")
		public void run() {
		}

	}

	static class BlankName {

		@DistributedLock(name = " ")
		public void run() {
		}

	}

	static class BlankKey {

		@DistributedLock(key = " ")
		public void run() {
		}

	}

	static class NameExpression {

		@DistributedLock(name = "#{#id}")
		public void run(String id) {
		}

	}

	static class NameVariable {

		@DistributedLock(name = "orders:#id")
		public void run(String id) {
		}

	}

	static class NameWithHash {

		@DistributedLock(name = "orders #1")
		public void run() {
		}

	}

	static class KeyAndValue {

		@DistributedLock(value = "#id", key = "#p0")
		public void run(String id) {
		}

	}

	static class PrivateMethod {

		@DistributedLock
		private void run() {
		}

		public void call() {
			run();
		}

	}

	static class PrivateOfSuperclass extends PrivateMethod {

	}

	static class StaticMethod {

		@DistributedLock
		public static void run() {
		}

	}

	static class FinalMethod {

		@DistributedLock
		public final void run() {
		}

	}

	static final class FinalRunnable implements Runnable {

		@Override
		@DistributedLock
		public void run() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class ChosenInterfaces {

		@Bean
		@Proxyable(ProxyType.INTERFACES)
		FinalRunnable runnable() {
			return new FinalRunnable();
		}

	}

	static class NotInInterface implements Runnable {

		@Override
		public void run() {
		}

		@DistributedLock
		public void other() {
		}

	}

	static class OwnStage {

		@DistributedLock
		public Stage run() {
			return new Stage();
		}

		static class Stage extends CompletableFuture<String> {

		}

	}

	static class PlainFuture {

		@DistributedLock
		public Future<String> run() {
			return new CompletableFuture<>();
		}

	}

	static class OwnPublisher {

		@DistributedLock
		public ConnectableFlux<String> run() {
			return Flux.just("x").publish();
		}

	}

	interface Events extends Flow.Publisher<String> {

	}

	static class OwnFlowPublisher {

		@DistributedLock
		public Events run() {
			return (subscriber) -> {
			};
		}

	}

	static class ResponseOfMono {

		@DistributedLock
		public ResponseEntity<Mono<String>> run() {
			return ResponseEntity.ok(Mono.just("x"));
		}

	}

	static class FutureOfFlux {

		@DistributedLock
		public CompletableFuture<Flux<String>> run() {
			return CompletableFuture.completedFuture(Flux.just("x"));
		}

	}

	static class MonoOfFlux {

		@DistributedLock
		public Mono<List<Flux<String>>> run() {
			return Mono.empty();
		}

	}

	static class LaterOnThread {

		@DistributedLock
		public Callable<String> run() {
			return () -> "x";
		}

	}

	static class LaterInServlet {

		@DistributedLock
		public SseEmitter run() {
			return new SseEmitter();
		}

	}

	static class SortedMethod {

		@DistributedLock
		public <T extends Comparable<T>> List<T> run(List<T> values) {
			return values;
		}

		@DistributedLock
		public <E extends Enum<E>> EnumSet<E> run(Class<? extends Future<E>> type) {
			throw new UnsupportedOperationException();
		}

	}

	static class SkippedSingle {

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public Single<String> run() {
			return Single.just("x");
		}

	}

	record Customer(String name) {
	}

	record Order(String id, Customer customer) {
	}

}
