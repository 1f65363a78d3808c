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
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;

import io.lettuce.core.SocketOptions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LettuceConnector}.
 */
class LettuceConnectorTests {

	@Test
	void deadConnectionsAreDetectedAsQuicklyAsByDefault() {
		SocketOptions sockets = LettuceConnector.sockets(SocketOptions.create(), Duration.ofSeconds(1));
		assertThat(sockets.getConnectTimeout()).isEqualTo(Duration.ofSeconds(1));
		assertThat(sockets.isKeepAlive()).isTrue();
		assertThat(ownProbes(sockets)).isEqualTo(ownProbes(SocketOptions.create()));
	}

	/** Returns whether Lettuce, not the operating system, sets when probes are sent. */
	private static @Nullable Object ownProbes(SocketOptions sockets) {
		return ReflectionTestUtils.getField(sockets, "extendedKeepAlive");
	}

}
