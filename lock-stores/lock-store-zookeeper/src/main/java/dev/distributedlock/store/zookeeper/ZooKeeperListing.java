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

import java.util.IntSummaryStatistics;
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
	 * a ListingSize. Each listing stores the exact size, and instances that create nodes store
	 * the length of their names. Nothing is added up, so an error of the estimate does not
	 * outlast the nodes that have caused it. No lock depends on it.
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

	/** The names that this instance has created since its last update. */
	@GuardedBy("this")
	private IntSummaryStatistics created = new IntSummaryStatistics();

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
		int bytesPerName;
		synchronized (this) {
			this.created.accept(ListingSize.bytesOf(name));
			if (--this.untilUpdate > 0) {
				return;
			}
			bytesPerName = (int) Math.ceil(this.created.getAverage());
			this.untilUpdate = CREATIONS_PER_UPDATE;
			this.created = new IntSummaryStatistics();
		}
		this.nodes.read(this.path).thenAccept((parent) -> {
			if (parent != null) {
				// Conditional, so that it does not replace the result of a listing.
				store(parent, ListingSize.parse(parent.data()).withNewNames(bytesPerName), parent.state().getVersion());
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
		long bytes = HEADER_BYTES + stored.estimate(count, this.longestName.get());
		if (bytes > limit) {
			throw ZooKeeperFailure.tooManyToList(count, "takes about " + bytes + " bytes", limit);
		}
		boolean mayExceed = HEADER_BYTES + (long) count * MAX_NAME_BYTES > limit;
		boolean measured = !stored.equals(ListingSize.UNKNOWN);
		double share = measured ? (double) bytes / limit : 1;
		LostListings before = this.lost;
		if (mayExceed && !before.allowAnother(count, share, Ticker.system().nanos())) {
			throw ZooKeeperFailure.tooManyToList(count, "has lost the connection, probably because of its size", limit);
		}
		return this.nodes.children(this.path)
			.thenApply((names) -> Objects.requireNonNullElse(names, List.<String>of()))
			.whenComplete((names, failure) -> {
				if (failure == null) {
					this.lost = LostListings.NONE;
					store(parent, stored.withListing(names), -1);
				}
				else if (mayExceed && ZooKeeperFailure.isConnectionLoss(failure)) {
					// Concurrent listings that lose the same connection count once.
					this.lost = before.plusOne(count, Ticker.system().nanos());
				}
			});
	}

	/** A failure is ignored, because the next update or listing stores a newer size. */
	private void store(Node parent, ListingSize size, int version) {
		ListingSize next = (parent.state().getNumChildren() >= MIN_STORED) ? size : ListingSize.UNKNOWN;
		if (!next.equals(ListingSize.parse(parent.data()))) {
			this.nodes.write(List.of(Op.setData(this.path, next.toData(), version)));
		}
	}

}
