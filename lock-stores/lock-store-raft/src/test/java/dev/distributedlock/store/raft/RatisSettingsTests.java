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
package dev.distributedlock.store.raft;

import dev.distributedlock.testsupport.TlsMaterial;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RatisSettings}.
 */
class RatisSettingsTests {

	@Test
	void onlyThisMachineCanConnectByDefault() throws Exception {
		RaftLockStoreOptions.Builder options = RaftPeers.create(1).options(0);
		assertThat(host(options.bindAddress(" "))).isEqualTo("127.0.0.1");
		assertThat(host(options.bindAddress("0.0.0.0"))).isEqualTo("0.0.0.0");
		RaftLockStoreOptions.Tls tls = RaftPeers.tls(TlsMaterial.shared(), TlsMaterial.shared());
		assertThat(host(options.bindAddress(null).tls(tls))).as("all addresses").isNull();
	}

	private static @Nullable String host(RaftLockStoreOptions.Builder options) {
		return GrpcConfigKeys.Server.host(new RatisSettings(options.build()).server(1_000));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 10, 11, 35, 1_031, 1_000_000 })
	void peerThatReturnsHearsTheLeaderBeforeItStartsAnElection(int errors) {
		RaftProperties settings = new RatisSettings(RaftPeers.create(3).options(0).build()).server(1_000);
		RetryPolicy pauses = RetryPolicy.parse(RaftServerConfigKeys.Log.Appender.retryPolicy(settings), "the pauses");
		TimeDuration pause = pauses.handleAttemptFailure(() -> errors).getSleepTime();
		assertThat(pause).isGreaterThan(TimeDuration.ZERO)
			.isLessThan(RaftServerConfigKeys.Rpc.timeoutMin(settings).multiply(0.5));
	}

	/**
	 * A majority that has confirmed an entry must still have it after a power failure.
	 */
	@Test
	void entryIsOnDiskBeforeItIsConfirmed() {
		RaftProperties settings = new RatisSettings(RaftPeers.create(3).options(0).build()).server(1_000);
		assertThat(RaftServerConfigKeys.Log.useMemory(settings)).isFalse();
		assertThat(RaftServerConfigKeys.Log.unsafeFlushEnabled(settings)).isFalse();
		assertThat(RaftServerConfigKeys.Log.corruptionPolicy(settings))
			.isEqualTo(RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
	}

}
