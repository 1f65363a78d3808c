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

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link RedissonVersion}.
 */
class RedissonVersionTests {

	@Test
	void versionIsThatOfTheJar() {
		assertThat(RedissonVersion.current()).isEqualTo(Redisson.class.getPackage().getImplementationVersion());
	}

	@ParameterizedTest
	@ValueSource(strings = { "2.15.2", "3.9.1", "3.17.7", "3.43.1-SNAPSHOT" })
	void olderVersionIsRejected(String version) {
		assertThatIllegalStateException().isThrownBy(() -> RedissonVersion.check(version))
			.withMessageContainingAll("has Redisson " + version, "Use Redisson " + RedissonVersion.OLDEST);
	}

	@ParameterizedTest
	@NullSource
	@ValueSource(strings = { RedissonVersion.OLDEST, "3.52.0", "3.100.0", "4.0.0", "10.0", "custom" })
	void newerOrUnknownVersionIsAccepted(String version) {
		assertThatNoException().isThrownBy(() -> RedissonVersion.check(version));
	}

	@Test
	void commandThatFailsToLinkDoesNotBlameTheServer() {
		Throwable failure = from(RedissonTransport.class.getName(), new NoSuchFieldError("LIST"));
		assertThat(RedissonFailure.of("acquire a lock", failure))
			.hasMessageContainingAll("Redisson " + RedissonVersion.current(), "NoSuchFieldError: LIST", "Next step")
			.hasMessageNotContaining("Redis could not");
	}

	@Test
	void missingPartsOfRedissonAndOfItsNettyAreAMismatch() {
		assertThat(RedissonVersion
			.mismatch(from("com.example.Beans", new NoClassDefFoundError("org/redisson/api/NameMapper")))).isNotNull();
		assertThat(RedissonVersion
			.mismatch(from("org.redisson.Redisson", new NoClassDefFoundError("io/netty/channel/IoHandler"))))
			.isNotNull();
	}

	@Test
	void otherMissingClassesAreNotAMismatch() {
		assertThat(RedissonVersion
			.mismatch(from("org.redisson.codec.LZ4Codec", new NoClassDefFoundError("net/jpountz/lz4/LZ4Factory"))))
			.isNull();
		assertThat(RedissonVersion.mismatch(from("com.example.Beans", new NoSuchFieldError("LIST")))).isNull();
		assertThat(
				RedissonVersion.mismatch(new NoClassDefFoundError("Could not initialize class org.redisson.Version")))
			.isNull();
	}

	private static Throwable from(String caller, Throwable error) {
		error.setStackTrace(new StackTraceElement[] { new StackTraceElement(caller, "run", null, 1) });
		return error;
	}

}
