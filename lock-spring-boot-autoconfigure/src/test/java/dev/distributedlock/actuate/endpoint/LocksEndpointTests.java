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
package dev.distributedlock.actuate.endpoint;

import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.actuate.endpoint.HolderDescriptor.Holder;
import dev.distributedlock.actuate.endpoint.LocksDescriptor.StoredLockDescriptor;
import dev.distributedlock.actuate.endpoint.LocksEndpoint.State;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.FixedLocks;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for the {@link LocksEndpoint} with the locks of two instances.
 */
class LocksEndpointTests {

	private static final LockRequest ORDER = LockRequest.of("orders", "alice").waitTime(Duration.ZERO);

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry here = registry(this.store, "shop-1");

	private final DefaultLockRegistry there = registry(this.store, "shop-2");

	private final List<AuditEvent> published = new ArrayList<>();

	@AfterEach
	void close() {
		this.here.close();
		this.there.close();
		this.store.close();
	}

	@Test
	void configuredOptionsAreShownWithoutADeclaration() {
		LockOptions options = LockOptions.builder().waitTime(Duration.ofSeconds(42)).build();
		LocksEndpoint endpoint = new LocksEndpoint(this.store, this.here,
				new LockSettings(LockOptions.NONE, Map.of("bank-account", options)), List::of, List::of, "shop-1",
				Show.NEVER, new LockRevocation(false, this.here, LockKeyDisplay.FINGERPRINT, this.published::add));
		assertThat(endpoint.locks(null, "bankAccount", null, null, null).configured())
			.containsExactly(Map.entry("bank-account", LocksDescriptor.OptionsDescriptor.of(options)));
		assertThat(endpoint.locks(null, "orders", null, null, null).configured()).isNull();
	}

	@Test
	void locksOfOtherInstancesAreShownOnRequestOnly() {
		try (LockLease lease = this.there.acquire(ORDER)) {
			assertThat(endpoint().locks(null, null, null, null, null).stored()).isNull();
			assertThat(endpoint().locks(false, null, null, null, null).truncated()).isNull();
			LocksDescriptor shown = endpoint().locks(true, null, null, null, null);
			assertThat(shown.truncated()).isFalse();
			assertThat(shown.stored()).singleElement().satisfies((lock) -> {
				// printf %s orders:alice | sha256sum
				assertThat(lock.key()).isEqualTo("orders:sha256/8314733e");
				assertThat(lock.waiters()).isEmpty();
				assertThat(lock.holders()).extracting(Holder::instance, Holder::token, Holder::mode)
					.containsExactly(tuple("shop-2", lease.token(), "exclusive"));
			});
			assertThat(endpoint().locks(true, null, null, null, null, true).stored())
				.extracting(StoredLockDescriptor::key)
				.containsExactly("orders:alice");
		}
	}

	@Test
	void firstKeyPartIsShownAsANameOnlyIfKnown() {
		LockRequest nameless = new LockRequest("Accounts.change", LockKey.of("alice", "1"), LockOptions.NONE);
		try (LockLease ignored = this.there.acquire(nameless)) {
			assertThat(endpoint().locks(true, null, null, null, null).stored()).singleElement()
				.satisfies((lock) -> assertThat(lock.key()).startsWith("sha256/"));
		}
	}

	@Test
	void nameSelectsLocksOfAllKinds() {
		try (LockLease order = this.there.acquire(ORDER);
				LockLease stock = this.here.acquire(LockRequest.of("stock", "1"))) {
			LocksDescriptor orders = endpoint().locks(true, "orders", null, null, null);
			assertThat(orders.definitions()).hasSize(1);
			assertThat(orders.held()).isEmpty();
			assertThat(orders.stored()).flatExtracting(StoredLockDescriptor::holders)
				.extracting(Holder::token)
				.containsExactly(order.token());
			LocksDescriptor stocks = endpoint().locks(true, "stock", null, null, null);
			assertThat(stocks.definitions()).isEmpty();
			assertThat(stocks.held()).hasSize(1);
			assertThat(stocks.stored()).flatExtracting(StoredLockDescriptor::holders)
				.extracting(Holder::token)
				.containsExactly(stock.token());
		}
	}

