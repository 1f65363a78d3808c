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
package dev.distributedlock.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import reactor.core.publisher.Mono;

/**
 * Correct and incorrect uses of locks in an application.
 */
class Shop {

	private final List<String> paid = new ArrayList<>();

	/** Deliberate bug: two callers may be in here. */
	void payUnlocked(String order) {
		this.paid.add(order);
	}

	@DistributedLock(name = "orders", key = "#order")
	public int pay(String order) {
		this.paid.add(order);
		return this.paid.size();
	}

	/** Deliberate bug: each call has a lock of its own. */
	@DistributedLock(name = "calls", key = "#call")
	public void payByCall(String order, int call) {
		this.paid.add(order);
	}

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#order")
	public Optional<String> tryPay(String order) {
		return Optional.of(order);
	}

	@DistributedLock(name = "orders", key = "#order")
	public CompletableFuture<String> payLater(String order) {
		return CompletableFuture.supplyAsync(() -> order);
	}

	@DistributedLock(name = "orders", key = "#order")
	public Mono<String> payReactively(String order) {
		return Mono.fromSupplier(() -> order);
	}

	@DistributedLock(name = "orders", key = "#order")
	public void payWhile(String order, CountDownLatch inside, CountDownLatch end) throws InterruptedException {
		inside.countDown();
		end.await();
	}

	@DistributedLock(name = "orders", key = "#order", leaseTime = "10s")
	public void payDuring(String order, Runnable meanwhile) {
		meanwhile.run();
	}

}
