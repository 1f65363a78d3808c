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
package dev.distributedlock.autoconfigure.web;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.internal.call.LockLosses;
import reactor.core.publisher.Flux;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A controller that fails in the way that the client requests. */
@RestController
class FailingShop {

	private static final LockHolder HOLDER = new LockHolder("other", 7, Duration.ofSeconds(12), Duration.ofSeconds(27));

	@GetMapping("/fail/{how}")
	String fail(@PathVariable String how) {
		throw failure(how);
	}

	@GetMapping("/later/{how}")
	CompletableFuture<String> failLater(@PathVariable String how) {
		return CompletableFuture.failedFuture(new CompletionException(failure(how)));
	}

	@GetMapping("/joined/{how}")
	String failInAFuture(@PathVariable String how) {
		return failLater(how).join();
	}

	@GetMapping("/own/{how}")
	String failWithOwnException(@PathVariable String how) {
		throw new IllegalStateException("charged, but not booked", failure(how));
	}

	@GetMapping("/own/later/{how}")
	CompletableFuture<String> failLaterWithOwnException(@PathVariable String how) {
		return CompletableFuture.failedFuture(new IllegalStateException("charged, but not booked", failure(how)));
	}

	@GetMapping(path = "/stream/{how}", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
	Flux<String> failAfterAnElement(@PathVariable String how) {
		return Flux.just("first").concatWith(Flux.error(failure(how)));
	}

	private static DistributedLockException failure(String how) {
		return switch (how) {
			case "busy" -> new LockBusyException("Lock 'stock:secret' not acquired within 2.5s", "stock",
					Duration.ofMillis(2500), HOLDER);
			case "stale-token" -> new StaleTokenException("Write under 'stock:secret' refused", "stock", 7, 8L);
			case "interrupted" -> new LockInterruptedException("Interrupted, 'stock:secret'", null, "stock");
			case "shutting-down" -> new LockShutdownException("The registry of 'shop' is closed");
			case "store-unavailable" -> new LockStoreException("'stock:secret': no answer", null, true, "stock");
			case "lock-lost" -> new LockLostException("Lock 'stock:secret' was lost", null, "stock");
			case "lock-lost-before" -> LockLosses.notBegun("Lock 'stock:secret' was lost", "stock");
			case "deadlock" -> new LockDeadlockException("Lock 'stock:secret' would wait for itself");
			case "invalid-key" -> new InvalidLockKeyException("Lock key \"#secret\" gave blank text");
			default -> throw new IllegalArgumentException(how);
		};
	}

}
