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

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.MistakenBeans.Assigns;
import dev.distributedlock.interceptor.MistakenBeans.AwareSetter;
import dev.distributedlock.interceptor.MistakenBeans.CacheInside;
import dev.distributedlock.interceptor.MistakenBeans.CacheOutside;
import dev.distributedlock.interceptor.MistakenBeans.Cached;
import dev.distributedlock.interceptor.MistakenBeans.CallsFinalAtStartup;
import dev.distributedlock.interceptor.MistakenBeans.CallsSuper;
import dev.distributedlock.interceptor.MistakenBeans.CallsTypoAtStartup;
import dev.distributedlock.interceptor.MistakenBeans.Cart;
import dev.distributedlock.interceptor.MistakenBeans.Check;
import dev.distributedlock.interceptor.MistakenBeans.ClientStream;
import dev.distributedlock.interceptor.MistakenBeans.Closing;
import dev.distributedlock.interceptor.MistakenBeans.DefaultStep;
import dev.distributedlock.interceptor.MistakenBeans.DestroyMethod;
import dev.distributedlock.interceptor.MistakenBeans.Envelope;
import dev.distributedlock.interceptor.MistakenBeans.Export;
import dev.distributedlock.interceptor.MistakenBeans.ExtendsCaller;
import dev.distributedlock.interceptor.MistakenBeans.ExtendsLocked;
import dev.distributedlock.interceptor.MistakenBeans.Factory;
import dev.distributedlock.interceptor.MistakenBeans.FinalClass;
import dev.distributedlock.interceptor.MistakenBeans.FinalMethod;
import dev.distributedlock.interceptor.MistakenBeans.FinalOfPrototype;
import dev.distributedlock.interceptor.MistakenBeans.FinalTemplate;
import dev.distributedlock.interceptor.MistakenBeans.HandsOver;
import dev.distributedlock.interceptor.MistakenBeans.HiddenFinalClass;
import dev.distributedlock.interceptor.MistakenBeans.IgnoredValue;
import dev.distributedlock.interceptor.MistakenBeans.InferredClose;
import dev.distributedlock.interceptor.MistakenBeans.InheritsSelfCall;
import dev.distributedlock.interceptor.MistakenBeans.InitMethod;
import dev.distributedlock.interceptor.MistakenBeans.InjectedMethod;
import dev.distributedlock.interceptor.MistakenBeans.JobForTenant;
import dev.distributedlock.interceptor.MistakenBeans.JobInCircle;
import dev.distributedlock.interceptor.MistakenBeans.JobWithExpressionInName;
import dev.distributedlock.interceptor.MistakenBeans.JobsWithOtherParameters;
import dev.distributedlock.interceptor.MistakenBeans.Keys;
import dev.distributedlock.interceptor.MistakenBeans.LazyTypo;
import dev.distributedlock.interceptor.MistakenBeans.ListenerInCircle;
import dev.distributedlock.interceptor.MistakenBeans.LockedFilter;
import dev.distributedlock.interceptor.MistakenBeans.NoBean;
import dev.distributedlock.interceptor.MistakenBeans.NoClass;
import dev.distributedlock.interceptor.MistakenBeans.NoInferredClose;
import dev.distributedlock.interceptor.MistakenBeans.OnInterface;
import dev.distributedlock.interceptor.MistakenBeans.OnType;
import dev.distributedlock.interceptor.MistakenBeans.Order;
import dev.distributedlock.interceptor.MistakenBeans.OverloadWithAnotherKey;
import dev.distributedlock.interceptor.MistakenBeans.OverloadWithMinimum;
import dev.distributedlock.interceptor.MistakenBeans.ParameterAsRoot;
import dev.distributedlock.interceptor.MistakenBeans.ParameterInTemplate;
import dev.distributedlock.interceptor.MistakenBeans.Partner;
import dev.distributedlock.interceptor.MistakenBeans.PrefixInKey;
import dev.distributedlock.interceptor.MistakenBeans.PrefixInProjection;
import dev.distributedlock.interceptor.MistakenBeans.PrefixInTemplate;
import dev.distributedlock.interceptor.MistakenBeans.PrivateOfPrototype;
import dev.distributedlock.interceptor.MistakenBeans.QuotedParameter;
import dev.distributedlock.interceptor.MistakenBeans.RandomKey;
import dev.distributedlock.interceptor.MistakenBeans.ReaderCallsWriter;
import dev.distributedlock.interceptor.MistakenBeans.Registered;
import dev.distributedlock.interceptor.MistakenBeans.ReplacesCaller;
import dev.distributedlock.interceptor.MistakenBeans.RespondsThroughObserver;
import dev.distributedlock.interceptor.MistakenBeans.Results;
import dev.distributedlock.interceptor.MistakenBeans.ReturnsRunnable;
import dev.distributedlock.interceptor.MistakenBeans.SamePosition;
import dev.distributedlock.interceptor.MistakenBeans.ServiceInCircle;
import dev.distributedlock.interceptor.MistakenBeans.SkipsEvents;
import dev.distributedlock.interceptor.MistakenBeans.SkipsMessages;
import dev.distributedlock.interceptor.MistakenBeans.SkipsStartup;
import dev.distributedlock.interceptor.MistakenBeans.Step;
import dev.distributedlock.interceptor.MistakenBeans.Sum;
import dev.distributedlock.interceptor.MistakenBeans.Typo;
import dev.distributedlock.interceptor.MistakenBeans.UnnamedOverloads;
import dev.distributedlock.interceptor.MistakenBeans.UntypedFactory;
import dev.distributedlock.interceptor.MistakenBeans.Users;
import io.reactivex.rxjava3.core.Single;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.InputStreamResource;
import org.springframework.http.ResponseEntity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The table of mistakes with which annotated code would run without its lock or under the
 * wrong key, each with the way in which the user finds out. It also has the correct
 * declarations that resemble them, which must work without a warning.
 * <p>
 * Before a check is removed, its rows must still pass. Before one is added, the correct
 * programs in {@code tests/comparison} must.
 */
