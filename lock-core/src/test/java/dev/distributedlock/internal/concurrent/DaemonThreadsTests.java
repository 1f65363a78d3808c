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
package dev.distributedlock.internal.concurrent;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DaemonThreads}.
 */
class DaemonThreadsTests {

	@Test
	void threadsForBlockingCodeAreVirtualWhereTheyDoNotBlockOthers() {
		Thread thread = DaemonThreads.forBlockingCode("brief-").newThread(() -> {
		});
		assertThat(thread.getName()).isEqualTo("brief-1");
		assertThat(thread.isDaemon()).isTrue();
		assertThat(thread.getContextClassLoader()).isSameAs(Thread.currentThread().getContextClassLoader());
		assertThat(isVirtual(thread)).isEqualTo(Runtime.version().feature() >= 24);
	}

	@Test
	void classLoaderOfTheCreatorIsInheritedOnlyIfItSeesTheLibrary() {
		ClassLoader own = DaemonThreads.class.getClassLoader();
		ClassLoader application = new ClassLoader(own) {
		};
		assertThat(loaderOfAThreadCreatedWith(application)).isSameAs(application);
		assertThat(loaderOfAThreadCreatedWith(ClassLoader.getPlatformClassLoader())).isSameAs(own);
	}

	private static ClassLoader loaderOfAThreadCreatedWith(ClassLoader loader) {
		Thread current = Thread.currentThread();
		ClassLoader before = current.getContextClassLoader();
		current.setContextClassLoader(loader);
		try {
			return DaemonThreads.forBlockingCode("brief-").newThread(() -> {
			}).getContextClassLoader();
		}
		finally {
			current.setContextClassLoader(before);
		}
	}

	private static boolean isVirtual(Thread thread) {
		return thread.getThreadGroup().getName().equals("VirtualThreads");
	}

}
