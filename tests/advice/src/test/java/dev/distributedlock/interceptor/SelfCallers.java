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

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import jakarta.annotation.PostConstruct;
import reactor.core.publisher.Flux;

import org.springframework.scheduling.annotation.Scheduled;

/** Beans that call their own locked method, for {@link SelfInvocationVerdictTests}. */
final class SelfCallers {

	private SelfCallers() {
	}

	interface Wrapper {

		void around(Object work);

		default void around(Runnable work) {
			work.run();
		}

	}

	static class Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void pay(long id) {
		}

	}

	static class Direct extends Orders {

		public void all() {
			pay(1);
		}

	}

	static class InLambda extends Orders {

		public void all(List<Long> ids) {
			ids.forEach((id) -> pay(id));
		}

	}

	static class ByReference extends Orders {

		public void all(List<Long> ids) {
			ids.stream().filter((id) -> id > 0).forEach(this::pay);
		}

	}

	static class InNestedLambda extends Orders {

		public void all(List<Long> ids, Executor threads) {
			ids.forEach((id) -> threads.execute(() -> pay(id)));
		}

	}

	static class InAnonymousClass extends Orders {

		public void all(Executor threads) {
			threads.execute(new Runnable() {

				@Override
				public void run() {
					pay(1);
				}

			});
		}

	}

	static class InPublisher extends Orders {

		public Flux<Long> all(Flux<Long> ids) {
			return ids.doOnNext(this::pay).distinct();
		}

	}

	static class ThroughPrivateMethods extends Orders {

		public void all() {
			first(2.5, 1);
		}

		private void first(double rate, long id) {
			second((rate > 1) ? id * 2 : -id);
		}

		private void second(long id) {
			pay(id);
		}

	}

	static class ThroughOwnRetry extends Orders {

		public void all() {
			twice(() -> pay(1));
		}

		private void twice(Runnable work) {
			work.run();
			work.run();
		}

	}

	static class ThroughStaticMethod extends Orders {

		public void all() {
			each(this);
		}

		private static void each(Orders orders) {
			orders.pay(1);
		}

	}

	static class BesideItsProxy extends Orders {

		public void all(BesideItsProxy proxy) {
			proxy.pay(1);
			pay(2);
		}

	}

	static class InCatchBlock extends Orders {

		public void all(String id) {
			try {
				Long.parseLong(id);
			}
			catch (NumberFormatException ex) {
				pay(1);
			}
		}

	}

	static class Synchronized extends Orders {

		public synchronized void all() {
			pay(1);
		}

	}

	static class Recursive extends Orders {

		public void all(int left) {
			if (left > 0) {
				pay(left);
				all(left - 1);
			}
		}

	}

	static class SharesAHelper extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void checkOut(long id) {
			step(id);
		}

		public void all() {
			step(1);
		}

		private void step(long id) {
			pay(id);
		}

	}

	static class ScheduledAndCalled extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void checkOut(long id) {
			all();
		}

		@Scheduled(fixedDelay = 1000)
		public void all() {
			pay(1);
		}

	}

	static class ScheduledByACallback extends Orders {

		@PostConstruct
		public void all() {
			CompletableFuture.runAsync(() -> pay(1));
		}

	}

	static class UsesItsOtherLock extends Orders {

		@DistributedLock(name = "users")
		public void all() {
			LockContext.current().ensureValid();
			pay(1);
		}

	}

	static class HandedToAnotherBean extends Orders {

		public void all(Wrapper wrapper) {
			wrapper.around(() -> pay(1));
		}

	}

	static class HandedOnByAHelper extends Orders {

		public void all(Wrapper wrapper) {
			forward(wrapper, () -> pay(1));
		}

		private void forward(Wrapper wrapper, Runnable work) {
			wrapper.around(work);
		}

	}

	static class PublisherHandedToAnotherBean extends Orders {

		public void all(Wrapper wrapper) {
			wrapper.around(Flux.just(1L).doOnNext(this::pay).distinct());
		}

	}

	static class UnderAnotherKindOfLock extends Orders {

		public void all(Lock lock) {
			lock.lock();
			try {
				pay(1);
			}
			finally {
				lock.unlock();
			}
		}

	}

	static class UnderAnotherName extends Orders {

		public void all(LockOperations locks) {
			locks.run(LockRequest.of("users", 1), (lease) -> pay(1));
		}

	}

	static class AfterTheLock extends Orders {

		public void all(LockOperations locks) {
			locks.run(LockRequest.of("orders", 1), (lease) -> lease.ensureValid());
			pay(1);
		}

	}

	static class LeavesTheLock extends Orders {

		public void all(LockOperations locks, Executor threads) {
			locks.run(LockRequest.of("orders", 1), (lease) -> threads.execute(() -> pay(1)));
		}

	}

	static class PublicHelper extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void checkOut(long id) {
			all(id);
		}

		public void all(long id) {
			pay(id);
		}

	}

	static class Initializing extends Orders {

		@PostConstruct
		public void all() {
			pay(1);
		}

	}

	static class InCode extends Orders {

		public void all(LockOperations locks, List<Long> ids) {
			ids.forEach((id) -> locks.run(LockRequest.of("orders", id), (lease) -> pay(id)));
		}

	}

	static class InCodeOfAHelper extends Orders {

		public void all(LockOperations locks) {
			guarded(locks, () -> pay(1));
		}

		private void guarded(LockOperations locks, Runnable work) {
			locks.run(LockRequest.of("orders", 1), (lease) -> work.run());
		}

	}

	static class WithLease extends Orders {

		public void all(LockRegistry locks) throws Exception {
			try (LockLease lease = locks.acquire(LockRequest.of("orders", 1))) {
				pay(1);
				lease.ensureValid();
			}
		}

	}

	static class RequiresALock extends Orders {

		public void all() {
			LockContext.current().ensureValid();
			pay(1);
		}

	}

	static class PrivateHelper extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void checkOut(long id) {
			step(id);
		}

		private void step(long id) {
			pay(id);
		}

	}

	static class ProtectedHelper extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void checkOut(long id) {
			step(id);
		}

		protected void step(long id) {
			pay(id);
		}

	}

	static class LambdaUnderTheLock extends Orders {

		@DistributedLock(name = "orders", key = "#id")
		public void checkOut(long id, List<String> items) {
			items.forEach((item) -> pay(id));
		}

	}

	static class AllKeys extends Orders {

		@DistributedLock(name = "orders", key = "#ids")
		public void all(List<Long> ids) {
			ids.forEach(this::pay);
		}

	}

	static class BothKeys extends Orders {

		@DistributedLock(name = "orders", key = "{#from, #to}")
		public void merge(long from, long to) {
			pay(from);
			pay(to);
		}

	}

	static class WarmUp extends Orders {

		@PostConstruct
		public void warmUp() {
			pay(0);
		}

	}

	static class Fallback extends Orders {

		public void all(Orders proxy, boolean proxied) {
			if (proxied) {
				proxy.pay(1);
			}
			else {
				pay(1);
			}
		}

	}

	static class ProxyIfThereIsOne extends Orders {

		public void all(Orders proxy, boolean proxied) {
			Orders target = proxy;
			if (!proxied) {
				target = this;
			}
			target.pay(1);
			(proxied ? proxy : this).pay(2);
		}

	}

}
