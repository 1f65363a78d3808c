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
package dev.distributedlock.web;

import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link LockExceptionHandler}.
 */
@ExtendWith(OutputCaptureExtension.class)
class LockExceptionHandlerLogTests {

	/** While the store is unavailable, all requests end like this. */
	@Test
	void unavailableStoreLogsOneLinePerRequestWithoutStackTrace(CapturedOutput output) throws Exception {
		LockStoreException failure = LockStoreException.retryable(
				"Lock 'orders' not acquired: the store is unavailable",
				new IllegalStateException("Connection refused"));
		new LockExceptionHandler(false, Stream.empty()).respond(failure);
		assertThat(output.getAll().lines().filter((line) -> line.contains("WARN"))).singleElement()
			.asString()
			.contains("503", "Lock 'orders' not acquired: the store is unavailable");
		assertThat(warnings(output)).doesNotContain("\tat ", "Caused by");
	}

	@Test
	void burstOfConflictsLogsOneLineWithTheLockAndItsHolder(CapturedOutput output) {
		LockExceptionHandler handler = new LockExceptionHandler(false, Stream.empty());
		LockHolder holder = new LockHolder("shop-7", 41, null, null);
		for (int i = 0; i < 3; i++) {
			handler.respond(new LockBusyException("Lock 'orders' not acquired", "orders", null, holder));
		}
		assertThat(output.getAll().lines().filter((line) -> line.contains("INFO"))).singleElement()
			.asString()
			.contains("409", "'orders'", "shop-7", "41", "troubleshooting.md#requests-get-status-409");
	}

	/**
	 * The card was charged before the lock was rejected, so the client must not retry.
	 */
	@Test
	void applicationExceptionIsNotReportedAsUnprocessed() throws Exception {
		LockExceptionHandler handler = new LockExceptionHandler(false, Stream.empty());
		LockBusyException busy = new LockBusyException("busy");
		IllegalStateException own = new IllegalStateException("charged, but not booked", busy);
		for (Exception thrown : List.of(own, new CompletionException(own))) {
			assertThatException().isThrownBy(() -> handler.handle(thrown)).isSameAs(thrown);
		}
		assertThat(handler.handle(new CompletionException(busy)).getStatusCode().value()).isEqualTo(409);
	}

	/** Returns the lines from the warning up to the first debug message. */
	private static String warnings(CapturedOutput output) {
		String all = output.getAll();
		int debug = all.indexOf("DEBUG", all.indexOf("WARN"));
		return (debug < 0) ? all : all.substring(0, debug);
	}

}
