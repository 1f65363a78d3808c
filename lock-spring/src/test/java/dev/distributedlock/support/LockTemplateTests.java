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
package dev.distributedlock.support;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class LockTemplateTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ZERO);

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();

	private final DefaultLockRegistry elsewhere = DefaultLockRegistry.builder(this.store).build();

	private final LockTemplate template = new LockTemplate(this.registry);

	@AfterEach
	void close() {
		assertThat(this.store.size()).isZero();
		this.registry.close();
		this.elsewhere.close();
	}

	@Test
	void bodyRunsUnderTheLock() {
		String result = this.template.execute(ORDER, (lease) -> {
			assertThat(LockContext.current()).isSameAs(lease);
			assertThat(this.elsewhere.tryAcquire(ORDER)).isEmpty();
			return "done";
		});
		assertThat(result).isEqualTo("done");
		assertThatIllegalStateException().isThrownBy(LockContext::current);
	}

	@Test
	void bodyDoesNotBeginUnderALockThatIsLostAlready() {
		RecordingLockRegistry locks = new RecordingLockRegistry();
		locks.state(RecordingLockRegistry.State.LOST_BEFORE_USE);
		LockTemplate template = new LockTemplate(locks);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> template.execute(ORDER, (lease) -> {
			throw new AssertionError("begun");
		})).satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isFalse());
		assertThat(locks.releases()).containsExactly(ORDER.key());
	}

	/**
	 * Each method has a second overload for Kotlin. None of these calls may resolve to
	 * it.
	 */
	@Test
	void checkedExceptionsOfTheBodyPropagate() {
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> {
			try {
				this.template.execute(ORDER, (lease) -> {
					throw new IOException(lease.name());
				});
			}
			catch (IOException ex) {
				throw ex;
			}
		});
		LockOperations.Body<String, IOException> body = LockTemplateTests::read;
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> this.template.tryExecute(ORDER, body));
		assertThatExceptionOfType(IOException.class)
			.isThrownBy(() -> this.template.execute(ORDER, LockTemplateTests::read));
		assertThat(this.template.<String, RuntimeException>execute(ORDER, (lease) -> lease.name())).isEqualTo("orders");
		assertThat(this.template.execute(ORDER, LockLease::name)).isEqualTo("orders");
		Object nothing = this.template.execute(ORDER, (LockLease lease) -> null);
		assertThat(nothing).isNull();
	}

	private static String read(LockLease lease) throws IOException {
		throw new IOException(lease.name());
	}

	@Test
	void bodyThatDeclaresNothingMayThrowAnything() {
		LockOperations.ThrowingBody<String> body = (lease) -> {
			throw new IOException("not declared");
		};
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> this.template.execute(ORDER, body));
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> this.template.tryExecute(ORDER, body));
		LockOperations.ThrowingBody<Boolean> held = LockLease::isValid;
		assertThat(this.template.execute(ORDER, held)).isTrue();
		assertThat(this.template.tryExecute(ORDER, held)).contains(true);
	}

	@Test
	void bodyDoesNotRunWhileTheLockIsBusy() {
		try (LockLease lease = this.elsewhere.acquire(ORDER)) {
			assertThat(this.template.tryExecute(ORDER, (own) -> "ran")).isEmpty();
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> this.template.execute(ORDER, (own) -> "ran"));
			assertThat(lease.isValid()).isTrue();
		}
		assertThat(this.template.tryExecute(ORDER, (own) -> "ran")).isEqualTo(Optional.of("ran"));
	}

	@Test
	void exceptionOfTheBodyIsNotMaskedByTheLossOfTheLock() {
		IOException failure = new IOException("body");
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> this.template.execute(ORDER, (lease) -> {
			this.store.clear();
			throw failure;
		}))
			.isSameAs(failure)
			.satisfies((ex) -> assertThat(ex.getSuppressed()).hasOnlyElementsOfType(LockLostException.class));
	}

	@ParameterizedTest
	@MethodSource("errors")
	void errorOfTheBodyPropagatesUnchangedAfterOneRelease(Supplier<? extends Error> body, Class<? extends Error> type) {
		assertThatExceptionOfType(type).isThrownBy(() -> this.template.execute(ORDER, (lease) -> {
			throw body.get();
		})).satisfies((error) -> assertThat(error.getSuppressed()).isEmpty());
		assertThat(LockContext.leases()).isEmpty();
		try (LockLease next = this.elsewhere.acquire(ORDER)) {
			assertThat(next.isValid()).isTrue();
		}
	}

	static Stream<Arguments> errors() {
		return Stream.of(Arguments.of((Supplier<Error>) () -> overflow(0), StackOverflowError.class),
				Arguments.of((Supplier<Error>) () -> new OutOfMemoryError("planned by test"), OutOfMemoryError.class),
				Arguments.of((Supplier<Error>) () -> new AssertionError("body"), AssertionError.class));
	}

	private static Error overflow(int depth) {
		return (depth < 0) ? new AssertionError("the stack is endless") : overflow(depth + 1);
	}

	@Test
	void lossIsReportedAfterANormalReturn() {
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> this.template.execute(ORDER, (lease) -> {
			this.store.clear();
			return "returned";
		}));
	}

	@Test
	void attachedLeaseMakesAnotherThreadReenter() throws InterruptedException {
		try (LockLease lease = this.registry.acquire(ORDER)) {
			Optional<?>[] nested = new Optional<?>[2];
			Thread other = new Thread(() -> {
				nested[0] = this.registry.tryAcquire(ORDER);
				try (LockContext.Scope scope = LockContext.attach(lease)) {
					nested[1] = this.registry.tryAcquire(ORDER);
					nested[1].map(LockLease.class::cast).ifPresent(LockLease::close);
				}
				assertThat(LockContext.leases()).isEmpty();
			});
			other.start();
			other.join();
			assertThat(nested[0]).isEmpty();
			assertThat(nested[1]).isPresent();
		}
	}

}
