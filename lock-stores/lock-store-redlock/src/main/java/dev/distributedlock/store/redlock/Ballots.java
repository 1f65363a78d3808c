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
package dev.distributedlock.store.redlock;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.distributedlock.store.AcquireCommand;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of this instance: the latest one of each owner, and their releases.
 */
final class Ballots {

	private final Quorum quorum;

	private final ConcurrentMap<String, Ballot> latest = new ConcurrentHashMap<>();

	private final List<UnconfirmedReleases> releases;

	private final AtomicLong numbers = new AtomicLong();

	Ballots(Quorum quorum) {
		this.quorum = quorum;
		this.releases = IntStream.range(0, quorum.size()).mapToObj((i) -> new UnconfirmedReleases(quorum, i)).toList();
	}

	/** Creates an attempt with a unique id. */
	Ballot create(AcquireCommand command) {
		return new Ballot(command, command.owner() + ':' + this.numbers.incrementAndGet(), this.quorum.size(),
				this.quorum.endOf(command.lease()));
	}

	/**
	 * Adds an attempt, unless its owner has one that is in flight or was granted.
	 * @return that other attempt, or {@code null} if the new one was added
	 */
	@Nullable Ballot addIfAbsent(Ballot ballot) {
		String owner = ballot.command().owner();
		Ballot known = this.latest.putIfAbsent(owner, ballot);
		if (known != null && (known.isOver() || known.hasExpired(this.quorum.time().nanos()))) {
			giveBack(known);
			return addIfAbsent(ballot);
		}
		return known;
	}

	/** Returns the latest attempt of an owner, if the token identifies its grant. */
	@Nullable Ballot of(String owner, long token) {
		Ballot ballot = this.latest.get(owner);
		return (ballot != null && ballot.isNamedBy(token)) ? ballot : null;
	}

	/** Removes an attempt whose release a majority has confirmed. */
	void remove(Ballot ballot) {
		this.latest.remove(ballot.command().owner(), ballot);
	}

	/** Ends an attempt and releases it on all stores, without waiting for responses. */
	void giveBack(Ballot ballot) {
		ballot.end();
		remove(ballot);
		for (int store = 0; store < this.quorum.size(); store++) {
			release(store, ballot);
		}
	}

	/**
	 * Releases a finished attempt on one store, and retries later if the store does not
	 * respond.
	 */
	CompletionStage<Boolean> release(int store, Ballot ballot) {
		return this.releases.get(store).release(ballot);
	}

	/** Removes attempts that have also expired in the stores. */
	void sweep(long now) {
		this.latest.values().removeIf((ballot) -> ballot.hasExpired(now));
	}

}
