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
package dev.distributedlock.autoconfigure.observation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.interceptor.call.TransactionLocking;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.observation.LockMetrics;
import dev.distributedlock.observation.LockSpans;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LockTracingAutoConfiguration}, with the OpenTelemetry SDK.
 */
@Tag("merge")
class LockTracingAutoConfigurationTests {

	private static final String KEY = "alice@example.com";

	private static final LockRequest ORDER = LockRequest.of("orders", KEY);

	private final InMemorySpanExporter exporter = InMemorySpanExporter.create();

	private final SdkTracerProvider sdk = SdkTracerProvider.builder()
		.addSpanProcessor(SimpleSpanProcessor.create(this.exporter))
		.build();

	private final Tracer tracer = new OtelTracer(this.sdk.get("test"), new OtelCurrentTraceContext(), (event) -> {
	});

	private final MeterRegistry meters = new SimpleMeterRegistry();

	private final ObservationRegistry observations = observations();

	private final ApplicationContextRunner withoutTracer = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.logging.keys=plain", "distributed-lock.defaults.wait-time=1m")
		.withBean(LockStore.class, Store::new)
		.withBean(MeterRegistry.class, () -> this.meters)
		.withBean(ObservationRegistry.class, () -> this.observations)
		.withBean(Orders.class)
		.withConfiguration(
				AutoConfigurations.of(DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
						LockMetricsAutoConfiguration.class, LockTracingAutoConfiguration.class));

	private final ApplicationContextRunner runner = this.withoutTracer.withBean(Tracer.class, () -> this.tracer);

	// Micrometer 1.15 has only this constructor of the handler.
	@SuppressWarnings("deprecation")
	private ObservationRegistry observations() {
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig()
			.observationHandler(new DefaultTracingObservationHandler(this.tracer))
			.observationHandler(new DefaultMeterObservationHandler(this.meters));
		return registry;
	}

	@AfterEach
	void noSpanHasAKey() {
		assertThat(spansOfLocks().toString()).doesNotContain(KEY);
		this.sdk.close();
	}

	@Test
	void waitOfABlockingCallIsAChildOfItsCallerAndEndsBeforeTheWork() {
		this.runner.run((context) -> {
			DefaultLockRegistry locks = context.getBean(DefaultLockRegistry.class);
			Orders orders = context.getBean(Orders.class);
			assertThat(afterAWait(locks,
					() -> CompletableFuture.supplyAsync(() -> inRequest(() -> orders.pay(KEY, this::ended)))))
				.isOne();
			SpanData span = onlyChildOfTheRequest("acquired");
			assertThat(span.getName()).isEqualTo("lock orders");
			assertThat(attribute(span, "lock.name")).isEqualTo("orders");
			assertThat(attribute(span, "lock.store")).isEqualTo(context.getBean(LockStore.class).name());
		});
	}

	@Test
	void waitOfAnAsynchronousCallEndsBeforeTheWork() {
		withLocks((locks) -> {
			assertThat(afterAWait(locks, () -> inRequest(() -> locks.acquireAsync(ORDER).thenApply((lease) -> {
				try (lease) {
					return ended();
				}
			})))).isOne();
			onlyChildOfTheRequest("acquired");
		});
	}

	@Test
	void methodThatReturnsAFutureHasASpan() {
		this.runner.run((context) -> {
			assertThat(inRequest(() -> context.getBean(Orders.class).payLater(KEY, this::ended)).join()).isOne();
			onlyChildOfTheRequest("acquired");
		});
	}

	@Test
	void reactiveCallContinuesTheTraceInTheReactorContext() {
		this.runner.run((context) -> {
			Mono<Integer> call = context.getBean(Orders.class).payReactively(KEY, this::ended);
			Observation request = Observation.start("request", this.observations);
			assertThat(afterAWait(context.getBean(DefaultLockRegistry.class),
					() -> call.subscribeOn(Schedulers.parallel())
						.contextWrite((its) -> its.put("micrometer.observation", request))
						.toFuture()))
				.isOne();
			request.stop();
			onlyChildOfTheRequest("acquired");
		});
	}

	@Test
	void cancelledSubscriptionEndsItsSpan() {
		this.runner.run((context) -> {
			LockLease other = context.getBean(DefaultLockRegistry.class).acquire(ORDER).detach();
			Disposable call = inRequest(() -> context.getBean(Orders.class).items(KEY).subscribe());
			call.dispose();
			other.close();
			onlyChildOfTheRequest("interrupted");
		});
	}

