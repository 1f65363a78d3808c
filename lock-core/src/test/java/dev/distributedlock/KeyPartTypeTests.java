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
package dev.distributedlock;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.UUID;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Tests for the cache of types whose values are parts of keys.
 */
class KeyPartTypeTests {

	@Test
	void jdkClassesDoNotLeakTheClassLoaderOfAnUndeployedApplication() throws Exception {
		WeakReference<ClassLoader> application = createKeyInApplication();
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
			System.gc();
			return application.get() == null;
		});
	}

	private static WeakReference<ClassLoader> createKeyInApplication() throws Exception {
		URL library = LockKey.class.getProtectionDomain().getCodeSource().getLocation();
		try (URLClassLoader application = new URLClassLoader(new URL[] { library },
				ClassLoader.getPlatformClassLoader())) {
			application.loadClass(LockKey.class.getName())
				.getMethod("of", Object.class, Object[].class)
				.invoke(null, "orders", new Object[] { UUID.randomUUID() });
			return new WeakReference<>(application);
		}
	}

}