@ExtendWith(OutputCaptureExtension.class)
class SilentMistakesTests {

	@BeforeEach
	void forgetWork() {
		MistakenBeans.KEYS.clear();
	}

	static Stream<Row> keys() {
		return Stream.of(key(Keys::text).failsAtCall("identity hash"), key(Keys::hash).failsAtCall("hash code"),
				key(Keys::textInList).failsAtCall("identity hash"), key(Keys::hashOfText).failsAtCall("identity hash"),
				key(Keys::hashOfEnum).failsAtCall("hash code", "Region", "digest"),
				key(Keys::hashOfRecordWithEnum).failsAtCall("hash code", "Region"),
				key(Keys::hashOfArguments).failsAtCall("hash code"), key(Keys::format).failsAtCall("identity hash"),
				key(Keys::helperThatPrints).failsAtCall("identity hash"),
				row(RandomKey.class).failsAtStartup("randomUUID()", "differs between calls"),
				key(Keys::randomIfMissing).locks("o:42"), key(Keys::textAsProperty).failsAtCall("identity hash"),
				key(Keys::hashAsProperty).failsAtCall("hash code"), key(Keys::textOfNumberAsProperty).locks("o:42"),
				key(Keys::hashTag).locks("o:%7Border%7D42"), key(Keys::unknownConstant).failsAtCall("no constant"),
				key(Keys::enumByName).locks("o:eu"), key(Keys::concatenation).locks("o:order-42"),
				key(Keys::template).locks("o:EU/42"), key(Keys::constantOfClass).locks("o:shop42"),
				key(Keys::helper).locks("o:order-42"), key(Keys::hashOfValues).locks("o:4010"),
				key(Keys::shard).locks("o:11"), key(Keys::formatOfValues).locks("o:pat@example.com/42"),
				key(Keys::textOfNumber).locks("o:42"), key(Keys::chinese).locks("o:订单42"),
				row(Assigns.class).failsAtStartup("changes a value", "=="),
				row(NoBean.class).failsAtStartup("bean 'tenant', which does not exist"),
				row(NoClass.class).failsAtStartup("class 'Constants', which does not exist"),
				row(QuotedParameter.class).failsAtStartup("has 'id' in a constant", "order-#{#id}"),
				row(ParameterInTemplate.class).failsAtStartup("has 'id' in a constant"),
				row(Sum.class).warns("adds two numbers"), row(ParameterAsRoot.class).warns("written as #method"),
				row(Typo.class, CallsTypoAtStartup.class).failsAtStartup("#shema"),
				row(LazyTypo.class).failsAtStartup("#shema"),
				row(PrefixInKey.class).failsAtStartup("'user:*'", "charge(long)", "pay(long)", "same name"),
				row(PrefixInTemplate.class, Users.class).failsAtStartup("'user:*'"),
				row(PrefixInProjection.class, Users.class).failsAtStartup("'user:*'"),
				row(IgnoredValue.class).failsAtStartup("'value' has no effect", "@AliasFor"));
	}

