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

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.WhenBusy;
import io.reactivex.rxjava3.core.Flowable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.reactivestreams.Subscription;
import org.slf4j.MDC;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the operators that a caller adds to a locked publisher, on the real engine.
 */
class CallerOperatorsTests {

	private static final Duration LONG = Duration.ofSeconds(20);

	@ParameterizedTest
	@EnumSource
	void eachCallOfTheCallerAcquiresTheLockItself(Source source) {
		with((account) -> {
			Flux<Integer> pending = source.of(account, 20);
			assertSeparateHolders(20, pending.flatMap((i) -> account.book()));
			assertSeparateHolders(20, pending.publishOn(Schedulers.parallel()).concatMap((i) -> account.book()));
		});
	}

	@Test
	void otherReactiveTypesDoNotShareTheirLockEither() {
		with((account) -> {
			assertSeparateHolders(3, Flux.from(account.flowable().flatMap((i) -> account.book())));
			assertSeparateHolders(3, JdkFlowAdapter.flowPublisherToFlux(account.flow()).flatMap((i) -> account.book()));
		});
	}

	@ParameterizedTest
	@EnumSource
	void noSignalCarriesALease(Source source) {
		with((account) -> {
			List<Object> seen = new CopyOnWriteArrayList<>();
			Flux<Integer> pending = source.of(account, 5);
			Flux<Integer> failing = account.pending(() -> pending.concatWith(Mono.error(new IOException())));
			Mono<Integer> one = account.one(Mono.create((sink) -> account.holding(() -> sink.success(1))));
			for (Flux<Integer> locked : List.of(pending, failing, one.flux())) {
				locked.doOnSubscribe((subscription) -> seen.addAll(LockContext.leases())).doOnEach((signal) -> {
					seen.addAll(LockContext.leases());
					LockContext.find().ifPresent(seen::add);
					seen.addAll(mdc().keySet());
				}).onErrorComplete(IOException.class).publishOn(Schedulers.parallel(), 2).blockLast(LONG);
			}
			assertThat(seen).isEmpty();
		});
	}

	@Test
	void ownWorkSharesTheLockBetweenElements() {
		with((account) -> {
			Flux<Long> tokens = account.pending(() -> Flux.range(0, 3)
				.doOnNext((i) -> assertThat(mdc()).isNotEmpty())
				.concatMap((i) -> account.book().flux().concatWithValues(account.blocking())));
			assertOneHolder(6, tokens);
		});
	}

	@Test
	void ownWorkSharesTheLockWhenAnOperatorRequestsOrCancels() {
		with((account) -> {
			List<Long> tokens = new CopyOnWriteArrayList<>();
			account
				.pending(() -> Flux.range(0, 5)
					.doOnRequest((count) -> tokens.add(account.blocking()))
					.doOnCancel(() -> tokens.add(account.blocking())))
				.concatMap(Mono::just)
				.elementAt(2)
				.block(LONG);
			assertThat(tokens).hasSizeGreaterThanOrEqualTo(4).containsOnly(tokens.get(0));
		});
	}

	/** The inner call is reentrant, so it starts on the thread that emits. */
	@Test
	void publisherThatAnOperatorStartsDoesNotShareTheLockOfTheStream() {
		with((account) -> assertWaitsForItself(account.feed(() -> account.pending(() -> Flux.range(0, 3))
			.concatMap((i) -> account.feed(() -> Flux.just(i).doOnNext((same) -> account.blocking()))))));
	}

	@Test
	void callerKeepsItsOwnLock() {
		with((account) -> {
			Flux<Integer> same = account.pending(() -> Flux.range(0, 3));
			for (Flux<Integer> inner : List.of(same, account.audited())) {
				Flux<Long> tokens = inner.map((i) -> account.blocking()).concatMap((i) -> account.book());
				account.holding(() -> assertOneHolder(3, tokens));
				assertOneHolder(3, account.pending(() -> tokens));
			}
			assertThat(account.pending(() -> account.audited().map((i) -> LockContext.leases())).blockLast(LONG))
				.extracting(LockLease::name)
				.containsOnly("account");
		});
	}

	@ParameterizedTest
	@EnumSource
	void blockingCallThatWouldWaitForItselfFailsWithoutWaiting(Source source) {
		with((account) -> {
			assertWaitsForItself(source.of(account, 3).map((i) -> account.blocking()));
			assertWaitsForItself(source.of(account, 3).map((i) -> account.blockingWithAudit()));
			assertWaitsForItself(source.of(account, 3).flatMap((i) -> Mono.fromFuture(account.future())));
		});
	}

