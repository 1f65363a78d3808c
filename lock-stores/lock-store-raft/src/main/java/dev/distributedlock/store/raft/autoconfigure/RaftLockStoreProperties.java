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
package dev.distributedlock.store.raft.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Raft lock store, which consists of the instances of
 * the application itself.
 *
 * @param id id of this instance among the peers. Must not change while its storage
 * exists.
 * @param peers all instances as id=host:port. The list must be the same in all instances
 * and must not change while their storage exists.
 * @param storageDir directory for this instance's lock log. Must survive restarts and
 * must not be shared.
 * @param voters number of voting instances, taken from the start of the list. The others
 * only replicate the log.
 * @param bindAddress address to listen on. Defaults to all addresses of this machine if
 * an SSL bundle is set, and to the loopback interface otherwise.
 * @param electionTimeout how long the leader may be unresponsive before a new one is
 * elected. A leader change takes up to twice as long.
 * @param sslBundle name of the SSL bundle with the certificate of this instance, which
 * must name its host, and the trusted certificates of the others. If not set, connections
 * are unencrypted and open to anyone who can reach the port.
 * @param volatileStorage whether the storage may be in memory, or in a container without
 * a volume. For tests only: if instances lose entries that they have confirmed, a lock
 * can be granted twice.
 * @param failFast whether the application fails to start if a majority of the instances
 * cannot be reached. When disabled, the application starts and reports the store as down,
 * and locks work as soon as enough other instances have started. Configuration errors
 * always fail startup.
 */
@ConfigurationProperties("distributed-lock.raft")
record RaftLockStoreProperties(@Nullable String id, @DefaultValue List<String> peers, @Nullable Path storageDir,
		@DefaultValue("3") int voters, @Nullable String bindAddress, @DefaultValue("1s") Duration electionTimeout,
		@Nullable String sslBundle, boolean volatileStorage, boolean failFast) {

}
