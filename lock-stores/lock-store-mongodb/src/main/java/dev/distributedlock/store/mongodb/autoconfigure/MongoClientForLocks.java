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
package dev.distributedlock.store.mongodb.autoconfigure;

import java.util.List;
import java.util.concurrent.TimeUnit;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ConnectionPoolSettings;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.store.mongodb.MongoLockStore;

/**
 * Creates a client with the same settings as the application's client, so that renewals
 * do not wait for a connection while slow queries occupy the application's pool.
 */
final class MongoClientForLocks {

	static final String TARGET = "the application's MongoDB";

	/**
	 * Longer than the store's housekeeping interval, so one connection stays open.
	 */
	private static final long IDLE_MILLIS = TimeUnit.MINUTES.toMillis(2);

	private MongoClientForLocks() {
	}

	static LockClient<MongoClient> like(MongoClientSettings application) {
		MongoClient client = MongoClients.create(MongoClientSettings.builder(application)
			.applyToConnectionPoolSettings((pool) -> pool.applySettings(pool(application.getConnectionPoolSettings())))
			// Metrics, tracing and encryption are meant for application data.
			.commandListenerList(List.of())
			.autoEncryptionSettings(null)
			.build());
		return new LockClient<>(client, TARGET, client::close);
	}

	/** Provides one connection per store thread, and closes them after a burst. */
	static ConnectionPoolSettings pool(ConnectionPoolSettings application) {
		long idle = application.getMaxConnectionIdleTime(TimeUnit.MILLISECONDS);
		return ConnectionPoolSettings.builder(application)
			.minSize(0)
			.maxSize(MongoLockStore.MAX_CONNECTIONS)
			.maxConnectionIdleTime((idle > 0) ? Math.min(idle, IDLE_MILLIS) : IDLE_MILLIS, TimeUnit.MILLISECONDS)
			.build();
	}

	/**
	 * Copies only the connection settings. The transport cannot be removed from a full
	 * copy, and its event loops also run the application's callbacks.
	 */
	static LockClient<MongoClient> likeReactive(MongoClientSettings application) {
		MongoClientSettings.Builder copy = MongoClientSettings.builder()
			.applyToClusterSettings((cluster) -> cluster.applySettings(application.getClusterSettings()))
			.applyToServerSettings((server) -> server.applySettings(application.getServerSettings()))
			.applyToSocketSettings((socket) -> socket.applySettings(application.getSocketSettings()))
			.applyToSslSettings((ssl) -> ssl.applySettings(application.getSslSettings()))
			.applyToConnectionPoolSettings((pool) -> pool.applySettings(application.getConnectionPoolSettings()))
			.applicationName(application.getApplicationName())
			.retryWrites(application.getRetryWrites())
			.retryReads(application.getRetryReads())
			.dnsClient(application.getDnsClient())
			.inetAddressResolver(application.getInetAddressResolver());
		if (application.getCredential() != null) {
			copy.credential(application.getCredential());
		}
		if (application.getServerApi() != null) {
			copy.serverApi(application.getServerApi());
		}
		return like(copy.build());
	}

}