	@Test
	void callWithSeveralLocksHasOneSpan() {
		List<LockRequest> requests = List.of(LockRequest.of("accounts", 1), LockRequest.of("accounts", 2), ORDER);
		withLocks((locks) -> {
			afterAWait(locks, () -> CompletableFuture.supplyAsync(() -> inRequest(() -> {
				locks.acquireAll(requests).close();
				return 0;
			})));
			assertThat(onlyChildOfTheRequest("acquired").getName()).isEqualTo("lock accounts,orders");
			this.exporter.reset();
			assertThat(afterAWait(locks, () -> inRequest(() -> locks.acquireAllAsync(requests).thenApply((leases) -> {
				try (leases) {
					return ended();
				}
			})))).isOne();
			assertThat(attribute(onlyChildOfTheRequest("acquired"), "lock.count")).isEqualTo("3");
		});
	}

	@Test
	void busyLockIsAnOutcomeNotAnError() {
		withLocks((locks) -> {
			try (LockLease other = locks.acquire(ORDER).detach()) {
				assertThat(inRequest(() -> locks.tryAcquire(ORDER.waitTime(Duration.ofMillis(10))))).isEmpty();
				assertThat(onlyChildOfTheRequest("timeout").getStatus().getStatusCode()).isNotEqualTo(StatusCode.ERROR);
				this.exporter.reset();
				assertThat(inRequest(() -> locks.tryAcquire(ORDER.waitTime(Duration.ZERO)))).isEmpty();
				onlyChildOfTheRequest("skipped");
			}
		});
	}

	@Test
	void failureOfTheStoreIsAnErrorWithoutItsMessage() {
		withLocks((locks) -> {
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> inRequest(() -> locks.acquire(LockRequest.of("broken", KEY))))
				.withMessageContaining(KEY);
			SpanData span = onlyChildOfTheRequest("error");
			assertThat(span.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
			assertThat(span.toString()).contains("LockStoreException");
		});
	}

	@Test
	void neitherACallerWithoutATraceNorAReentrantCallHasASpan() {
		withLocks((locks) -> {
			try (LockLease outer = locks.acquire(ORDER)) {
				inRequest(() -> locks.acquire(ORDER)).close();
			}
			assertThat(ended()).isZero();
		});
	}

	/** As for an {@code @Async} method. */
	@Test
	void taskThatOutlivesItsRequestHasASpan() {
		withLocks((locks) -> {
			Observation request = Observation.start("request", this.observations);
			request.stop();
			request.scoped(() -> locks.acquire(ORDER).close());
			onlyChildOfTheRequest("acquired");
		});
	}

	@Test
	void reactiveCallContinuesASpanWithinTheObservationOfItsContext() {
		this.runner.run((context) -> inRequest(() -> {
			Observation request = this.observations.getCurrentObservation();
			Span child = this.tracer.nextSpan().start();
			try (Tracer.SpanInScope scope = this.tracer.withSpan(child)) {
				context.getBean(Orders.class)
					.payReactively(KEY, () -> 0)
					.contextWrite((its) -> its.put("micrometer.observation", request))
					.block();
			}
			return assertThat(spansOfLocks()).extracting(SpanData::getParentSpanId)
				.containsExactly(child.context().spanId());
		}));
	}

