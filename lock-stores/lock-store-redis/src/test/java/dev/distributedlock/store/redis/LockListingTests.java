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

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockListing}.
 */
class LockListingTests {

	private static final int HELD = 20;

	private final RedisKeys keys = new RedisKeys("lock");

	private final List<String> described = new ArrayList<>();

	private int ended;

	@ParameterizedTest
	@CsvSource({ "5, 5", "1000, 5", "1000, 100", "0, 10", "1000, 0" })
	void locksThatHaveEndedDoNotHideOthers(int ended, int limit) {
		this.ended = ended;
		RedisTransport transport = (RedisTransport) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { RedisTransport.class }, (proxy, method, arguments) -> answer(method, arguments));
		assertThat(
				new LockListing(this.keys, transport, new ServerInfo()).list(null, limit).toCompletableFuture().join())
			.hasSize(Math.min(limit, HELD))
			.allSatisfy((lock) -> assertThat(lock.waiters()).containsExactly("instance"));
		assertThat(this.described).doesNotHaveDuplicates();
	}

	private CompletionStage<?> answer(Method method, Object[] arguments) {
		if (method.getName().equals("keys")) {
			return CompletableFuture.completedStage(IntStream.range(0, Math.min((int) arguments[1], this.ended + HELD))
				.mapToObj((number) -> this.keys.lock(LockKey.of("orders", number)))
				.collect(Collectors.toSet()));
		}
		String lock = (String) ((List<?>) arguments[1]).get(0);
		this.described.add(lock);
		int number = Integer.parseInt(lock.substring(lock.lastIndexOf(':') + 1));
		return CompletableFuture.completedStage((number < this.ended) ? List.of(0L) : List.of(0L, "instance"));
	}

}
