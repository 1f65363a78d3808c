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
package dev.distributedlock.store.zookeeper;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.zookeeper.ZooKeeperNodes.Node;
import org.apache.zookeeper.Op;

/**
 * Lists the names of the lock nodes, unless the response would disconnect the client.
 */
final class ZooKeeperListing {

	/*-
	 * ZooKeeper returns all children of a node in one response, and tells only their number in
	 * advance. If the response exceeds jute.maxbuffer, the client closes its connection, which
	 * the application may share: a LeaderLatch then loses its leadership.
	 *
	 * A new instance cannot know how long the names of the others are, so the parent stores
	 * a ListingSize. Each listing stores the exact size, and instances that create nodes add
	 * the growth since then. It is only an estimate, and no lock depends on it.
	 *
	 * If the estimate is too low, the connection is lost. LostListings limits how often.
	 */

	/** The header of a response, and the number of names. */
	private static final int HEADER_BYTES = 20;

	/** Escaping turns a byte into at most three. */
	private static final int MAX_NAME_BYTES = Integer.BYTES + 3 * LockKey.MAX_BYTES;

	/** No size is stored for fewer names, because even the longest ones fit. */
	private static final int MIN_STORED = 256;

	private static final int CREATIONS_PER_UPDATE = 128;

	private final ZooKeeperNodes nodes;

	private final String path;

	/** The longest name seen so far, assumed for names that the stored size lacks. */
	private final AtomicInteger longestName = new AtomicInteger(50);

	/** Starts at random, so that many instances with few locks each also update. */
	@GuardedBy("this")
	private int untilUpdate = 1 + ThreadLocalRandom.current().nextInt(CREATIONS_PER_UPDATE);

	/** The nodes that this instance has created since its last update. */
	@GuardedBy("this")
	private ListingSize created = ListingSize.UNKNOWN;

	private volatile LostListings lost = LostListings.NONE;

	ZooKeeperListing(ZooKeeperNodes nodes, String path) {
		this.nodes = nodes;
		this.path = path;
	}

	/** Records the name of a node that this instance uses. */
	void seen(String name) {
		this.longestName.accumulateAndGet(ListingSize.bytesOf(name), Math::max);
	}

	/** Records a new node, and occasionally updates the stored size in the background. */
	void created(String name) {
		ListingSize recent;
		synchronized (this) {
			recent = this.created.scaledTo(this.created.names() + 1, ListingSize.bytesOf(name));
			this.created = recent;
			if (--this.untilUpdate > 0) {
				return;
			}
			this.untilUpdate = CREATIONS_PER_UPDATE;
			this.created = ListingSize.UNKNOWN;
		}
		this.nodes.read(this.path).thenAccept((parent) -> {
			if (parent != null) {
				ListingSize size = ListingSize.parse(parent.data())
					.scaledTo(parent.state().getNumChildren(), recent.bytesPerName());
				// Conditional, so that it does not replace the result of a listing.
				store(parent, size, parent.state().getVersion());
			}
		});
	}

	/** Returns the names of all lock nodes. */
	CompletionStage<List<String>> names() {
		return this.nodes.sync(this.path)
			.thenCompose((synced) -> this.nodes.read(this.path))
			.thenCompose((parent) -> (parent != null)
					? this.nodes.maxResponseBytes().thenCompose((limit) -> names(parent, limit))
					: CompletableFuture.completedStage(List.of()));
	}

	private CompletionStage<List<String>> names(Node parent, int limit) {
		int count = parent.state().getNumChildren();
		ListingSize stored = ListingSize.parse(parent.data());
		long bytes = HEADER_BYTES
				+ stored.scaledTo(count, Math.max(this.longestName.get(), stored.bytesPerName())).bytes();
		if (bytes > limit) {
			throw ZooKeeperFailure.tooManyToList(count, "takes about " + bytes + " bytes", limit);
		}
		boolean mayExceed = HEADER_BYTES + (long) count * MAX_NAME_BYTES > limit;
		boolean fitsEasily = stored.names() >= count / 2 && bytes < limit * 0.9;
		LostListings before = this.lost;
		if (mayExceed && !before.allowAnother(count, fitsEasily, Ticker.system().nanos())) {
			throw ZooKeeperFailure.tooManyToList(count, "has lost the connection, probably because of its size", limit);
		}
		return this.nodes.children(this.path)
			.thenApply((names) -> Objects.requireNonNullElse(names, List.<String>of()))
			.whenComplete((names, failure) -> {
				if (failure == null) {
					this.lost = LostListings.NONE;
					store(parent, ListingSize.of(names), -1);
				}
				else if (mayExceed && ZooKeeperFailure.isConnectionLoss(failure)) {
					// Concurrent listings that lose the same connection count once.
					this.lost = before.plusOne(count, Ticker.system().nanos());
				}
			});
	}

	/** A failure is ignored, because the next update or listing stores a newer size. */
	private void store(Node parent, ListingSize size, int version) {
		ListingSize next = (size.names() >= MIN_STORED) ? size : ListingSize.UNKNOWN;
		if (!next.equals(ListingSize.parse(parent.data()))) {
			this.nodes.write(List.of(Op.setData(this.path, next.toData(), version)));
		}
	}

}
