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
package dev.distributedlock.engine;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.internal.call.LockSequence;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a call with several locks has the same limits through a decorator as on the
 * plain registry, and that the decorator sees each of its locks.
 */
class DecoratedRegistryTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final DefaultLockRegistry plain = this.registries
		.create((builder) -> builder.settings(new LockSettings(LockOptions.NONE,
				Map.of("stock", LockOptions.builder().waitTime(Duration.ofSeconds(20)).maxKeys(3).build()))));

	private final List<LockKey> seen = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@EnumSource
	void callWithTooManyLocksIsRejectedBeforeItAcquiresAny(Kind kind) {
		LockRegistry registry = decorated(kind);
		assertThatExceptionOfType(InvalidLockKeyException.class)
			.isThrownBy(() -> LockSequence.of(registry, requests(4)).acquire().close())
			.withMessageContaining("distributed-lock.locks.stock.max-keys");
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> {
			try {
				registry.acquireAllAsync(requests(4)).toCompletableFuture().join().close();
			}
			catch (CompletionException ex) {
				throw ex.getCause();
			}
		});
		assertThat(this.registries.line.log()).isEmpty();
		registry.acquireAll(requests(3)).close();
	}

	@ParameterizedTest
	@EnumSource
	void waitTimesCountFromTheStartOfTheCall(Kind kind) {
		List<LockRequest> requests = requests(2);
		List<LockLease> busy = requests.stream().map(this.plain::acquireAsync).map(Registries::granted).toList();
		CompletableFuture<LockLeases> call = LockSequence.of(decorated(kind), requests).acquireAsync();
		this.registries.time.advance(Duration.ofSeconds(15));
		int timers = this.registries.time.plannedTasks();
		busy.get(0).close();
		Awaitility.await()
			.until(() -> this.plain.waiting().stream().anyMatch((each) -> each.key().equals(requests.get(1).key()))
					&& this.registries.time.plannedTasks() >= timers);
		this.registries.time.advance(Duration.ofSeconds(4));
		assertThat(call).isNotDone();
		this.registries.time.advance(Duration.ofSeconds(5));
		assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockBusyException.class);
		busy.get(1).close();
	}

	@ParameterizedTest
	@EnumSource
	void waitLimitOverridesTheConfiguredWaitTime(Kind kind) {
		LockRequest request = requests(1).get(0);
		LockLease busy = Registries.granted(this.plain.acquireAsync(request));
		assertThat(decorated(kind).acquireAsync(request, Duration.ZERO)).failsWithin(PATIENCE)
			.withThrowableThat()
			.withCauseInstanceOf(LockBusyException.class);
		busy.close();
	}

	@ParameterizedTest
	@EnumSource(names = { "DECORATOR", "PROXY" })
	void decoratorSeesEachLockOfAnAnnotatedCall(Kind kind) {
		List<LockRequest> requests = requests(3);
		LockSequence.of(decorated(kind), requests).acquire().close();
		assertThat(this.seen).isEqualTo(requests.stream().map(LockRequest::key).toList());
	}

	private static List<LockRequest> requests(int count) {
		return IntStream.range(0, count).mapToObj((i) -> LockRequest.of("stock", i)).toList();
	}

	private LockRegistry decorated(Kind kind) {
		return switch (kind) {
			case PLAIN -> this.plain;
			case DECORATOR -> new Decorator(this.plain, this.seen);
			case PROXY -> (LockRegistry) Proxy.newProxyInstance(getClass().getClassLoader(),
					DefaultLockRegistry.class.getInterfaces(), this::intercept);
		};
	}

	private Object intercept(Object proxy, Method method, Object[] arguments) throws Throwable {
		if (arguments[0] instanceof LockRequest request) {
			this.seen.add(request.key());
		}
		try {
			return method.invoke(this.plain, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getCause();
		}
	}

	enum Kind {

		PLAIN,

		/** Implements only the abstract methods. */
		DECORATOR,

		/** Has all interfaces of its target, like a Spring AOP proxy. */
		PROXY

	}

	private record Decorator(LockRegistry target, List<LockKey> seen) implements LockRegistry {

		@Override
		public LockLease acquire(LockRequest request) {
			this.seen.add(request.key());
			return this.target.acquire(request);
		}

		@Override
		public Optional<LockLease> tryAcquire(LockRequest request) {
			return this.target.tryAcquire(request);
		}

		@Override
		public CompletionStage<LockLease> acquireAsync(LockRequest request) {
			return this.target.acquireAsync(request);
		}

	}

}
