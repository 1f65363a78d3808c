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

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Runs listings one at a time, in the order of their arrival. Concurrent listings could
 * occupy all connections of the store, so that the application's calls would time out.
 */
final class ListingQueue {

	/** Each occupies a request thread, of which Tomcat has 200 by default. */
	static final int MAX_WAITING = 50;

	private final ReentrantLock turn = new ReentrantLock(/* fair= */ true);

	private final Duration maxWait;

	ListingQueue(Duration maxWait) {
		this.maxWait = maxWait;
	}

	/**
	 * Runs a listing on the calling thread. Nested listings do not wait again.
	 * @throws BusyException if the listing has not run
	 */
	Listing run(Supplier<Listing> listing) {
		if (!this.turn.isHeldByCurrentThread() && this.turn.getQueueLength() >= MAX_WAITING) {
			throw new BusyException("The store was not searched, because " + MAX_WAITING
					+ " other requests to this instance "
					+ "are waiting to list its locks. Try again, ask another instance, or specify the value of the key");
		}
		try {
			if (!this.turn.tryLock(this.maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
				throw new BusyException(
						"The store was not searched, because other requests to this instance were listing its locks for "
								+ this.maxWait.toSeconds()
								+ "s. Try again, ask another instance, or specify the value of the key");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new BusyException("The store was not searched, because the request was interrupted. Try again");
		}
		try {
			return listing.get();
		}
		finally {
			this.turn.unlock();
		}
	}

	/** Not a store exception, because a search would then retry with a lower limit. */
	static final class BusyException extends IllegalStateException {

		BusyException(String message) {
			super(message);
		}

	}

}
