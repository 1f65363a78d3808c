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

import java.util.List;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.tck.StoreSubject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The promise that a lock in a later format admits no further holder, for a store that
 * has a value for each lock. {@link LogVersionContract} is its counterpart for logs.
 */
public interface LaterFormatContract extends StoreSubject {

	/**
	 * Changes the stored value of a held lock as if a later version had written it.
	 * @param key the lock
	 */
	void rewriteInLaterFormat(LockKey key);

	@ParameterizedTest
	@ValueSource(ints = { 1, LockRequest.SHARED })
	default void lockInALaterFormatAdmitsNobodyAndStopsNoOtherLock(int maxHolders) {
		LockKey key = newKey();
		assertThat(await(otherInstance().acquire(command(key, "later", false, maxHolders))))
			.isInstanceOf(Acquired.class);
		rewriteInLaterFormat(key);
		admitsNobody(key);
		acquire(newKey(), newOwner(), LONG);
	}

	/** The instance may have cached the lock, with itself as the only holder. */
	@Test
	default void releaseDoesNotFreeALockThatALaterVersionHasJoined() {
		LockKey key = newKey();
		assertThat(await(store().acquire(command(key, "reader", false, LockRequest.SHARED))))
			.isInstanceOf(Acquired.class);
		await(otherInstance().acquire(command(key, "writer", true, 1)));
		rewriteInLaterFormat(key);
		settle(store().renew(key, "reader", LockStore.ANY_GRANT, LONG));
		settle(store().shorten(key, "reader", shortLease()));
		settle(store().release(key, "reader"));
		settle(otherInstance().release(key, "writer"));
		admitsNobody(key);
	}

	private void admitsNobody(LockKey key) {
		for (int maxHolders : List.of(1, 2, LockRequest.SHARED)) {
			if (maxHolders != 2 || store().traits().has(StoreFeature.PERMITS)) {
				isRefused(store().acquire(command(key, newOwner(), false, maxHolders)));
				isRefused(store().acquire(command(key, newOwner(), true, maxHolders)));
			}
		}
		assertThat(await(store().exchange(newOwner(), LockStore.ANY_GRANT, command(key, newOwner(), false, 1))
			.<Boolean>handle((exchange, failure) -> exchange != null && exchange.next() instanceof Acquired)))
			.isFalse();
	}

	private void isRefused(CompletionStage<AcquireResult> attempt) {
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> await(attempt))
			.withStackTraceContaining("version of");
	}

	private void settle(CompletionStage<Boolean> command) {
		await(command.exceptionally((failure) -> false));
	}

	private static AcquireCommand command(LockKey key, String owner, boolean waiting, int maxHolders) {
		return new AcquireCommand(key, owner, "instance", LONG, waiting, 1, maxHolders);
	}

}
