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
package dev.distributedlock.benchmarks.interfaces;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.fencing.FencingGuard;
import dev.distributedlock.idempotency.Idempotent;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * The annotated methods of an application that uses this library.
 */
class OurOrders {

	private final Work work;

	private final FencingGuard guard;

	OurOrders(Work work, FencingGuard guard) {
		this.work = work;
		this.guard = guard;
	}

	@DistributedLock(name = "orders", key = "#key")
	public Object exclusive(Object key) {
		return this.work.echo(key);
	}

	@Transactional
	@DistributedLock(name = "orders", key = "#key")
	public int transactional(Object key) {
		return this.work.write(key);
	}

	@Transactional
	@DistributedLock(name = "orders", key = "#key")
	public int fenced(Object key) {
		this.guard.check();
		return this.work.write(key);
	}

	@DistributedLock(name = "readers", key = "#key", mode = LockMode.SHARED)
	public Object shared(Object key) {
		return this.work.echo(key);
	}

	@DistributedLock(name = "fair", key = "#key", fair = true)
	public Object fair(Object key) {
		return this.work.echo(key);
	}

	@DistributedLock(name = "permits", key = "#key", permits = PeerCalls.PERMITS)
	public Object permit(Object key) {
		return this.work.echo(key);
	}

	@DistributedLock(name = "orders", key = "#key")
	public CompletableFuture<Object> future(Object key) {
		return CompletableFuture.completedFuture(this.work.echo(key));
	}

	@DistributedLock(name = "orders", key = "#key")
	public Mono<Object> mono(Object key) {
		return this.work.mono(key);
	}

	@DistributedLock(name = "orders", key = "#key")
	public Flux<Integer> flux(Object key, int elements) {
		return this.work.flux(elements);
	}

	@Transactional
	@DistributedLock(name = "rows", key = "#key", inTransaction = true)
	public int inTransaction(Object key) {
		return this.work.write(key);
	}

	@DistributedLock(name = "batches", key = "#keys")
	public int many(List<Object> keys) {
		return this.work.echo(keys.size());
	}

	@Transactional
	@Idempotent(name = "payments", key = "#key")
	public Order.Receipt pay(String key, Order order) {
		return this.work.echo(order.receipt(key));
	}

	@Scheduled(cron = "0 0 3 29 2 *")
	@ScheduledLock(name = "report")
	public boolean job() {
		return this.work.echo(true);
	}

}
