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
package dev.distributedlock.store.zookeeper.autoconfigure;

import java.util.concurrent.TimeoutException;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.zookeeper.KeeperException;

/**
 * Describes why ZooKeeper cannot be used.
 */
final class ZooKeeperDiagnosis {

	private static final String WAY_OUT = StoreStartupException.wayOut("ZooKeeper", "zookeeper");

	private ZooKeeperDiagnosis() {
	}

	static StoreStartupException unavailable(String target, Throwable failure) {
		if (Causes.find(failure, KeeperException.NoAuthException.class) != null
				|| Causes.find(failure, KeeperException.AuthFailedException.class) != null
				|| Causes.find(failure, KeeperException.SessionClosedRequireAuthException.class) != null) {
			return unavailable(target, failure,
					"the server rejected the credentials, or the lock nodes belong to another user.",
					"Check 'distributed-lock.zookeeper.username' and 'distributed-lock.zookeeper.password', and the "
							+ "ACL of the nodes under 'distributed-lock.zookeeper.root'.");
		}
		if (Causes.find(failure, KeeperException.NoNodeException.class) != null) {
			return unavailable(target, failure, "a node is missing and cannot be created.",
					"Check that the path at the end of 'distributed-lock.zookeeper.connect-string' exists.");
		}
		if (Causes.find(failure, KeeperException.ConnectionLossException.class) != null
				|| Causes.find(failure, TimeoutException.class) != null) {
			return unavailable(target, failure, "there is no connection.",
					"Check that a majority of the ZooKeeper servers is running, that "
							+ "'distributed-lock.zookeeper.connect-string' is correct, and that firewalls allow the "
							+ "traffic.");
		}
		return unavailable(target, failure, failure.getMessage() + ".", "Check 'distributed-lock.zookeeper.*'.");
	}

	private static StoreStartupException unavailable(String target, Throwable failure, String reason, String check) {
		return new StoreStartupException("Cannot use ZooKeeper at " + target + " as the store for distributed locks."
				+ System.lineSeparator() + "Tried to connect and write a node: " + reason, check + WAY_OUT, failure);
	}

	static StoreStartupException notStarted(CuratorFrameworkState state) {
		return new StoreStartupException(
				"The application's CuratorFramework bean, which distributed locks use, is not started (its state "
						+ "is " + state + ").",
				"Define the bean with initMethod = \"start\" and destroyMethod = \"close\", or let "
						+ "'distributed-lock.zookeeper.*' create a client for locks.",
				null);
	}

}
