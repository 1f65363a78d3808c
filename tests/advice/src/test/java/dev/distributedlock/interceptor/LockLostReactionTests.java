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

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for calls whose lock is lost while their method runs, on the real engine with
 * leases that end after 50 ms.
 */
@ExtendWith(OutputCaptureExtension.class)
class LockLostReactionTests {

	private final ApplicationContextRunner runner = LockedBeans.engine()
		.withPropertyValues("distributed-lock.defaults.lease-time=50ms", "distributed-lock.defaults.renew=false")
		.withBean(Service.class);

	@Test
	void lossIsThrownAfterTheMethod() {
		this.runner.run((context) -> {
			Service service = context.getBean(Service.class);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(service::thrown).withNoCause();
			assertThat(service.finished()).isTrue();
		});
	}

	@Test
	void methodExceptionIsNotMasked() {
		this.runner
			.run((context) -> assertThatIllegalStateException().isThrownBy(context.getBean(Service.class)::failing)
				.withMessage("body")
				.satisfies((ex) -> assertThat(ex.getSuppressed()).hasExactlyElementsOfTypes(LockLostException.class)));
	}

	@Test
	void nestedCallThatDidNotStartDoesNotMarkTheOuterCallAsWithoutEffect() {
		this.runner.run((context) -> {
			Service service = context.getBean(Service.class);
			LockRegistry registry = context.getBean(LockRegistry.class);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> service.nesting(registry))
				.satisfies(LockLostReactionTests::wasDone);
			assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> service.nestingStage(registry).join())
				.satisfies((ex) -> wasDone((LockLostException) ex.getCause()));
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> service.nestingPublisher(registry).block())
				.satisfies(LockLostReactionTests::wasDone);
		});
	}

	private static void wasDone(LockLostException outer) {
		assertThat(outer.workMayHaveTakenEffect()).isTrue();
		assertThat(outer.getCause()).isInstanceOfSatisfying(LockLostException.class,
				(nested) -> assertThat(nested.workMayHaveTakenEffect()).isFalse());
	}

	static class Service {

		@DistributedLock
		public void nesting(LockRegistry registry) {
			awaitLoss();
			LockLease outer = LockContext.current();
			registry.acquire(new LockRequest(outer.name(), outer.key(), LockOptions.NONE)).close();
		}

		@DistributedLock
		public CompletableFuture<String> nestingStage(LockRegistry registry) {
			nesting(registry);
			return CompletableFuture.completedFuture("done");
		}

		@DistributedLock
		public Mono<String> nestingPublisher(LockRegistry registry) {
			return Mono.fromCallable(() -> {
				nesting(registry);
				return "done";
			});
		}

		private volatile boolean finished;

		public boolean finished() {
			return this.finished;
		}

		@DistributedLock
		public void thrown() {
			awaitLoss();
			this.finished = true;
		}

		@DistributedLock
		public void failing() {
			awaitLoss();
			throw new IllegalStateException("body");
		}

		private static void awaitLoss() {
			LockLease lease = LockContext.current();
			Awaitility.await("the end of the lease").pollInterval(Duration.ofMillis(5)).until(() -> !lease.isValid());
		}

	}

}
