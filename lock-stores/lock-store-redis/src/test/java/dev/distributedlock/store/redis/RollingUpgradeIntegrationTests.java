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

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Objects;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The contract between an instance whose scripts are those of the first release and a
 * current one, as in a rolling upgrade. Never change the scripts below {@code format-1},
 * which run in production, but only the two that adapt their arguments.
 */
@Tag("proof")
class RollingUpgradeIntegrationTests extends RedissonLockStoreContract {

	private static RedisStand stand;

	private static FirstRelease firstRelease;

	RollingUpgradeIntegrationTests() {
		super(stand, (prefix) -> firstRelease.store(stand.firstClient(), prefix),
				(prefix) -> new RedissonLockStore(stand.secondClient(), prefix),
				(prefix) -> new RedissonLockStore(stand.orphan(), prefix));
	}

	@BeforeAll
	static void connect() {
		firstRelease = new FirstRelease();
		stand = RedisStand.on(RedisServer.shared(), firstRelease);
	}

	@AfterAll
	static void disconnect() throws Exception {
		if (stand != null) {
			stand.close();
		}
	}

	@Test
	void lockOfALaterFormatIsRejected() {
		RedisServer server = RedisServer.shared();
		LockKey key = LockKey.of("upgrade", 1);
		String name = new RedisKeys("later").lock(key);
		server.send("SET", name, "owner\n1\n2\n3\n\ninstance\nmore\n2", "PX", "10000");
		try (LockStore store = new RedissonLockStore(stand.secondClient(), "later")) {
			assertThatThrownBy(() -> store.holder(key).toCompletableFuture().join())
				.hasCauseInstanceOf(LockStoreException.class)
				.hasMessageContaining("LOCKFORMAT 2")
				.hasMessageContaining("upgrade this instance");
		}
		finally {
			server.send("DEL", name);
		}
	}

	/** Loads the store's classes once more, over other scripts. */
	private static final class FirstRelease extends URLClassLoader {

		private static final String STORE = RedissonLockStore.class.getPackageName() + '.';

		private FirstRelease() {
			super(new URL[] { Objects.requireNonNull(FirstRelease.class.getResource("/format-1/")),
					RedissonLockStore.class.getProtectionDomain().getCodeSource().getLocation() },
					FirstRelease.class.getClassLoader());
		}

		private LockStore store(RedissonClient client, String prefix) {
			try {
				Class<?> options = loadClass(RecoveryOptions.class.getName());
				return (LockStore) loadClass(RedissonLockStore.class.getName())
					.getConstructor(RedissonClient.class, String.class, int.class, options)
					.newInstance(client, prefix, 0, options.getField("DISABLED").get(null));
			}
			catch (ReflectiveOperationException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
			if (!name.startsWith(STORE)) {
				return super.loadClass(name, resolve);
			}
			synchronized (getClassLoadingLock(name)) {
				Class<?> loaded = findLoadedClass(name);
				return (loaded != null) ? loaded : findClass(name);
			}
		}

		@Override
		public URL getResource(String name) {
			URL own = findResource(name);
			return (own != null) ? own : super.getResource(name);
		}

	}

}
