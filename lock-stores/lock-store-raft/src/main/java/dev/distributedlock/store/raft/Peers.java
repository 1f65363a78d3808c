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

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

/**
 * The instances that store the locks; the list must be the same in all of them.
 *
 * @param all the peers, voters first
 * @param voters how many of them vote; the others only replicate the log
 */
record Peers(List<Peer> all, int voters) {

	private static final Pattern PEER = Pattern.compile("([\\w.-]+)=(.+):(\\d{1,5})");

	private static final int LARGEST_PORT = 65_535;

	/**
	 * Parses a list of peers.
	 * @param texts an {@code id=host:port} for each peer
	 * @param voters the maximum number of voters
	 * @throws IllegalArgumentException if the list is invalid
	 */
	static Peers parse(List<String> texts, int voters) {
		if (texts.isEmpty()) {
			throw new IllegalArgumentException("'peers' must not be empty");
		}
		if (voters < 1) {
			throw new IllegalArgumentException("'voters' must be at least 1 but was " + voters);
		}
		Set<String> seen = new HashSet<>();
		List<Peer> all = texts.stream().map(Peer::parse).toList();
		for (Peer peer : all) {
			if (!seen.add(peer.id()) || !seen.add(peer.address())) {
				throw new IllegalArgumentException("'peers' must name each id and each address once: " + texts);
			}
		}
		return new Peers(all, Math.min(voters, all.size()));
	}

	Peer get(String id) {
		return this.all.stream()
			.filter((peer) -> peer.id().equals(id))
			.findFirst()
			.orElseThrow(
					() -> new IllegalArgumentException("'id' must be one of 'peers' but was '" + id + "': " + this));
	}

	/**
	 * Checks that an id was not copied from another machine. Two instances with one id
	 * could both be elected with the same votes. If no peer has an address of this
	 * machine, for example behind NAT, any id is accepted.
	 * @throws LockStoreException if this machine has the address of another peer
	 */
	void requireOwn(String id) {
		Peer own = get(id);
		if (own.isElsewhere()) {
			this.all.stream().filter(Peer::isHere).findFirst().ifPresent((here) -> {
				throw LockStoreException.nonRetryable("This instance is configured as " + own
						+ ", but that is the address of " + "another machine, and this one has the address of " + here
						+ ". Set the id of this instance: " + "if two have the same one, a lock can be granted twice");
			});
		}
	}

	/**
	 * Checks that all peers can connect to a port of the loopback interface.
	 * @throws LockStoreException if one of them is on another machine
	 */
	void requireLoopback() {
		this.all.stream().filter((peer) -> !peer.isLoopback()).findFirst().ifPresent((other) -> {
			throw LockStoreException
				.nonRetryable("The peer " + other + " is not on the loopback interface, on which this "
						+ "instance listens because its connections have no TLS. Set 'ssl-bundle'. If only the "
						+ "instances can reach the port, 'bind-address' is enough, as in 0.0.0.0 for all addresses");
		});
	}

	/**
	 * Returns the id of the group. It differs between lists, so that other clients and
	 * instances with a different list cannot take part.
	 */
	RaftGroupId groupId() {
		return RaftGroupId
			.valueOf(UUID.nameUUIDFromBytes(("distributed-lock " + this).getBytes(StandardCharsets.UTF_8)));
	}

	RaftGroup group() {
		List<RaftPeer> peers = IntStream.range(0, this.all.size())
			.mapToObj((place) -> RaftPeer.newBuilder()
				.setId(this.all.get(place).id())
				.setAddress(this.all.get(place).address())
				.setStartupRole((place < this.voters) ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER)
				.build())
			.toList();
		return RaftGroup.valueOf(groupId(), peers);
	}

	/** Returns the whole list in one line; equal lists return the same string. */
	@Override
	public String toString() {
		return this.all.stream().map(Peer::toString).collect(Collectors.joining(",")) + " with " + this.voters
				+ " voters";
	}

	/**
	 * An instance.
	 *
	 * @param id its name, which must not change while its storage exists
	 * @param host the host at which the others reach it
	 * @param port the port at which the others reach it
	 */
	record Peer(String id, String host, int port) {

		private static Peer parse(String text) {
			Matcher matcher = PEER.matcher(text.trim());
			int port = matcher.matches() ? Integer.parseInt(matcher.group(3)) : 0;
			if (port < 1 || port > LARGEST_PORT) {
				throw new IllegalArgumentException(
						"'peers' must be of the form id=host:port, as in n1=10.0.0.1:9870, but one was '" + text + "'");
			}
			return new Peer(matcher.group(1), matcher.group(2), port);
		}

		private boolean isHere() {
			return addresses().anyMatch(Peer::isLocal);
		}

		/**
		 * Returns whether the host resolves, and none of its addresses belongs to this
		 * machine.
		 */
		private boolean isElsewhere() {
			return addresses().findAny().isPresent() && !isHere();
		}

		private boolean isLoopback() {
			return addresses().findAny().isPresent() && addresses().allMatch(InetAddress::isLoopbackAddress);
		}

		/**
		 * Returns whether a name from a certificate matches the host.
		 * @param name a host, possibly with a wildcard, or an IP address
		 */
		boolean isNamed(String name) {
			String domain = this.host.replaceFirst("^[^.]+", "*");
			// A certificate contains the long form of an IPv6 address.
			return name.equalsIgnoreCase(this.host) || (name.startsWith("*.") && name.equalsIgnoreCase(domain))
					|| (this.host.startsWith("[")
							&& addresses().map(InetAddress::getHostAddress).anyMatch(name::equals));
		}

		private Stream<InetAddress> addresses() {
			try {
				return Stream.of(InetAddress.getAllByName(this.host));
			}
			catch (UnknownHostException ex) {
				return Stream.empty();
			}
		}

		private static boolean isLocal(InetAddress address) {
			try {
				return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
			}
			catch (SocketException ex) {
				return false;
			}
		}

		String address() {
			return this.host + ':' + this.port;
		}

		@Override
		public String toString() {
			return this.id + '=' + address();
		}

	}

}
