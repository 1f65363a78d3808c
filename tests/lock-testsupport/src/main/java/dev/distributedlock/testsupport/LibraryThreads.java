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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Asserts after the tests of a class that no thread of the library is left. The build
 * registers this extension for all tests of stores.
 */
public final class LibraryThreads implements AfterAllCallback {

	/** Leaked threads that must not be blamed on later test classes. */
	private static final Set<Thread> reported = ConcurrentHashMap.newKeySet();

	@Override
	public void afterAll(ExtensionContext context) {
		assertNone("distributed-lock");
	}

	/**
	 * Waits until no thread with one of some names is left in this JVM.
	 * @param names the names, or their prefixes
	 */
	public static void assertNone(String... names) {
		try {
			Awaitility.await("the threads end")
				.pollDelay(Duration.ZERO)
				.atMost(Duration.ofSeconds(20))
				.untilAsserted(() -> assertThat(left(names)).map(LibraryThreads::describe).isEmpty());
		}
		finally {
			reported.addAll(left(names));
		}
	}

	/** Includes the stack, because a rare leak may not happen again in a debugger. */
	private static String describe(Thread thread) {
		return thread.getName() + " at " + Arrays.toString(thread.getStackTrace());
	}

	private static List<Thread> left(String... names) {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> Stream.of(names).anyMatch(thread.getName()::startsWith) && !reported.contains(thread))
			.toList();
	}

}
