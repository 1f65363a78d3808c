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
package dev.distributedlock.sample.demo;

import java.time.Duration;

import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.sample.ShopProperties;
import dev.distributedlock.sample.Work;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> Simulated transfers between two accounts, with a deliberate
 * bug: each locks its source first and its target afterwards, so transfers in opposite
 * directions deadlock. Production code acquires both locks together, with
 * {@code @DistributedLock(name = "account", key = "{#from, #to}")}.
 */
@RestController
@ConditionalOnBooleanProperty(name = "distributed-lock.enabled", matchIfMissing = true)
final class TransferController {

	private static final String ACCOUNT = "account";

	private final LockRegistry locks;

	private final LockMonitor monitor;

	private final Work work;

	private final String instance;

	TransferController(LockRegistry locks, LockMonitor monitor, Work work, ShopProperties properties) {
		this.locks = locks;
		this.monitor = monitor;
		this.work = work;
		this.instance = properties.instance();
	}

	@PostMapping("/api/transfers")
	Transfer transfer(@RequestParam String from, @RequestParam String to) {
		try (LockLease source = this.locks.acquire(LockRequest.of(ACCOUNT, from))) {
			awaitTheOppositeTransfer(to);
			try (LockLease target = this.locks.acquire(LockRequest.of(ACCOUNT, to))) {
				this.work.perform();
				return new Transfer(from, to, this.instance, true, "Transferred");
			}
		}
		catch (LockDeadlockException ex) {
			return new Transfer(from, to, this.instance, false, String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Forces the deadlock, which otherwise requires unlucky timing, provided that the
	 * opposite transfer starts within 10 s.
	 */
	private void awaitTheOppositeTransfer(String to) {
		for (int i = 0; i < 200 && this.monitor.findHolder(LockKey.of(ACCOUNT, to)).isEmpty(); i++) {
			this.work.perform(Duration.ofMillis(50));
		}
	}

	/**
	 * The outcome of a transfer.
	 *
	 * @param from the source
	 * @param to the target
	 * @param instance the instance that ran it
	 * @param done whether it got both locks
	 * @param detail what happened
	 */
	record Transfer(String from, String to, String instance, boolean done, String detail) {

	}

}
