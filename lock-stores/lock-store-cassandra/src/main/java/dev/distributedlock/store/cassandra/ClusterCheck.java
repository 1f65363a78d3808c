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
package dev.distributedlock.store.cassandra;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.Version;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.schema.KeyspaceMetadata;

/**
 * Checks what the driver already knows about the cluster, without a request.
 */
final class ClusterCheck {

	/**
	 * In earlier versions, a read could report that a write had not happened, although it
	 * happened later (CASSANDRA-12126).
	 */
	private static final Version OLDEST = Objects.requireNonNull(Version.V4_0_0);

	private ClusterCheck() {
	}

	/**
	 * Returns details for operators.
	 * @throws UnsupportedOperationException if the cluster is not safe for locks
	 */
	static Map<String, Object> details(CqlSession session, CassandraLockStoreOptions options) {
		Optional<Version> version = session.getMetadata()
			.getNodes()
			.values()
			.stream()
			.map(Node::getCassandraVersion)
			.filter(Objects::nonNull)
			.min(Comparator.naturalOrder());
		if (version.isPresent() && version.get().nextStable().compareTo(OLDEST) < 0) {
			throw new UnsupportedOperationException(
					"a server has version " + version.get() + ", but locks need " + OLDEST + " or later");
		}
		if (!keyspace(session, options).map(KeyspaceMetadata::isDurableWrites).orElse(true)) {
			throw new UnsupportedOperationException(
					"its keyspace has durable_writes = false and forgets locks when servers restart");
		}
		return version.<Map<String, Object>>map((oldest) -> Map.of("version", oldest.toString())).orElse(Map.of());
	}

	private static Optional<KeyspaceMetadata> keyspace(CqlSession session, CassandraLockStoreOptions options) {
		int dot = options.table().indexOf('.');
		return (dot < 0) ? Optional.empty()
				: session.getMetadata().getKeyspace(CqlIdentifier.fromCql(options.table().substring(0, dot)));
	}

}
