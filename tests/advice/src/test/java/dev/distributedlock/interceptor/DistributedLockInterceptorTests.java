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
import java.util.Optional;
import java.util.OptionalInt;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.testsupport.RecordingLockRegistry.State;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for the behavior of a locked call as its caller sees it.
 */
class DistributedLockInterceptorTests {

	@Test
	void resultIsReturnedAfterRelease() {
		LockedBeans.with(Service.class, (service, locks) -> {
			assertThat(service.run("ok")).isEqualTo("ok");
			assertThat(locks.events()).containsExactly("LOCK", "UNLOCK");
		});
	}

	@Test
	void methodExceptionPropagatesUnchangedAfterRelease() {
		LockedBeans.with(Service.class, (service, locks) -> {
			assertThatIOException().isThrownBy(service::fail).withMessage("body").withNoCause();
			assertThat(locks.events()).containsExactly("LOCK", "UNLOCK");
		});
	}

	@Test
	void releaseFailureIsSuppressedByMethodException() {
		LockedBeans.with(Service.class, (service, locks) -> {
			locks.state(State.LOST_WHILE_HELD);
			assertThatIOException().isThrownBy(service::fail)
				.withMessage("body")
				.satisfies((ex) -> assertThat(ex.getSuppressed()).hasExactlyElementsOfTypes(LockLostException.class));
		});
	}

	@Test
	void lossIsSeenAfterNormalReturn() {
		LockedBeans.with(Service.class, (service, locks) -> {
			locks.state(State.LOST_WHILE_HELD);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> service.run("x"));
			assertThatExceptionOfType(LockLostException.class).isThrownBy(service::skippedObject);
		});
	}

	@Test
	void busyLockThrowsAndMethodDoesNotRun() {
		LockedBeans.with(Service.class, (service, locks) -> {
			locks.state(State.BUSY);
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> service.run("x"));
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(service::throwing);
			assertThat(service.runs()).isZero();
		});
	}

	@Test
	void skippedCallReturnsTheEmptyValueOfItsType() {
		LockedBeans.with(Service.class, (service, locks) -> {
			locks.state(State.BUSY);
			assertThat(service.skippedOptional()).isEmpty();
			assertThat(service.skippedOptionalInt()).isEmpty();
			assertThat(service.skippedObject()).isNull();
			assertThat(service.skippedInt()).isZero();
			assertThat(service.skippedBoolean()).isFalse();
			assertThat(service.skippedChar()).isEqualTo('\0');
			service.skippedVoid();
			assertThat(service.runs()).isZero();
			assertThat(locks.requests()).hasSize(7);
		});
	}

	@Test
	void callThatGetsTheLockIsNotSkipped() {
		LockedBeans.with(Service.class, (service, locks) -> {
			assertThat(service.skippedOptional()).contains("ran");
			assertThat(service.skippedInt()).isEqualTo(1);
			assertThat(service.skippedObject()).isEqualTo("ran");
		});
	}

	@Test
	void storeFailureIsNeverSkipped() {
		LockedBeans.with(Service.class, (service, locks) -> {
			locks.state(State.DOWN);
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(service::skippedObject);
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(service::skippedInt);
			assertThat(service.runs()).isZero();
		});
	}

	static class Service {

		private int runs;

		public int runs() {
			return this.runs;
		}

		@DistributedLock
		public String run(String result) {
			this.runs++;
			return result;
		}

		@DistributedLock
		public void fail() throws IOException {
			throw new IOException("body");
		}

		@DistributedLock(whenBusy = WhenBusy.THROW)
		public void throwing() {
			this.runs++;
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public Optional<String> skippedOptional() {
			this.runs++;
			return Optional.of("ran");
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public OptionalInt skippedOptionalInt() {
			this.runs++;
			return OptionalInt.of(1);
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public @Nullable String skippedObject() {
			this.runs++;
			return "ran";
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public int skippedInt() {
			this.runs++;
			return 1;
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public boolean skippedBoolean() {
			this.runs++;
			return true;
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public char skippedChar() {
			this.runs++;
			return 'x';
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP)
		public void skippedVoid() {
			this.runs++;
		}

	}

}
