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
package dev.distributedlock;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link LockOperations}.
 */
class LockOperationsTests {

	private static final LockRequest MAILS = LockRequest.of("mails").waitTime(Duration.ZERO);

	@AutoClose
	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore()).build();

	private final LockOperations locks = new LockTemplate(this.registry);

	@Test
	void tryRunSaysWhetherTheActionRan() {
		List<LockLease> runs = new ArrayList<>();
		assertThat(this.locks.tryRun(MAILS, runs::add)).isTrue();
		try (LockLease rival = this.registry.acquire(MAILS).detach()) {
			assertThat(this.locks.tryRun(MAILS, runs::add)).isFalse();
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> this.locks.run(MAILS, runs::add));
		}
		assertThat(runs).hasSize(1);
	}

	@Test
	void checkedExceptionIsDeclared() {
		try {
			this.locks.run(MAILS, (lease) -> {
				throw new IOException("full");
			});
			throw new AssertionError("No exception");
		}
		catch (IOException ex) {
			assertThat(ex).hasMessage("full");
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void nullLooksLikeABusyLockAndCausesOneWarning(CapturedOutput output) {
		for (int call = 0; call < 2; call++) {
			Optional<Object> result = this.locks.tryExecute(MAILS, (lease) -> null);
			assertThat(result).isEmpty();
		}
		assertThat(output).containsOnlyOnce("tryRun").contains("'mails'");
		assertThat(this.registry.held()).isEmpty();
	}

	@Test
	void rejectedMinimumHoldTimeHasNoEffect() {
		this.locks.run(MAILS, (lease) -> assertThatIllegalArgumentException()
			.isThrownBy(() -> lease.holdAtLeast(Duration.ofDays(7))));
		assertThat(this.registry.findHolder(MAILS.key())).isEmpty();
	}

}