	@ParameterizedTest
	@EnumSource
	void reactiveCallThatHasWaitedForItselfFailsInsteadOfBeingSkipped(Source source) {
		with((account) -> assertWaitsForItself(source.of(account, 3).concatMap((i) -> account.skipping())));
	}

	@Test
	void otherWaysToSuspendTheStreamFailToo() {
		with((account) -> {
			Flux<Integer> pending = Source.SYNCHRONOUS.of(account, 5);
			assertWaitsForItself(pending.flatMap((i) -> account.skipping(), 2));
			assertWaitsForItself(pending.map((i) -> account.skipping().blockOptional(LONG)));
			assertWaitsForItself(pending.concatMap((i) -> account.bookWithAudit()));
		});
	}

	@ParameterizedTest
	@EnumSource
	void bothRemediesOfTheMessageWork(Source source) {
		with((account) -> {
			Flux<Integer> pending = source.of(account, 300);
			assertSeparateHolders(300,
					pending.collectList().flatMapMany(Flux::fromIterable).concatMap((i) -> account.book()));
			assertOneHolder(300, account.pending(() -> pending.concatMap((i) -> account.book())));
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "SYNCHRONOUS", "OTHER_THREAD", "ATTACHED", "NESTED_FLUX" })
	void callsThatLetTheStreamEndSucceed(Source source) {
		with((account) -> {
			Flux<Integer> pending = source.of(account, 3);
			assertSeparateHolders(1, source.of(account, 1).concatMap((i) -> account.book()));
			assertSeparateHolders(1, pending.take(1).concatMap((i) -> account.book()));
			assertSeparateHolders(1, pending.next().map((i) -> account.blocking()).flux());
			assertSeparateHolders(3, pending.concatMap((i) -> account.book(), 32));
			assertSeparateHolders(3, pending.publishOn(Schedulers.boundedElastic()).map((i) -> account.blocking()));
			assertSeparateHolders(3,
					pending.collectList().flatMapMany(Flux::fromIterable).map((i) -> account.blocking()));
		});
	}

	@Test
	void callsAfterOneResultSucceed() {
		with((account) -> {
			assertThat(account.book().map((token) -> account.blocking() - token).block(LONG)).isPositive();
			assertThat(account.future().thenApply((token) -> account.blocking() - token).join()).isPositive();
		});
	}

	@Test
	void callerAcquiresAnotherPermit() {
		with((account) -> assertSeparateHolders(3, account.permitted().map((i) -> account.permit())));
	}

	@Test
	void callIsNotSkippedBecauseOfItsOwnStream() {
		with((account) -> {
			for (Source source : Source.values()) {
				assertWaitsForItself(source.of(account, 5).concatMap((i) -> account.offer()));
				assertWaitsForItself(source.of(account, 1).flatMap((i) -> account.offer()));
			}
			Flux<Integer> endless = account.pending(() -> Flux.just(1).concatWith(Flux.never()));
			assertWaitsForItself(endless.flatMap((i) -> account.skipping()));
			assertWaitsForItself(endless.map((i) -> account.atOnce()));
			assertWaitsForItself(endless.publishOn(Schedulers.parallel()).concatMap((i) -> account.offer()));
			assertWaitsForItself(endless.delayElements(Duration.ofMillis(1)).flatMap((i) -> account.skipping()));
			assertWaitsForItself(endless.concatMap((i) -> Mono.delay(Duration.ofMillis(1)).then(account.offer())));
			assertWaitsForItself(endless.flatMap((i) -> account.offer().subscribeOn(Schedulers.parallel())));
			assertWaitsForItself(Mono.just(1)
				.hide()
				.flatMapMany((i) -> endless)
				.publishOn(Schedulers.parallel())
				.concatMap((i) -> account.offer()));
		});
	}

	@Test
	void endlessStreamFailsAndStopsAfterALossEvenIfItsCallerIgnoresErrors() {
		LockedBeans.engine()
			.withPropertyValues("distributed-lock.locks.feed.lease-time=200ms",
					"distributed-lock.locks.feed.renew=false")
			.withBean(Account.class)
			.run((context) -> {
				Sinks.Many<Integer> feed = Sinks.many().multicast().directBestEffort();
				CompletableFuture<LockLease> lease = new CompletableFuture<>();
				List<Integer> received = new CopyOnWriteArrayList<>();
				CompletableFuture<Void> end = context.getBean(Account.class).feed(() -> {
					lease.complete(LockContext.current());
					return feed.asFlux();
				}).doOnNext(received::add).onErrorContinue((failure, element) -> received.add(0)).then().toFuture();
				Awaitility.await().until(() -> feed.currentSubscriberCount() == 1 && !lease.join().isValid());
				feed.tryEmitNext(1);
				assertThat(end).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(LockLostException.class);
				assertThat(received).isEmpty();
				assertThat(feed.currentSubscriberCount()).isZero();
			});
	}

	@Test
	void callIsSkippedBecauseOfAnotherStream() {
		with((account) -> {
			Sinks.Empty<Void> begun = Sinks.empty();
			Flux<Boolean> endless = account
				.pending(() -> Flux.<Boolean>never().doOnSubscribe((subscription) -> begun.tryEmitEmpty()));
			Mono<Boolean> offered = begun.asMono().publishOn(Schedulers.parallel()).then(account.offer()).hasElement();
			// Two messages of one listener.
			assertThat(Flux.just(endless, offered).flatMap((call) -> call).blockFirst(LONG)).isFalse();
		});
	}

	@Test
	void callThatNoStreamCanBlockDoesNotSearchItsPipeline() {
		with((account) -> {
			account.pending(() -> Flux.range(0, 2)).blockLast(LONG);
			AtomicInteger searches = new AtomicInteger();
			Flux<Long> calls = account.feed(() -> Flux.range(0, 3))
				.transform(Operators.<Integer, Integer>lift((source, subscriber) -> new Searched(subscriber, searches)))
				.concatMap((i) -> account.offer());
			assertSeparateHolders(3, calls);
			assertThat(searches).hasValue(0);
		});
	}

	@Test
	void minimumHoldTimeOfAStreamThatHasEndedSkipsACall() {
		with((account) -> assertThat(
				account.throttled().collectList().flatMap((all) -> account.offer()).blockOptional(LONG))
			.isEmpty());
	}

	private static void assertSeparateHolders(int calls, Flux<Long> tokens) {
		assertThat(tokens.collectList().block(LONG)).hasSize(calls).doesNotHaveDuplicates();
	}

	private static void assertOneHolder(int calls, Flux<Long> tokens) {
		List<Long> all = tokens.collectList().blockOptional(LONG).orElseThrow();
		assertThat(all).hasSize(calls).containsOnly(all.get(0));
	}

	private static void assertWaitsForItself(Flux<?> calls) {
		assertThatExceptionOfType(LockDeadlockException.class).isThrownBy(() -> calls.blockLast(LONG))
			.withMessageContainingAll("'account'", "collectList()");
	}

	private static Map<String, String> mdc() {
		Map<String, String> entries = MDC.getCopyOfContextMap();
		return (entries != null) ? entries : Map.of();
	}

	@Test
	void readerThatWaitsBehindAWriterForItsOwnStreamGetsTheRemedy() {
		LockedBeans.engine().withBean(Account.class).run((context) -> {
			Account account = context.getBean(Account.class);
			assertThat(account.catalog().map((i) -> account.read()).collectList().block(LONG)).containsExactly(1, 1);
			Flux<Integer> contended = account.catalog()
				.doOnNext((i) -> context.getBean(LockRegistry.class)
					.acquireAsync(LockRequest.of("catalog").waitTime(LONG))
					.thenAccept(LockLease::close));
			for (Flux<Integer> reads : List.of(contended.mapNotNull((i) -> account.read()),
					contended.concatMap((i) -> account.readLater()))) {
				assertThatExceptionOfType(LockDeadlockException.class).isThrownBy(() -> reads.blockLast(LONG))
					.withMessageContaining("collectList()");
			}
		});
	}

	private static void with(Consumer<Account> test) {
		LockedBeans.engine()
			.withPropertyValues("distributed-lock.defaults.wait-time=60s", "distributed-lock.logging.mdc=true")
			.withBean(Account.class)
			.run((context) -> {
				test.accept(context.getBean(Account.class));
				Awaitility.await("the release").until(() -> context.getBean(LockMonitor.class).held().isEmpty());
			});
	}

	/** How the locked method emits its elements. */
	enum Source {

		SYNCHRONOUS, OTHER_THREAD, ATTACHED, NESTED_FLUX, NESTED_BLOCKING_CALL;

		Flux<Integer> of(Account account, int count) {
			Flux<Integer> range = Flux.range(0, count);
			return account.pending(() -> switch (this) {
				case SYNCHRONOUS -> range;
				case OTHER_THREAD -> range.subscribeOn(Schedulers.boundedElastic());
				case ATTACHED -> attached(LockContext.current(), range).subscribeOn(Schedulers.boundedElastic());
				case NESTED_FLUX -> account.pending(() -> range).subscribeOn(Schedulers.boundedElastic());
				case NESTED_BLOCKING_CALL ->
					Flux.<Integer>from((subscriber) -> account.holding(() -> range.subscribe(subscriber)));
			});
		}

		private static Flux<Integer> attached(LockLease lease, Flux<Integer> elements) {
			return Flux.from((subscriber) -> {
				try (LockContext.Scope scope = LockContext.attach(lease)) {
					elements.subscribe(subscriber);
				}
			});
		}

	}

	/** An operator that counts how often a search passes it. */
	private static final class Searched implements CoreSubscriber<Integer>, Subscription, Scannable {

		private final CoreSubscriber<? super Integer> subscriber;

		private final AtomicInteger searches;

		private Subscription source = Operators.emptySubscription();

		Searched(CoreSubscriber<? super Integer> subscriber, AtomicInteger searches) {
			this.subscriber = subscriber;
			this.searches = searches;
		}

		@Override
		@SuppressWarnings("rawtypes")
		public Object scanUnsafe(Scannable.Attr key) {
			this.searches.incrementAndGet();
			return null;
		}

		@Override
		public void onSubscribe(Subscription subscription) {
			this.source = subscription;
			this.subscriber.onSubscribe(this);
		}

		@Override
		public void onNext(Integer element) {
			this.subscriber.onNext(element);
		}

		@Override
		public void onError(Throwable failure) {
			this.subscriber.onError(failure);
		}

		@Override
		public void onComplete() {
			this.subscriber.onComplete();
		}

		@Override
		public void request(long count) {
			this.source.request(count);
		}

		@Override
		public void cancel() {
			this.source.cancel();
		}

	}

	static class Account {

		@DistributedLock(name = "account")
		public <T> Flux<T> pending(Supplier<Flux<T>> body) {
			return body.get();
		}

		@DistributedLock(name = "account")
		public Mono<Integer> one(Mono<Integer> body) {
			return body;
		}

		@DistributedLock(name = "account")
		public Flowable<Integer> flowable() {
			return Flowable.range(0, 3);
		}

		@DistributedLock(name = "account")
		public Flow.Publisher<Integer> flow() {
			return JdkFlowAdapter.publisherToFlowPublisher(Flux.range(0, 3));
		}

		@DistributedLock(name = "account")
		@DistributedLock(name = "access-log")
		public Flux<Integer> audited() {
			return Flux.range(0, 3);
		}

		@DistributedLock(name = "account")
		public Mono<Long> book() {
			return Mono.just(token());
		}

		@DistributedLock(name = "account", waitTime = "1s")
		@DistributedLock(name = "access-log", waitTime = "1s")
		public Mono<Long> bookWithAudit() {
			return Mono.just(token());
		}

		@DistributedLock(name = "account", waitTime = "500ms", whenBusy = WhenBusy.SKIP)
		public Mono<Long> skipping() {
			return Mono.just(token());
		}

		@DistributedLock(name = "account", waitTime = "0", whenBusy = WhenBusy.SKIP)
		public Mono<Long> offer() {
			return Mono.just(token());
		}

		@DistributedLock(name = "feed")
		public Flux<Integer> feed(Supplier<Flux<Integer>> body) {
			return body.get();
		}

		@DistributedLock(name = "account", holdAtLeast = "1m")
		public Flux<Integer> throttled() {
			return Flux.range(0, 3);
		}

		@DistributedLock(name = "account")
		public CompletableFuture<Long> future() {
			return CompletableFuture.completedFuture(token());
		}

		@DistributedLock(name = "account")
		public long blocking() {
			return token();
		}

		@DistributedLock(name = "account")
		@DistributedLock(name = "access-log")
		public long blockingWithAudit() {
			return token();
		}

		@DistributedLock(name = "account", waitTime = "0")
		public long atOnce() {
			return token();
		}

		@DistributedLock(name = "account")
		public void holding(Runnable body) {
			body.run();
		}

		@DistributedLock(name = "exports", permits = 2)
		public Flux<Integer> permitted() {
			return Flux.range(0, 3);
		}

		@DistributedLock(name = "exports", permits = 2)
		public long permit() {
			return token();
		}

		@DistributedLock(name = "catalog", mode = LockMode.SHARED)
		public Flux<Integer> catalog() {
			return Flux.range(0, 2);
		}

		@DistributedLock(name = "catalog", mode = LockMode.SHARED, waitTime = "200ms")
		public Integer read() {
			return 1;
		}

		@DistributedLock(name = "catalog", mode = LockMode.SHARED, waitTime = "200ms")
		public Mono<Integer> readLater() {
			return Mono.just(1);
		}

		private static long token() {
			return LockContext.current().token();
		}

	}

}
