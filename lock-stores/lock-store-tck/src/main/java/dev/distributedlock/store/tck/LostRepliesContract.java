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
package dev.distributedlock.store.tck;

import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a client does not hide a lost reply. Many drivers retry a request after a
 * connection reset, and return the result of the retry.
 */
public interface LostRepliesContract extends StoreSubject {

	/**
	 * Opens another lock store on the same server, over a connection whose replies can be
	 * lost.
	 * @return the connection
	 */
	LossyConnection<LockStore> openLossyStore();

	@Test
	default void releaseWhoseReplyIsLostIsNotReportedAsALostLock() {
		LossyConnection<LockStore> connection = openLossyStore();
		try (LockStore lossy = connection.store()) {
			// The first release may need further requests, for example to load a script.
			AcquireCommand first = new AcquireCommand(newKey(), newOwner(), "instance-3", LONG, false);
			await(lossy.release(first.key(), first.owner(), ((Acquired) await(lossy.acquire(first))).token()));
			LockKey key = newKey();
			String owner = newOwner();
			long token = ((Acquired) await(lossy.acquire(new AcquireCommand(key, owner, "instance-3", LONG, false))))
				.token();

			connection.dropReplies().accept(true);
			CompletableFuture<Boolean> released = lossy.release(key, owner, token).toCompletableFuture();
			eventually("the release is executed").until(() -> !storeView().holds(key));
			assertThat(released).as("a release whose reply was dropped").isNotCompleted();
			connection.dropReplies().accept(false);

			try {
				assertThat(await(released)).as("the result of a release that has ended the grant").isTrue();
			}
			catch (LockStoreException ex) {
				assertThat(ex.isRetryable()).as("%s is retryable", ex).isTrue();
			}
		}
		finally {
			connection.cleanup().run();
		}
	}

}
