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

import java.util.List;

import dev.distributedlock.LockStoreException;
import io.lettuce.core.RedisCommandExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.RedissonShutdownException;
import org.redisson.client.RedisException;
import org.redisson.client.RedisOutOfMemoryException;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedisErrors}.
 */
class RedisErrorsTests {

	@Test
	void masterThatIsDemotedWhileItWaitsForReplicasIsRetryable() {
		RedisException failure = new RedisException("UNBLOCKED force unblock from blocking operation, "
				+ "instance state changed (master -> replica?). channel: [id: 0x1] command: (WAIT), params: [1, 1000]");
		assertThat(RedissonFailure.mayBeOldMaster(failure)).isTrue();
		assertThat(RedissonFailure.of("acquire a lock", failure).isRetryable()).isTrue();
	}

	@Test
	void messageHasTheReasonAndTheNextStepButNotTheScriptPosition() {
		String text = "OOM command not allowed when used memory > 'maxmemory'. script: db8d8f63, on @user_script:14.";
		String message = "Redis could not acquire a lock: OOM command not allowed when used memory > 'maxmemory'. "
				+ "Next step: the server's memory is full: raise 'maxmemory' or remove other data";
		assertThat(RedissonFailure.of("acquire a lock", new RedisException(text))).hasMessage(message);
		assertThat(LettuceFailure.of("acquire a lock", new RedisCommandExecutionException(text))).hasMessage(message);
		assertThat(RedissonFailure.of("acquire a lock", new RedisOutOfMemoryException(text.substring(4))))
			.hasMessage(message);
	}

	@ParameterizedTest
	@ValueSource(strings = { "ERR Connection refused", "no upstream host",
			"ERR Script attempted to access a non local key in a cluster node",
			"ERR Script attempted to execute a write command while the cluster is down" })
	void unknownErrorIsRetryableAndShown(String text) {
		assertThat(ofBothClients(text)).allSatisfy((failure) -> {
			assertThat(failure).hasMessageEndingWith(text).matches(LockStoreException::isRetryable);
			assertThat(RedisErrors.mayBePermanent(failure)).isTrue();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "NOAUTH", "WRONGPASS", "NOPERM", "OOM", "MISCONF", "WRONGTYPE", "CROSSSLOT", "LOCKVERSION",
			"LOCKFORMAT" })
	void knownMistakeIsPermanentAndHasANextStep(String code) {
		assertThat(ofBothClients(code + " planned by test"))
			.allSatisfy((failure) -> assertThat(failure).hasMessageContainingAll(code, "Next step")
				.matches((ex) -> !ex.isRetryable()));
	}

	@ParameterizedTest
	@CsvSource({ "READONLY,true", "MASTERDOWN,true", "MOVED,true", "LOADING,true", "NOREPLICAS,true",
			"CLUSTERDOWN,true", "BUSY,true", "MISCONF,true", "OOM,false", "WRONGTYPE,false", "TRYAGAIN,false",
			"RECOVERING,false", "ERR,false" })
	void serverIsLeftOnlyIfItCannotServeAsTheMaster(String code, boolean left) {
		String text = code + " planned by test";
		assertThat(RedissonFailure.mayBeOldMaster(new RedisException(text))).isEqualTo(left);
		assertThat(LettuceFailure.mayBeOldMaster(new RedisCommandExecutionException(text))).isEqualTo(left);
		assertThat(RedisErrors.mayBeOldMaster(LockScript.RENEW, List.of(1L, text))).isEqualTo(left);
	}

	/** Redisson reports this for connections to a replaced master. */
	@Test
	void onlyShutdownOfTheWholeClientIsNotRetryable() {
		assertThat(RedissonFailure.of("acquire a lock",
				new RedissonShutdownException("Redis client 10.0.0.1/10.0.0.1:6379 is shutdown")))
			.hasMessageContaining("no connection")
			.matches((ex) -> ex.isRetryable());
		assertThat(RedissonFailure.of("acquire a lock", new RedissonShutdownException("Redisson is shutdown")))
			.hasMessageContaining("the Redisson client has been shut down")
			.matches((ex) -> !ex.isRetryable());
	}

	@Test
	void serverWithoutRoomForAnotherConnectionIsRetryable() {
		RedisException failure = new RedisException(
				"ERR max number of clients reached. channel: [id: 0x1] command: (PING), params: []");
		assertThat(RedissonFailure.of("acquire a lock", failure)).hasMessageContaining("MAXCLIENTS")
			.hasMessageNotContaining("PING")
			.matches((ex) -> ex.isRetryable());
	}

	private static List<LockStoreException> ofBothClients(String text) {
		return List.of(RedissonFailure.of("acquire a lock", new RedisException(text)),
				LettuceFailure.of("acquire a lock", new RedisCommandExecutionException(text)));
	}

}