	@Test
	void lockInTheTransactionHasASpan() {
		AtomicBoolean free = new AtomicBoolean(true);
		this.runner.withBean(TransactionLocking.class, () -> (keys, wait) -> free.get())
			.withBean(Accounts.class)
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
					LockTransactionAutoConfiguration.class))
			.run((context) -> {
				Accounts accounts = context.getBean(Accounts.class);
				assertThat(inRequest(() -> accounts.book(KEY, this::ended))).isOne();
				assertThat(attribute(onlyChildOfTheRequest("acquired"), "lock.store")).isEqualTo("transaction");
				this.exporter.reset();
				free.set(false);
				assertThatExceptionOfType(LockBusyException.class)
					.isThrownBy(() -> inRequest(() -> accounts.book(KEY, this::ended)));
				onlyChildOfTheRequest("timeout");
			});
	}

	/** The tracer may depend on that bean. */
	@Test
	void lockDuringTheInitializationOfABeanDoesNotRequestTheTracer() {
		LockSpans spans = new LockSpans(() -> {
			this.meters.counter("requested").increment();
			return this.tracer;
		}, () -> "test");
		spans.start(List.of(ORDER));
		assertThat(this.meters.find("requested").counter()).isNull();
		spans.afterSingletonsInstantiated();
		spans.start(List.of(ORDER));
		assertThat(this.meters.counter("requested").count()).isOne();
	}

	@Test
	void metersAreNotDuplicated() {
		this.runner.run((context) -> {
			context.getBean(LockMetrics.class).bindTo(this.meters);
			Orders orders = context.getBean(Orders.class);
			inRequest(() -> 0);
			orders.pay(KEY, () -> 0);
			int withoutSpans = this.meters.getMeters().size();
			inRequest(() -> orders.pay(KEY, () -> 0));
			assertThat(ended()).isOne();
			assertThat(this.meters.getMeters()).hasSize(withoutSpans);
			assertThat(this.meters.get("distributed.lock.acquire").timer().count()).isEqualTo(2);
		});
	}

	@Test
	void locksWorkWithoutATracerOrWithOneThatFails() {
		Tracer failing = mock();
		given(failing.currentSpan()).willThrow(new IllegalStateException("planted"));
		for (ApplicationContextRunner runner : List.of(this.withoutTracer,
				this.withoutTracer.withBean(Tracer.class, () -> failing))) {
			runner.run((context) -> assertThat(context.getBean(Orders.class).pay(KEY, () -> 1)).isOne());
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void severalTracersAreReportedOnceAndDoNotAffectTheLock(CapturedOutput output) {
		this.withoutTracer.withBean("first", Tracer.class, () -> this.tracer)
			.withBean("second", Tracer.class, () -> Tracer.NOOP)
			.run((context) -> {
				Orders orders = context.getBean(Orders.class);
				assertThat(inRequest(() -> orders.pay(KEY, this::ended) + orders.pay(KEY, this::ended))).isZero();
				assertThat(output.getAll()).containsOnlyOnce("several Tracer beans").contains("second", "@Primary");
			});
	}

	@Test
	void backsOffWithoutMicrometerTracing() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LockTracingAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("io.micrometer.tracing"))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockTracer.class));
	}

	private void withLocks(Consumer<DefaultLockRegistry> test) {
		this.runner.run((context) -> test.accept(context.getBean(DefaultLockRegistry.class)));
	}

	private <T> T inRequest(Supplier<T> call) {
		return Observation.createNotStarted("request", this.observations).observe(call);
	}

	/** Starts a call while another caller holds the order, and returns its result. */
	private int afterAWait(DefaultLockRegistry locks, Supplier<CompletionStage<Integer>> call) {
		CompletionStage<Integer> result;
		try (LockLease other = locks.acquire(ORDER).detach()) {
			result = call.get();
			Awaitility.await("the wait").atMost(Duration.ofMinutes(1)).until(() -> !locks.waiting().isEmpty());
			assertThat(ended()).as("spans that have ended during the wait").isZero();
		}
		return result.toCompletableFuture().join();
	}

	private int ended() {
		return spansOfLocks().size();
	}

	private List<SpanData> spansOfLocks() {
		return this.exporter.getFinishedSpanItems().stream().filter((span) -> !isRequest(span)).toList();
	}

	private static boolean isRequest(SpanData span) {
		return span.getName().equals("request");
	}

	private SpanData onlyChildOfTheRequest(String outcome) {
		assertThat(spansOfLocks()).hasSize(1);
		SpanData span = spansOfLocks().get(0);
		assertThat(this.exporter.getFinishedSpanItems()).filteredOn(LockTracingAutoConfigurationTests::isRequest)
			.extracting(SpanData::getSpanId)
			.containsExactly(span.getParentSpanId());
		assertThat(attribute(span, "lock.outcome")).isEqualTo(outcome);
		return span;
	}

	private static String attribute(SpanData span, String name) {
		return String.valueOf(span.getAttributes().get(AttributeKey.stringKey(name)));
	}

	static class Orders {

		@DistributedLock(name = "orders", key = "#id")
		int pay(String id, Supplier<Integer> work) {
			return work.get();
		}

		@DistributedLock(name = "orders", key = "#id")
		CompletableFuture<Integer> payLater(String id, Supplier<Integer> work) {
			return CompletableFuture.supplyAsync(work);
		}

		@DistributedLock(name = "orders", key = "#id")
		Mono<Integer> payReactively(String id, Supplier<Integer> work) {
			return Mono.fromSupplier(work);
		}

		@DistributedLock(name = "orders", key = "#id")
		Flux<String> items(String id) {
			return Flux.just("item");
		}

	}

	static class Accounts {

		@Transactional
		@DistributedLock(name = "accounts", key = "#id", inTransaction = true)
		int book(String id, Supplier<Integer> work) {
			return work.get();
		}

	}

	/** Fails for one name, with the key in its message. */
	private static final class Store extends DelegatingLockStore {

		Store() {
			super(new InMemoryLockStore());
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return command.key().value().startsWith("broken")
					? CompletableFuture.failedStage(new LockStoreException("Refused " + command.key(), null, false))
					: super.acquire(command);
		}

	}

}
