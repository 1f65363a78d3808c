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

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationContext;
import org.springframework.http.ResponseEntity;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for work that continues after its method has returned: either the lock is held
 * until the work is done, or a problem is reported.
 */
class ReturnTypesTests {

	@Test
	void publisherResolvedFromTheBeanClassIsLockedUntilItEnds() {
		LockedBeans.engine().withBean(Monos.class).run((context) -> {
			Monos bean = context.getBean(Monos.class);
			Mono<Integer> held = bean.handle(() -> held(context));
			assertThat(held(context)).isZero();
			assertThat(held.block()).isEqualTo(1);
			assertThat(held(context)).isZero();
			hold(context);
			assertThat(bean.tried(() -> 1).block()).isNull();
		});
	}

	@Test
	void stageResolvedFromTheBeanClassIsLockedUntilItCompletes() {
		LockedBeans.engine().withBean(Futures.class).run((context) -> {
			Futures bean = context.getBean(Futures.class);
			CompletableFuture<Optional<String>> call = bean.handle("x");
			Awaitility.await("the method").until(() -> bean.work().getNumberOfDependents() > 0);
			assertThat(held(context)).isEqualTo(1);
			bean.work().complete(Optional.of("done"));
			assertThat(call).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo(Optional.of("done"));
			assertThat(held(context)).isZero();
			hold(context);
			assertThat(bean.tried("x")).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo(Optional.empty());
		});
	}

	@Test
	void skippedCallReturnsTheEmptyValueOfTheResolvedType() {
		LockedBeans.engine().withBean(Optionals.class).run((context) -> {
			hold(context);
			assertThat(context.getBean(Optionals.class).tried("x")).isEmpty();
		});
	}

	@Test
	void typesResolvedFromTheBeanClassAreRejectedLikeOthers() {
		LockedBeans.startFails(LockedBeans.context(), Suppliers.class, "handle",
				"returns a java.util.function.Supplier", "released before the work is done");
	}

	@ParameterizedTest
	@ValueSource(classes = { LazyStream.class, LazyInts.class, LazyIterator.class, LazySupplier.class,
			LazyComparison.class, StreamInside.class, LateStream.class })
	void lazilyEvaluatedResultsAreRejected(Class<?> bean) {
		LockedBeans.startFails(LockedBeans.context(), bean, "released before the work is done");
	}

	private static int held(ApplicationContext context) {
		return context.getBean(LockMonitor.class).held().size();
	}

	private static void hold(ApplicationContext context) {
		context.getBean(LockRegistry.class).acquireAsync(LockRequest.of("base")).toCompletableFuture().join();
	}

	abstract static class Base<P, R> {

		@DistributedLock(name = "base", waitTime = "0")
		public R handle(P work) {
			return work(work);
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "base")
		public R tried(P work) {
			return work(work);
		}

		abstract R work(P work);

	}

	static class Monos extends Base<Supplier<Integer>, Mono<Integer>> {

		@Override
		Mono<Integer> work(Supplier<Integer> work) {
			return Mono.fromSupplier(work);
		}

	}

	static class Futures extends Base<String, CompletableFuture<Optional<String>>> {

		private final CompletableFuture<Optional<String>> work = new CompletableFuture<>();

		public CompletableFuture<Optional<String>> work() {
			return this.work;
		}

		@Override
		CompletableFuture<Optional<String>> work(String text) {
			return this.work;
		}

	}

	static class Optionals extends Base<String, Optional<String>> {

		@Override
		Optional<String> work(String text) {
			return Optional.of(text);
		}

	}

	static class Suppliers extends Base<String, Supplier<String>> {

		@Override
		Supplier<String> work(String text) {
			return () -> text;
		}

	}

	static class LazyStream {

		@DistributedLock
		public Stream<String> rows() {
			return Stream.of("a");
		}

	}

	static class LazyInts {

		@DistributedLock
		public IntStream rows() {
			return IntStream.of(1);
		}

	}

	static class LazyIterator {

		@DistributedLock
		public Iterator<String> rows() {
			return List.of("a").iterator();
		}

	}

	static class LazySupplier {

		@DistributedLock
		public Supplier<String> late() {
			return () -> "a";
		}

	}

	static class StreamInside {

		@DistributedLock
		public ResponseEntity<Stream<String>> rows() {
			return ResponseEntity.ok(Stream.of("a"));
		}

	}

	static class LateStream {

		@DistributedLock
		public CompletableFuture<Stream<String>> rows() {
			return CompletableFuture.completedFuture(Stream.of("a"));
		}

	}

	static class LazyComparison {

		@DistributedLock
		public BiFunction<String, String, Integer> late() {
			return String::compareTo;
		}

	}

}
