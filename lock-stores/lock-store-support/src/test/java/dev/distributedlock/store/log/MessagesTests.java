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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Messages}.
 */
class MessagesTests {

	@Test
	void threadInheritsNothingFromTheCallerThatNeededItFirst() {
		InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
		tenant.set("first");
		try (Messages messages = new Messages("test")) {
			CompletableFuture<String> seen = new CompletableFuture<>();
			messages.run(() -> seen.complete(String.valueOf(tenant.get())));
			assertThat(seen).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("null");
		}
		finally {
			tenant.remove();
		}
	}

}
