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

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GrantListeners}.
 */
class GrantListenersTests {

	private static final String GRANT = "owner\n1\n2\n3000\n0\norders:42";

	private final List<String> heard = new ArrayList<>();

	private final StoreListener listener = new StoreListener() {

		@Override
		public void granted(Grant grant) {
			GrantListenersTests.this.heard.add("granted to " + grant.owner());
		}

		@Override
		public void mayBeFree(LockKey key) {
			GrantListenersTests.this.heard.add("may be free: " + key.value());
		}

		@Override
		public void revoked(LockKey key, String owner) {
			GrantListenersTests.this.heard.add("revoked from " + owner);
		}

	};

	@Test
	void grantIsDelivered() {
		GrantListeners listeners = new GrantListeners(/* replicated= */ false);
		listeners.add(this.listener);
		listeners.onMessage(GRANT);
		assertThat(this.heard).containsExactly("granted to owner");
	}

	/** The message may come before any replica has the grant. */
	@Test
	void grantThatReplicasMustHaveIsOnlyAHint() {
		GrantListeners listeners = new GrantListeners(/* replicated= */ true);
		listeners.add(this.listener);
		listeners.onMessage(GRANT);
		listeners.onMessage("-owner\norders:42");
		assertThat(this.heard).containsExactly("may be free: orders:42", "revoked from owner");
	}

	@Test
	void listenerThatWasAddedTwiceIsRemovedOnce() {
		GrantListeners listeners = new GrantListeners(/* replicated= */ false);
		Subscription first = listeners.add(this.listener);
		listeners.add(this.listener);
		first.close();
		first.close();
		listeners.onMessage(GRANT);
		assertThat(this.heard).hasSize(1);
	}

}