	static Stream<Row> results() {
		Supplier<Mono<String>> mono = () -> Mono.fromCallable(MistakenBeans::work);
		Supplier<InputStream> bytes = () -> new ByteArrayInputStream(new byte[1]);
		Supplier<InputStream> open = () -> new BufferedInputStream(bytes.get());
		return Stream.of(result("Mono", mono).failsAtCall("Mono", "without the lock", "return type"),
				result("Stream", () -> Stream.of(1).map((x) -> MistakenBeans.work())).warns("stream"),
				result("future", () -> new FutureTask<>(MistakenBeans::work)).warns("FutureTask"),
				result("lambda", () -> (Runnable) MistakenBeans::work).warns("Lambda"),
				result("Iterator", () -> List.of(1).iterator()).warns("without the lock"),
				result("InputStream", open).warns("BufferedInputStream"),
				result("response", () -> ResponseEntity.ok(mono.get())).failsAtCall("Mono"),
				result("resource", () -> ResponseEntity.ok(new InputStreamResource(open.get()))).warns(
						"BufferedInputStream"),
				result("Optional", () -> Optional.of(mono.get())).failsAtCall("Mono"),
				result("list", () -> List.of(new CompletableFuture<>())).warns("CompletableFuture"),
				result("map", () -> Map.of("rows", Flux.empty())).failsAtCall("Flux"),
				result("record", () -> new Export("a", Flux.empty())).failsAtCall("Flux"),
				result("envelope", () -> new Envelope<>(Stream.of(1))).warns("stream"),
				row(Results.class).named("InputStream, declared")
					.calling((beans) -> beans.getBean(Results.class).download(open.get()))
					.warns("BufferedInputStream"),
				row(Results.class).named("Stream in a stage")
					.calling((beans) -> beans.getBean(Results.class).later(Stream.of(1)).join())
					.warns("stream"),
				row(Results.class).named("Flux in a Mono")
					.calling((beans) -> beans.getBean(Results.class).published(Flux.empty()).block())
					.failsAtCall("Flux"),
				result("Mono after a stream", () -> List.of(Stream.of(1), mono.get())).failsAtCall("Mono"),
				result("sorted map", () -> new TreeMap<>(Map.of("rows", mono.get()))).failsAtCall("Mono"),
				result("RxJava", () -> Single.fromCallable(MistakenBeans::work)).failsAtCall("Single"),
				row(Results.class).named("Mono after a warning")
					.calling((beans) -> Stream.of(open, mono).forEach(beans.getBean(Results.class)::locked))
					.failsAtCall("Mono"),
				row(Results.class).named("Mono in a Flux")
					.calling((beans) -> beans.getBean(Results.class).many(List.of("a", mono.get())).blockLast())
					.failsAtCall("Mono"),
				row(Results.class).named("same lock for each element of a Flux").calling((beans) -> {
					Results results = beans.getBean(Results.class);
					results.many(List.of("a", "b")).concatMap((element) -> results.many(List.of(element))).blockLast();
				}).failsAtCall("wait for itself", "collectList()"),
				result("finished future", () -> CompletableFuture.completedFuture(1)).locks(),
				result("finished stage", () -> CompletableFuture.completedStage(1)).locks(),
				result("bytes", bytes).locks(),
				result("bytes as a resource", () -> ResponseEntity.ok(new InputStreamResource(bytes.get()))).locks(),
				result("values", () -> new Envelope<>(new ArrayList<>(List.of(new Order(), Map.of("a", 1))))).locks(),
				row(ReturnsRunnable.class).failsAtStartup("returns a java.lang.Runnable"),
				row(ClientStream.class).failsAtStartup("returns a io.grpc.stub.StreamObserver"),
				row(RespondsThroughObserver.class).warns("StreamObserver", "another bean"));
	}

