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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.StoredNames;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The parent of all lock nodes. It is created through the client, with the ACL that the
 * client provides; all nodes below have the same ACL.
 */
final class ZooKeeperRoot {

	private final CuratorFramework client;

	private final ZooKeeperNodes nodes;

	/** Relative to the client's namespace. */
	private final String parent;

	/** The same node, as the servers know it. */
	private final String path;

	private final ZooKeeperListing listing;

	private volatile @Nullable List<ACL> acl;

	ZooKeeperRoot(CuratorFramework client, ZooKeeperNodes nodes, String root) {
		this.client = client;
		this.nodes = nodes;
		this.parent = root + "/locks";
		this.path = ZKPaths.fixForNamespace(client.getNamespace(), this.parent);
		this.listing = new ZooKeeperListing(nodes, this.path);
	}

	/** Returns the path of a lock's node. */
	String node(String key) {
		String name = StoredNames.escape(key);
		this.listing.seen(name);
		return this.path + '/' + name;
	}

	/** Records that this instance has created the node of a lock. */
	void created(String key) {
		this.listing.created(StoredNames.escape(key));
	}

	/** Returns the names of all lock nodes. */
	CompletionStage<List<String>> names() {
		return this.listing.names();
	}

	/** Writes the parent, which requires a majority and write permission. */
	CompletionStage<Stat> touch() {
		return acl().thenCompose((exists) -> write());
	}

	/** Rewrites the data of the parent, which is a {@link ListingSize}. */
	private CompletionStage<Stat> write() {
		return this.nodes.read(this.path)
			.thenApply((node) -> ListingSize.parse((node != null) ? node.data() : "").toData())
			.thenCompose((data) -> this.nodes.write(List.of(Op.setData(this.path, data, -1))))
			.thenApply((result) -> {
				if (result.code() != Code.OK) {
					forget();
					throw ZooKeeperFailure.of(result.code().intValue());
				}
				return result.written().get(0);
			});
	}

	/** Ensures that the parent exists, and returns the ACL for the nodes below it. */
	CompletionStage<List<ACL>> acl() {
		List<ACL> known = this.acl;
		return (known != null) ? CompletableFuture.completedStage(known)
				: create().thenCompose((created) -> requireEnsemble()).thenCompose((ensemble) -> readAcl());
	}

	/** Clears the cached ACL, because the parent no longer exists. */
	void forget() {
		this.acl = null;
	}

	private CompletionStage<?> create() {
		CompletableFuture<Object> response = new CompletableFuture<>();
		try {
			this.client.create().creatingParentsIfNeeded().inBackground((same, event) -> {
				int code = event.getResultCode();
				if (code == Code.OK.intValue() || code == Code.NODEEXISTS.intValue()) {
					response.complete(this.parent);
				}
				else {
					response.completeExceptionally(ZooKeeperFailure.of(code));
				}
			}).forPath(this.parent, new byte[0]);
		}
		catch (Exception ex) {
			response.completeExceptionally(ZooKeeperFailure.notConnected(ex));
		}
		return response;
	}

	/**
	 * Rejects a standalone server if the client is configured with several servers,
	 * because each of them would grant the same lock.
	 */
	private CompletionStage<?> requireEnsemble() {
		String servers = this.client.getZookeeperClient().getCurrentConnectionString();
		if (new ConnectStringParser(servers).getServerAddresses().size() < 2) {
			return CompletableFuture.completedStage(servers);
		}
		return this.nodes.namesNoMembers().thenAcceptBoth(write(), (noMembers, state) -> {
			// A leader whose data dates from when it ran standalone reports no members
			// either. However, each leader starts a new epoch, which is the upper half of
			// a version.
			if (noMembers && state.getMzxid() >>> Integer.SIZE == 0) {
				String reason = "A server of " + servers + " is standalone, and would grant locks that another one has "
						+ "granted. Configure all of them as an ensemble, or connect to one only";
				throw LockStoreException.nonRetryable(reason);
			}
		});
	}

	private CompletionStage<List<ACL>> readAcl() {
		return this.nodes.acl(this.path).thenApply((read) -> {
			if (read == null) {
				throw ZooKeeperFailure.of(Code.NONODE.intValue());
			}
			if (read.stream().anyMatch(ZooKeeperRoot::isMasked)) {
				String reason = "The client cannot read the ACL of '" + this.parent
						+ "' and cannot create nodes with it: grant it ADMIN permission on that node";
				throw LockStoreException.nonRetryable(reason);
			}
			this.acl = List.copyOf(read);
			return read;
		});
	}

	/**
	 * Servers hide the digest from clients without ADMIN permission on the node.
	 */
	private static boolean isMasked(ACL acl) {
		return acl.getId().getScheme().equals("digest") && acl.getId().getId().endsWith(":x");
	}

}
