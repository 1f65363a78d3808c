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
package dev.distributedlock.engine;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.function.Consumer;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the loss listeners of a {@link DefaultLockLease}.
 */
class LossListenerTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 1);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final DefaultLockRegistry registry = this.registries.create();

	@Test
	void closedLeaseKeepsNoListenerWhileItsLockIsHeld() {
		try (LockLease outer = this.registry.acquire(ORDER)) {
			LockLease nested = this.registry.acquire(ORDER);
			WeakReference<Object> listener = listenTo(nested);
			nested.close();
			Awaitility.await().until(() -> {
				System.gc();
				return listener.get() == null;
			});
			assertThat(nested.token()).isEqualTo(outer.token());
		}
	}

	private static WeakReference<Object> listenTo(LockLease lease) {
		Consumer<LockLostEvent> listener = new ArrayList<LockLostEvent>()::add;
		lease.onLost(listener);
		return new WeakReference<>(listener);
	}

}