	@Test
	void responseIndicatesTruncation() {
		try (LockLease ignored = this.there.acquire(ORDER);
				LockLease other = this.there.acquire(LockRequest.of("orders", "bob"))) {
			assertThat(endpoint().locks(true, null, null, 1, null)).satisfies((shown) -> {
				assertThat(shown.stored()).hasSize(1);
				assertThat(shown.truncated()).isTrue();
			});
			assertThat(endpoint().locks(true, null, null, 2, null)).satisfies((shown) -> {
				assertThat(shown.stored()).hasSize(2);
				assertThat(shown.truncated()).isFalse();
			});
		}
	}

	@Test
	void manyLocksOfThisInstanceAreCountedButNotAllShown() {
		FixedLocks locks = new FixedLocks();
		IntStream.range(0, 1001).forEach((order) -> locks.contend("orders", String.valueOf(order)));
		LocksDescriptor shown = endpoint(locks, false).locks(null, null, null, null, null);
		assertThat(shown.held()).hasSize(1000);
		assertThat(shown.waiting()).hasSize(1000);
		assertThat(shown.heldTotal()).isEqualTo(1001);
		assertThat(shown.waitingTotal()).isEqualTo(1001);
		LocksDescriptor few = endpoint().locks(null, null, null, null, null);
		assertThat(few.heldTotal()).isNull();
		assertThat(few.waitingTotal()).isNull();
	}

	@Test
	void pagesContainEachLockOnce() {
		List<LockLease> leases = IntStream.range(0, 5)
			.mapToObj((order) -> this.there.acquire(LockRequest.of("orders", order)))
			.toList();
		List<LocksDescriptor> pages = IntStream.rangeClosed(1, 4)
			.mapToObj((page) -> endpoint().locks(true, null, null, 2, page))
			.toList();
		assertThat(pages).extracting((page) -> page.stored().size()).containsExactly(2, 2, 1, 0);
		assertThat(pages).extracting(LocksDescriptor::truncated).containsExactly(true, true, false, false);
		assertThat(pages.stream().flatMap((page) -> page.stored().stream()).map(StoredLockDescriptor::key)).hasSize(5)
			.doesNotHaveDuplicates();
		leases.forEach(LockLease::close);
	}

	@Test
	void pageOutOfRangeIsRejected() {
		assertThatExceptionOfType(InvalidEndpointRequestException.class)
			.isThrownBy(() -> endpoint().locks(true, null, null, null, 0))
			.withMessageContaining("'page' must be at least 1 but was 0");
		assertThat(endpoint().locks(true, null, null, 1000, Integer.MAX_VALUE).stored()).isEmpty();
	}

