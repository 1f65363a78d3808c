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
package dev.distributedlock.store.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

/**
 * Options for a {@link RaftLockStore}.
 *
 * @param id the id of this instance among the peers
 * @param peers all instances, each as {@code id=host:port}; the list must be the same in
 * all of them, and must not change while their storage exists
 * @param storage the directory for the log of this instance; must survive restarts and
 * must not be shared
 * @param voters how many instances vote, taken from the start of the list; the others
 * only replicate the log
 * @param volatileStorage whether the storage may be lost with the machine; for tests only
 * @param bindAddress the address to listen on; defaults to all addresses with TLS, and to
 * the loopback interface without TLS, in which case all peers must be on the loopback
 * interface
 * @param electionTimeout how long the leader may be unresponsive before a new one is
 * elected
 * @param responseTimeout how long to wait for a response
 * @param tls secures the connections between the instances; {@code null} for none, in
 * which case anyone who can reach the port can take part
 */
public record RaftLockStoreOptions(String id, List<String> peers, Path storage, int voters, boolean volatileStorage,
		@Nullable String bindAddress, Duration electionTimeout, Duration responseTimeout, @Nullable Tls tls) {

	private static final Duration MIN_ELECTION = Duration.ofMillis(100);

	public RaftLockStoreOptions {
		peers = List.copyOf(peers);
		bindAddress = (bindAddress != null && bindAddress.isBlank()) ? null : bindAddress;
		Objects.requireNonNull(storage, "'storage' must not be null");
		Peers.parse(peers, voters).get(id);
		if (electionTimeout.compareTo(MIN_ELECTION) < 0) {
			throw new IllegalArgumentException("'electionTimeout' must be at least 100ms but was " + electionTimeout);
		}
		if (responseTimeout.isNegative() || responseTimeout.isZero()) {
			throw new IllegalArgumentException("'responseTimeout' must be positive but was " + responseTimeout);
		}
	}

	/**
	 * Returns a builder with the default options: three voters, an election timeout of
	 * one second, a response timeout of five seconds, and no TLS.
	 * @param id the id of this instance among the peers
	 * @param peers all instances, each as {@code id=host:port}
	 * @param storage the directory for the log
	 * @return a builder
	 */
	public static Builder builder(String id, List<String> peers, Path storage) {
		return new Builder(id, peers, storage);
	}

	Peers group() {
		return Peers.parse(this.peers, this.voters);
	}

	/** Returns the address to listen on, {@code null} for all. */
	@Nullable String listenAddress() {
		return (this.bindAddress == null && this.tls == null) ? group().get(this.id).host() : this.bindAddress;
	}

	/**
	 * Keys and certificates. Both ends of a connection authenticate themselves, with a
	 * certificate that names the host of a peer.
	 *
	 * @param keys supplies the certificate of this instance
	 * @param trusted verifies the certificates of all instances
	 */
	public record Tls(KeyManager keys, TrustManager trusted) {
	}

	/** Builds {@link RaftLockStoreOptions}. */
	public static final class Builder {

		private final String id;

		private final List<String> peers;

		private final Path storage;

		private int voters = 3;

		private boolean volatileStorage;

		private @Nullable String bindAddress;

		private Duration electionTimeout = Duration.ofSeconds(1);

		private Duration responseTimeout = Duration.ofSeconds(5);

		private @Nullable Tls tls;

		private Builder(String id, List<String> peers, Path storage) {
			this.id = id;
			this.peers = peers;
			this.storage = storage;
		}

		/**
		 * Sets how many instances vote.
		 * @param voters the number, preferably odd
		 * @return this builder
		 */
		public Builder voters(int voters) {
			this.voters = voters;
			return this;
		}

		/**
		 * Sets whether the storage may be lost with the machine.
		 * @param volatileStorage {@code true} to allow volatile storage, for tests only
		 * @return this builder
		 */
		public Builder volatileStorage(boolean volatileStorage) {
			this.volatileStorage = volatileStorage;
			return this;
		}

		/**
		 * Sets the address to listen on.
		 * @param bindAddress the address, or {@code null} to listen on all addresses with
		 * TLS and on the loopback interface without TLS
		 * @return this builder
		 */
		public Builder bindAddress(@Nullable String bindAddress) {
			this.bindAddress = bindAddress;
			return this;
		}

		/**
		 * Sets how long the leader may be unresponsive before a new one is elected.
		 * @param electionTimeout the election timeout
		 * @return this builder
		 */
		public Builder electionTimeout(Duration electionTimeout) {
			this.electionTimeout = electionTimeout;
			return this;
		}

		/**
		 * Sets how long to wait for a response.
		 * @param responseTimeout the response timeout
		 * @return this builder
		 */
		public Builder responseTimeout(Duration responseTimeout) {
			this.responseTimeout = responseTimeout;
			return this;
		}

		/**
		 * Sets keys and certificates.
		 * @param tls keys and certificates, {@code null} for unencrypted connections
		 * @return this builder
		 */
		public Builder tls(@Nullable Tls tls) {
			this.tls = tls;
			return this;
		}

		/**
		 * Builds the options.
		 * @return the options
		 */
		public RaftLockStoreOptions build() {
			return new RaftLockStoreOptions(this.id, this.peers, this.storage, this.voters, this.volatileStorage,
					this.bindAddress, this.electionTimeout, this.responseTimeout, this.tls);
		}

	}

}
