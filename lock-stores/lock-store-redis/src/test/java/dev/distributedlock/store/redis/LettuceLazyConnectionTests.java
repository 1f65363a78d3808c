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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * What happens to a Lettuce connection that was lost.
 */
class LettuceLazyConnectionTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	@SuppressWarnings("unchecked")
	private final StatefulRedisConnection<String, String> opened = mock(StatefulRedisConnection.class);

	private final LettuceLazyConnection<StatefulRedisConnection<String, String>> connection = new LettuceLazyConnection<>(
			() -> CompletableFuture.completedFuture(this.opened));

	@Test
	void lostConnectionIsClosedAndReplaced() {
		CompletableFuture<?> first = lose(LettuceLockStore.options(TIMEOUT));
		assertThat(this.connection.get()).isNotSameAs(first);
		then(this.opened).should().closeAsync();
	}

	// Otherwise each lost channel would leave a connection behind that comes back.
	@Test
	void connectionThatReconnectsByItselfIsKept() {
		CompletableFuture<?> first = lose(LettuceLockStore.clusterOptions(TIMEOUT));
		assertThat(this.connection.get()).isSameAs(first);
		then(this.opened).should(never()).closeAsync();
	}

	private CompletableFuture<?> lose(ClientOptions options) {
		CompletableFuture<?> first = this.connection.get();
		given(this.opened.getOptions()).willReturn(options);
		given(this.opened.isOpen()).willReturn(false);
		return first;
	}

}
