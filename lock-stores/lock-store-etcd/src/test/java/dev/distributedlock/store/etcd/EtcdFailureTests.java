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
package dev.distributedlock.store.etcd;

import java.net.ConnectException;
import java.util.concurrent.CompletionException;

import dev.distributedlock.LockStoreException;
import io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how client exceptions are translated.
 */
class EtcdFailureTests {

	@ParameterizedTest
	@CsvSource({ "UNAVAILABLE, no leader, true", "DEADLINE_EXCEEDED, late, true", "UNAUTHENTICATED, wrong, false",
			"PERMISSION_DENIED, denied, false", "NOT_FOUND, etcdserver: requested lease not found, true",
			"RESOURCE_EXHAUSTED, etcdserver: too many requests, true",
			"RESOURCE_EXHAUSTED, etcdserver: mvcc: database space exceeded, false" })
	void errorCodeDeterminesWhetherAFailureIsRetryable(Status.Code code, String text, boolean retryable) {
		LockStoreException failure = EtcdFailure
			.of(new CompletionException(code.toStatus().withDescription(text).asRuntimeException()));
		assertThat(failure.isRetryable()).isEqualTo(retryable);
		assertThat(failure).hasMessageContaining(code.name());
	}

	@Test
	void lostConnectionIsExplained() {
		Exception refused = new ConnectException("Connection refused: localhost/127.0.0.1:2379");
		assertThat(EtcdFailure.of(Status.UNAVAILABLE.withDescription("io exception").withCause(refused).asException()))
			.hasMessage("etcd responded with UNAVAILABLE (Connection refused: localhost/127.0.0.1:2379)");
		assertThat(EtcdFailure.of(refused))
			.hasMessage("etcd cannot be reached (Connection refused: localhost/127.0.0.1:2379)");
	}

	@Test
	void loginThatFailedBecauseOfTheConnectionIsRetryable() {
		LockStoreException failure = EtcdFailure
			.of(Status.UNAUTHENTICATED.withCause(Status.UNAVAILABLE.asRuntimeException()).asRuntimeException());
		assertThat(failure.isRetryable()).isTrue();
		assertThat(failure).hasMessageNotContaining("credentials");
	}

	@Test
	void failureWithoutAResponseIsRetryable() {
		assertThat(EtcdFailure.of(new IllegalStateException()).isRetryable()).isTrue();
	}

}