	@Test
	void instancesAreThisOneAndThoseThatHoldOrWait() {
		assertThat(endpoint().locks(null, null, null, null, null).instances()).isNull();
		assertThat(endpoint().locks(true, null, null, null, null).instances()).containsExactly("shop-1");
		try (DefaultLockRegistry third = registry(this.store, "shop-3")) {
			LockLease lease = this.there.acquire(ORDER);
			CompletionStage<LockLease> waiting = third.acquireAsync(ORDER.waitTime(Duration.ofMinutes(1)));
			Awaitility.await()
				.atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(endpoint().locks(true, null, null, null, null).instances())
					.containsExactly("shop-1", "shop-2", "shop-3"));
			lease.close();
			waiting.toCompletableFuture().join().close();
		}
	}

	@Test
	void stateSelectsLocksThatAreHeldOrWaitedFor() {
		try (LockLease ignored = this.there.acquire(LockRequest.of("orders", "bob"))) {
			LockLease alice = this.there.acquire(ORDER);
			CompletionStage<LockLease> waiting = this.here.acquireAsync(ORDER.waitTime(Duration.ofMinutes(1)));
			Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
				LocksDescriptor contended = endpoint().locks(true, null, State.WAITING, 1, null);
				assertThat(contended.waiting()).hasSize(1);
				assertThat(contended.truncated()).isFalse();
				assertThat(contended.stored()).singleElement().satisfies((lock) -> {
					assertThat(lock.waiters()).containsExactly("shop-1");
					assertThat(lock.holders()).extracting(Holder::token).containsExactly(alice.token());
				});
			});
			LocksDescriptor held = endpoint().locks(true, null, State.HELD, null, null);
			assertThat(held.waiting()).isEmpty();
			assertThat(held.stored()).hasSize(2);
			assertThat(endpoint(this.there, false).locks(null, null, State.WAITING, null, null).held()).isEmpty();
			alice.close();
			waiting.toCompletableFuture().join().close();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 0, 1001 })
	void limitOutOfRangeIsRejected(int limit) {
		assertThatExceptionOfType(InvalidEndpointRequestException.class)
			.isThrownBy(() -> endpoint().locks(true, null, null, limit, null))
			.withMessageContainingAll("'limit'", "1000", String.valueOf(limit));
	}

	@Test
	void unresponsiveStoreIsServiceUnavailable() {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(new SilentStore(this.store))
			.commandTimeout(Duration.ofMillis(50))
			.build()) {
			LocksEndpointWebExtension extension = new LocksEndpointWebExtension(endpoint(registry, true), Show.NEVER,
					Set.of());
			assertThat(extension.locks(SecurityContext.NONE, true, null, null, null, null).getStatus()).isEqualTo(503);
			assertThat(extension.locks(SecurityContext.NONE, null, null, null, null, null).getStatus()).isEqualTo(200);
		}
	}

	@Test
	void grantOfAnotherInstanceCanBeRevoked() {
		LockLease lease = this.there.acquire(ORDER);
		assertThat(endpoint().revoke("orders", lease.token() - 1, "alice", null).revoked()).isFalse();
		assertThat(this.here.tryAcquire(ORDER)).isEmpty();
		assertThat(this.published).isEmpty();
		RevocationDescriptor outcome = endpoint().revoke("orders", lease.token(), "alice", null);
		assertThat(outcome).isEqualTo(
				new RevocationDescriptor("orders", "orders:sha256/8314733e", lease.token(), true, "shop-2", null));
		this.here.acquire(ORDER).close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		assertThat(this.published).singleElement().satisfies((event) -> {
			assertThat(event.getType()).isEqualTo("DISTRIBUTED_LOCK_REVOKED");
			assertThat(event.getData()).isEqualTo(Map.of("name", "orders", "key", "orders:sha256/8314733e", "token",
					lease.token(), "holder", "shop-2", "confirmed", true));
		});
	}

	@Test
	void revocationThatTheStoreDoesNotConfirmIsAuditedAsSuch() {
		LockStore unconfirmed = new DelegatingLockStore(this.store) {

			@Override
			public CompletionStage<Boolean> revoke(LockKey key, long token) {
				return CompletableFuture.failedStage(new LockStoreException("planned by test", null, true));
			}

		};
		try (LockLease lease = this.there.acquire(ORDER);
				DefaultLockRegistry registry = registry(unconfirmed, "shop-3")) {
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> endpoint(registry, true).revoke("orders", lease.token(), "alice", null));
			assertThat(this.published).singleElement()
				.satisfies((event) -> assertThat(event.getData()).containsEntry("token", lease.token())
					.containsEntry("confirmed", false));
		}
	}

	@Test
	void oneOfSeveralHoldersIsRevoked() {
		LockRequest shared = ORDER.shared();
		try (LockLease first = this.here.acquire(shared)) {
			LockLease second = this.there.acquire(shared);
			assertThat(endpoint().revoke("orders", second.token(), "alice", null).holder()).isEqualTo("shop-2");
			assertThatExceptionOfType(LockLostException.class).isThrownBy(second::close);
			assertThat(first.isValid()).isTrue();
		}
	}

	/** A record store lists a group of holders by its oldest member. */
	@Test
	void ownHolderIsNamedThoughTheStoreDoesNotListIt() {
		LockStore grouping = new DelegatingLockStore(this.store) {

			@Override
			public CompletionStage<List<StoredLock>> list(LockKey within, int limit) {
				return super.list(within, limit).thenApply((locks) -> locks.stream()
					.map((lock) -> new StoredLock(lock.key(), lock.holders().subList(0, 2), lock.waiters()))
					.toList());
			}

		};
		LockRequest shared = ORDER.shared();
		try (DefaultLockRegistry registry = registry(grouping, "shop-1");
				LockLease oldest = this.here.acquire(shared);
				LockLease other = this.there.acquire(shared)) {
			LockLease member = registry.acquire(shared);
			assertThat(endpoint(registry, true).revoke("orders", member.token(), "alice", null).holder())
				.isEqualTo("shop-1");
			assertThatExceptionOfType(LockLostException.class).isThrownBy(member::close);
		}
	}

	@Test
	void oneOfSeveralHoldersIsRevokedThoughTheStoreCannotListItsLocks() {
		LockStore slow = new DelegatingLockStore(this.store) {

			@Override
			public CompletionStage<List<StoredLock>> list(LockKey within, int limit) {
				return CompletableFuture.failedStage(new LockStoreException("planned by test", null, true));
			}

		};
		LockRequest shared = ORDER.shared();
		try (LockLease first = this.here.acquire(shared); DefaultLockRegistry registry = registry(slow, "shop-3")) {
			LockLease second = this.there.acquire(shared);
			RevocationDescriptor outcome = endpoint(registry, true).revoke("orders", second.token(), "alice", null);
			assertThat(outcome.revoked()).isTrue();
			assertThat(outcome.holder()).isEqualTo("unknown");
			assertThatExceptionOfType(LockLostException.class).isThrownBy(second::close);
			assertThat(first.isValid()).isTrue();
		}
	}

	@Test
	void nothingIsRevokedUnlessEnabled() {
		try (LockLease lease = this.there.acquire(ORDER)) {
			assertThatExceptionOfType(InvalidEndpointRequestException.class)
				.isThrownBy(() -> endpoint(this.here, false).revoke("orders", lease.token(), "alice", null))
				.withMessageContaining("distributed-lock.revocation.enabled=true");
		}
	}

	static Stream<Arguments> callers() {
		Principal guest = new AnonymousAuthenticationToken("key", "somebody",
				AuthorityUtils.createAuthorityList("ROLE_GUEST"));
		return Stream.of(Arguments.of((Principal) () -> "somebody", 200), Arguments.of(guest, 403));
	}

	@ParameterizedTest
	@MethodSource("callers")
	void nothingIsRevokedWithoutAuthentication(Principal principal, int status) {
		SecurityContext caller = caller(principal);
		LockLease lease = this.there.acquire(ORDER);
		LocksEndpointWebExtension extension = new LocksEndpointWebExtension(endpoint(), Show.NEVER, Set.of("OPERATOR"));
		assertThat(extension.revoke(caller, "orders", lease.token(), "alice", null).getStatus()).isEqualTo(status);
		assertThat(catchThrowable(lease::close) != null).as("lost").isEqualTo(status == 200);
	}

	@ParameterizedTest
	@MethodSource("callers")
	void keysAreNotShownWithoutAuthentication(Principal principal, int status) {
		var locks = new LocksEndpointWebExtension(endpoint(), Show.WHEN_AUTHORIZED, Set.of());
		String asked = locks.holder(caller(principal), "orders", "alice", null).getBody().toString();
		assertThat(asked.contains("alice")).isEqualTo(status == 200);
	}

	@Test
	void nothingIsRevokedWithoutAConfiguredRole() {
		try (LockLease lease = this.there.acquire(ORDER)) {
			for (Set<String> roles : List.of(Set.<String>of(), Set.of("", " "))) {
				var response = new LocksEndpointWebExtension(endpoint(), Show.NEVER, roles).revoke(caller(() -> "bob"),
						"orders", lease.token(), "alice", null);
				assertThat(response.getStatus()).isEqualTo(403);
				assertThat(response.getBody()).asString().contains("Set management.endpoint.locks.roles");
			}
		}
	}

	private static SecurityContext caller(Principal principal) {
		return new SecurityContext() {

			@Override
			public Principal getPrincipal() {
				return principal;
			}

			@Override
			public boolean isUserInRole(String asked) {
				return true;
			}

		};
	}

	private LocksEndpoint endpoint() {
		return endpoint(this.here, true);
	}

	private LocksEndpoint endpoint(LockMonitor monitor, boolean revocation) {
		return new LocksEndpoint(this.store, monitor, new LockSettings(LockOptions.NONE, Map.of()),
				() -> List.of(new LockDefinition("orders", "OrderService.pay", "#id", LockOptions.NONE,
						new LockDefinition.Behavior(1, false, "THROW"))),
				List::of, "shop-1", Show.NEVER,
				new LockRevocation(revocation, monitor, LockKeyDisplay.FINGERPRINT, this.published::add));
	}

	private static DefaultLockRegistry registry(LockStore store, String instance) {
		return DefaultLockRegistry.builder(store).instance(instance).build();
	}

	private static final class SilentStore extends DelegatingLockStore {

		SilentStore(LockStore delegate) {
			super(delegate);
		}

		@Override
		public CompletionStage<List<StoredLock>> list(LockKey within, int limit) {
			return new CompletableFuture<>();
		}

	}

}