	static Stream<Row> proxies() {
		return Stream.of(
				row(JobInCircle.class, Partner.class).failsAtStartup("@Scheduled", "circular reference", "@Lazy"),
				row(ListenerInCircle.class, Partner.class).failsAtStartup("@JmsListener", "circular reference"),
				row(ServiceInCircle.class, Partner.class).calling((beans) -> beans.getBean(ServiceInCircle.class).pay())
					.locks("o"),
				row(InitMethod.class).failsAtStartup("initializes or destroys the bean 'migration'"),
				row(DestroyMethod.class).failsAtStartup("initializes or destroys"),
				row(InferredClose.class).failsAtStartup("initializes or destroys", "destroyMethod"),
				row(Closing.class).failsAtStartup("initializes or destroys"),
				row(NoInferredClose.class).calling((beans) -> beans.getBean(Closing.class).close()).locks("flush"),
				row(AwareSetter.class).failsAtStartup("is a callback"),
				row(FinalClass.class).failsAtStartup("pay()", "is in a final class"),
				row(HiddenFinalClass.class).failsAtStartup("run()", "is in a final class"),
				row(FinalMethod.class, CallsFinalAtStartup.class).failsAtStartup("is final"),
				row(PrivateOfPrototype.class).failsAtStartup("is private"),
				row(FinalOfPrototype.class).failsAtStartup("is final"), row(Factory.class).failsAtStartup("is final"),
				row(UntypedFactory.class).calling((beans) -> beans.getBean("product")).failsAtCall("is final"),
				row(Registered.class).warns("WITHOUT the lock", "migrate", "existing instance"),
				row(OnType.class).failsAtStartup("@OrderLock", "is on a type", "@Target"),
				row(OnInterface.class).failsAtStartup("@OrderLock", "is on a type"),
				row(Cart.class).with("spring.aop.proxy-target-class=false").failsAtStartup("@Controller", "URLs"),
				row(Cart.class).calling((beans) -> beans.getBean(Cart.class).run()).locks("o"),
				row(InheritsSelfCall.class).failsAtStartup("all() calls one"),
				row(Step.class).failsAtStartup("run() calls step"),
				row(OverloadWithAnotherKey.class).warns("cancel() calls cancel"),
				row(UnnamedOverloads.class).warns("cancel() calls cancel"),
				row(HandsOver.class).warns("start() calls migrate"),
				row(SamePosition.class).warns("transfer() calls credit"),
				row(OverloadWithMinimum.class).warns("run() calls run"),
				row(ReaderCallsWriter.class).warns("read() calls migrate"),
				row(CallsSuper.class).failsAtStartup("all() calls migrate"),
				row(ExtendsCaller.class).failsAtStartup("all() calls one"),
				row(ExtendsLocked.class).calling((beans) -> beans.getBean(ExtendsLocked.class).migrate()).locks("o"),
				row(Check.class).calling((beans) -> beans.getBean(Check.class).test("42")).locks("o"),
				row(InjectedMethod.class).failsAtStartup("is a callback"),
				row(LockedFilter.class).warns("servlet filter", "LockOperations"),
				row(DefaultStep.class).failsAtStartup("run() calls step"),
				row(ReplacesCaller.class).calling((beans) -> beans.getBean(ReplacesCaller.class).one()).locks("o"),
				row(FinalTemplate.class).calling((beans) -> beans.getBean(FinalTemplate.class).run()).locks("o"),
				row(SkipsEvents.class).warns("@EventListener", "is lost"),
				row(SkipsMessages.class).warns("@JmsListener", "is lost"), row(SkipsStartup.class).locks("o"));
	}

