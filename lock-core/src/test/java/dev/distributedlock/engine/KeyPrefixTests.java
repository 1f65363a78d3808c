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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.PrefixedLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for applications with different prefixes in one store.
 */
class KeyPrefixTests {

	private static final LockRequest CLEANUP = LockRequest.of("cleanup");

	@RegisterExtension
	private final Registries registries = new Registries();

	private final DefaultLockRegistry billing = registry("billing");

	private final DefaultLockRegistry shipping = registry("shipping");

	private final DefaultLockRegistry plain = this.registries.create();

	@Test
	void applicationsDoNotExcludeEachOther() {
		List<LockLease> leases = List.of(this.billing.acquire(CLEANUP), this.shipping.acquire(CLEANUP),
				this.plain.acquire(CLEANUP), this.plain.acquire(LockRequest.of("billing", "cleanup")));
		assertThat(leases).allMatch(LockLease::isValid);
		leases.forEach(LockLease::close);
	}

	/** No time passes, so the store's message must have arrived. */
	@Test
	void waiterOfTheSameApplicationIsGrantedTheLock() {
		LockLease first = this.billing.acquire(CLEANUP);
		CompletableFuture<LockLease> waiter = registry("billing").acquireAsync(CLEANUP).toCompletableFuture();
		assertThat(waiter).isNotDone();
		first.close();
		Registries.granted(waiter).close();
	}

	@Test
	void prefixIsVisibleOnlyInTheStore() {
		try (LockLease lease = this.billing.acquire(CLEANUP); LockLease other = this.shipping.acquire(CLEANUP)) {
			assertThat(lease.key()).isEqualTo(other.key()).isEqualTo(LockKey.of("cleanup"));
			assertThat(this.billing.findHolder(lease.key()))
				.hasValueSatisfying((holder) -> assertThat(holder.token()).isEqualTo(lease.token()));
			assertThat(listed(this.billing, null)).containsExactly(lease.key());
			assertThat(listed(this.billing, lease.key())).containsExactly(lease.key());
			assertThat(listed(this.plain, null)).extracting(LockKey::value)
				.containsExactlyInAnyOrder(":billing:cleanup", ":shipping:cleanup");
		}
	}

	private static List<LockKey> listed(DefaultLockRegistry registry, LockKey within) {
		return registry.stored(within, 10).stream().map(StoredLock::key).toList();
	}

	@Test
	void onlyTheHolderIsNotifiedOfARevocation() {
		LockLease lease = this.billing.acquire(CLEANUP);
		LockLease other = this.shipping.acquire(CLEANUP);
		// From then on, the instances receive such messages.
		this.registries.time.advance(Duration.ofSeconds(2));
		assertThat(registry("billing").revokeGrant(lease.key(), lease.token())).isTrue();
		assertThat(lease.isValid()).isFalse();
		assertThat(other.isValid()).isTrue();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		other.close();
	}

	@Test
	void blankPrefixIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> registry(" ")).withMessageContaining("must not be blank");
	}

	private DefaultLockRegistry registry(String prefix) {
		return this.registries.create(new PrefixedLockStore(this.registries.line, prefix), (builder) -> builder);
	}

}
