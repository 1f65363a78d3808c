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
package dev.distributedlock.internal.call;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.CallParts.Part;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the states of a {@link Call}, and for its {@link CallParts}.
 */
class CallTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 1);

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore())
		.shutdownTimeout(Duration.ZERO)
		.build();

	private final LockLease lease = this.registry.acquire(ORDER).detach();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@AfterEach
	void close() {
		this.lease.close();
		this.registry.close();
	}

	@Test
	void withdrawnCallNeverBeginsAndIsNotAwaitedByItsParent() {
		Call parent = running(Enclosing.NONE);
		Call call = waiting(parent.forNested());
		assertThat(call.withdraw()).isTrue();
		assertThat(call.begin(List.of(this.lease))).isFalse();
		assertThat(call.hasBegun()).isFalse();
		parent.cancel();
		end(parent);
		assertThat(this.released).isDone();
	}

	@Test
	void callThatHasBegunCannotBeWithdrawn() {
		assertThat(running(Enclosing.NONE).withdraw()).isFalse();
	}

	@Test
	void cancellationHasNoEffectBeforeTheCallBegins() {
		Call call = waiting(Enclosing.NONE);
		call.cancel();
		assertThat(call.begin(List.of(this.lease))).isTrue();
		assertThat(call.isCanceled()).isFalse();
	}

	@Test
	void canceledCallStaysCanceled() {
		Call call = running(Enclosing.NONE);
		call.cancel();
		call.abandon();
		end(call);
		assertThat(call.isCanceled()).isTrue();
	}

	@Test
	void backgroundWorkIsNotAwaited() {
		Call parent = running(Enclosing.NONE);
		running(parent.forNested());
		end(parent);
		assertThat(this.released).isDone();
	}

	@Test
	void abandonedNestedCallPostponesTheReleaseButNotTheResult() {
		Call parent = running(Enclosing.NONE);
		Call nested = running(parent.forNested());
		nested.abandon();
		assertThat(end(parent)).succeedsWithin(PATIENCE);
		assertThat(this.released).isNotDone();
		nested.end(() -> CompletableFuture.completedFuture(null));
		assertThat(this.released).succeedsWithin(PATIENCE);
	}

	@Test
	void callThatHasLostALockHasNoResultBeforeItsPartsEnd() {
		Call call = running(Enclosing.NONE);
		Part part = call.parts().add(call::isCanceled);
		call.cancelAfterLoss();
		CompletionStage<Void> result = end(call);
		// The result of a call that is only canceled arrives within this time.
		Call later = running(Enclosing.NONE);
		later.parts().add(() -> true);
		assertThat(later.end(CompletableFuture::new)).succeedsWithin(PATIENCE);
		assertThat(result).isNotDone();
		part.end();
		assertThat(result).succeedsWithin(PATIENCE);
	}

	@Test
	void nestedCallSharesAndHoldsTheLeasesOfItsParent() {
		Call nested = waiting(running(Enclosing.NONE).forNested());
		assertThat(nested.access(ORDER.key()).all(ORDER.key())).containsExactly(this.lease);
		assertThat(nested.held()).containsExactly(this.lease);
		assertThat(waiting(Enclosing.NONE).holdsAny()).isFalse();
	}

	@Test
	void onlyADetachedCallIgnoresWhatItsThreadHasAcquired() {
		LockRequest other = LockRequest.of("orders", 2);
		try (LockLease acquired = this.registry.acquire(other)) {
			Call method = Call.ofMethod(List.of(other), Enclosing.NONE, CallTransaction.NONE);
			assertThat(method.access(other.key()).isShared(acquired)).isTrue();
			assertThat(Call.blocking().access(other.key()).isShared(acquired)).isTrue();
			assertThat(Call.detached(other).access(other.key()).isNewGrant(acquired)).isTrue();
		}
	}

	private static Call waiting(Enclosing parent) {
		return Call.ofMethod(List.of(ORDER), parent, CallTransaction.NONE);
	}

	private Call running(Enclosing parent) {
		Call call = waiting(parent);
		call.begin(List.of(this.lease));
		return call;
	}

	private CompletionStage<Void> end(Call call) {
		return call.end(() -> {
			this.released.complete(null);
			return this.released;
		});
	}

}