	static Stream<Row> jobsAndCaches() {
		return Stream.of(row(JobForTenant.class).warns("export(String)", "@DistributedLock with a key"),
				row(JobsWithOtherParameters.class).locks(),
				row(JobWithExpressionInName.class).failsAtStartup("placeholder", "@DistributedLock with a key"),
				row(Cached.class, CacheOutside.class).warns("Cached.update()", "@EnableCaching"),
				row(Cached.class, CacheInside.class).locks(), row(Keys.class, CacheOutside.class).locks());
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource({ "keys", "results", "proxies", "jobsAndCaches" })
	void userFindsOut(Row row, CapturedOutput output) {
		row.runner.run((context) -> {
			Throwable atStartup = context.getStartupFailure();
			Throwable atCall = (atStartup != null) ? null : catchThrowable(() -> row.call.accept(context));
			List<String> warnings = output.getAll()
				.lines()
				.filter((line) -> line.contains("WARN dev.distributedlock.interceptor"))
				.toList();
			Outcome outcome = (atStartup != null) ? Outcome.FAILS_AT_STARTUP
					: (atCall != null) ? Outcome.FAILS_AT_CALL : warnings.isEmpty() ? Outcome.LOCKS : Outcome.WARNS;
			String said = messages(atStartup) + messages(atCall) + warnings;
			assertThat(outcome).as(said).isEqualTo(row.outcome);
			if (outcome == Outcome.LOCKS) {
				assertThat(MistakenBeans.KEYS).containsExactly(row.expected);
			}
			else {
				assertThat(said).contains(row.expected);
				assertThat(MistakenBeans.KEYS).as("the work that has run").isEmpty();
			}
		});
	}

	private static String messages(Throwable failure) {
		return (failure != null) ? failure.getMessage() + "\n" + messages(failure.getCause()) : "";
	}

	private static Row row(Class<?>... beans) {
		return new Row(beans);
	}

	private static Row key(KeyCall method) {
		return row(Keys.class).named("key").calling((beans) -> method.call(beans.getBean(Keys.class), new Order()));
	}

	private static Row result(String name, Supplier<?> result) {
		return row(Results.class).named(name).calling((beans) -> beans.getBean(Results.class).locked(result));
	}

	private enum Outcome {

		FAILS_AT_STARTUP, FAILS_AT_CALL, WARNS, LOCKS

	}

	@FunctionalInterface
	private interface KeyCall {

		void call(Keys bean, Order order);

	}

	static final class Row {

		private ApplicationContextRunner runner;

		private String name;

		private ThrowingConsumer<ApplicationContext> call = (beans) -> {
		};

		private Outcome outcome = Outcome.LOCKS;

		private String[] expected = {};

		private Row(Class<?>... beans) {
			this.runner = LockedBeans.engine().withAllowCircularReferences(true).withUserConfiguration(beans);
			this.name = beans[0].getSimpleName();
		}

		Row named(String name) {
			this.name = name;
			return this;
		}

		Row with(String property) {
			this.runner = this.runner.withPropertyValues(property);
			return this;
		}

		Row calling(ThrowingConsumer<ApplicationContext> call) {
			this.call = call;
			return this;
		}

		Row failsAtStartup(String... message) {
			return expecting(Outcome.FAILS_AT_STARTUP, message);
		}

		Row failsAtCall(String... message) {
			return expecting(Outcome.FAILS_AT_CALL, message);
		}

		Row warns(String... message) {
			return expecting(Outcome.WARNS, message);
		}

		Row locks(String... keys) {
			return expecting(Outcome.LOCKS, keys);
		}

		private Row expecting(Outcome outcome, String[] expected) {
			this.outcome = outcome;
			this.expected = expected;
			return this;
		}

		@Override
		public String toString() {
			return this.name + ": " + this.outcome + " " + List.of(this.expected);
		}

	}

}
