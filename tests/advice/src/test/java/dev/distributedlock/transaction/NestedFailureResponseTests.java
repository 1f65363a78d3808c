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
package dev.distributedlock.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.web.LockExceptionHandler;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for the response to a lock failure within a locked method, which has begun.
 */
class NestedFailureResponseTests {

	private final LockExceptionHandler handler = new LockExceptionHandler(false, Stream.empty());

	@Test
	void callThatHasNotBegunWasNotProcessed() {
		with((shop, operations) -> {
			ResponseEntity<ProblemDetail> response = respond(() -> shop.reserve("busy"));
			assertThat(detail(response)).contains("not processed");
			assertThat(response.getHeaders().get(HttpHeaders.RETRY_AFTER)).containsExactly("1");
		});
	}

	@Test
	void noStyleOfCallDeniesItsWork() {
		with((shop, operations) -> {
			List<Consumer<Runnable>> styles = List.of(shop::plain, shop::committing, (body) -> shop.future(body).join(),
					(body) -> shop.mono(body).block(),
					(body) -> operations.run(LockRequest.of("orders"), (lease) -> body.run()),
					(body) -> shop.plain(() -> shop.transactional(body)),
					(body) -> shop.transactional(() -> shop.plain(body)));
			for (Consumer<Runnable> style : styles) {
				assertAborted(409, () -> style.accept(() -> shop.reserve("busy")));
				assertAborted(409, () -> style.accept(() -> shop.reserveLater("busy").join()));
				assertAborted(400, () -> style.accept(() -> shop.reserve(" ")));
			}
		});
	}

	@Test
	void callThatWasRolledBackWasNotProcessed() {
		with((shop, operations) -> {
			for (Runnable body : List.<Runnable>of(() -> shop.reserve("busy"),
					() -> shop.reserveLater("busy").join())) {
				ResponseEntity<ProblemDetail> response = respond(() -> shop.transactional(body));
				assertThat(response.getStatusCode().value()).isEqualTo(409);
				assertThat(detail(response)).contains("not processed");
				assertThat(response.getHeaders().get(HttpHeaders.RETRY_AFTER)).isNull();
			}
		});
	}

	private void assertAborted(int status, Runnable request) {
		ResponseEntity<ProblemDetail> response = respond(request);
		assertThat(response.getStatusCode().value()).isEqualTo(status);
		assertThat(detail(response)).doesNotContain("not processed").contains("check the outcome");
		assertThat(response.getHeaders().get(HttpHeaders.RETRY_AFTER)).isNull();
	}

	private ResponseEntity<ProblemDetail> respond(Runnable request) {
		return this.handler.respond(Objects.requireNonNull(this.handler.unwrap(catchThrowable(request::run))));
	}

	private static String detail(ResponseEntity<ProblemDetail> response) {
		return Objects.requireNonNull(Objects.requireNonNull(response.getBody()).getDetail());
	}

	private static void with(BiConsumer<Shop, LockOperations> test) {
		Database.context().withBean(Shop.class).run((context) -> {
			try (LockLease busy = context.getBean(LockRegistry.class)
				.acquire(LockRequest.of("stock", "busy").leaseTime(Duration.ofMinutes(5)))
				.detach()) {
				test.accept(context.getBean(Shop.class), context.getBean(LockOperations.class));
			}
		});
	}

	static class Shop {

		@DistributedLock(name = "stock", key = "#item", waitTime = "10ms")
		public void reserve(String item) {
		}

		@DistributedLock(name = "stock", key = "#item", waitTime = "10ms")
		public CompletableFuture<Boolean> reserveLater(String item) {
			return CompletableFuture.completedFuture(true);
		}

		@DistributedLock(name = "orders")
		public void plain(Runnable body) {
			body.run();
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void transactional(Runnable body) {
			body.run();
		}

		@Transactional(noRollbackFor = RuntimeException.class)
		@DistributedLock(name = "orders")
		public void committing(Runnable body) {
			body.run();
		}

		@DistributedLock(name = "orders")
		public CompletableFuture<Void> future(Runnable body) {
			return CompletableFuture.runAsync(body);
		}

		@DistributedLock(name = "orders")
		public Mono<Void> mono(Runnable body) {
			return Mono.fromRunnable(body);
		}

	}

}
