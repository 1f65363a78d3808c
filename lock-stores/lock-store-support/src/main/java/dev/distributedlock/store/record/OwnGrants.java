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
package dev.distributedlock.store.record;

import java.util.HashMap;
import java.util.Map;

import dev.distributedlock.store.state.RecordHolder;

/**
 * Keeps the tokens with which this instance first saw each of its grants of one lock.
 * Times are in microseconds. Confined to the thread of its {@link RecordCalls}.
 */
final class OwnGrants {

	/*-
	 * Provisional tokens follow the version of the record. Another program can advance that
	 * version without changing the value, as a label on a Kubernetes Lease does. The record then
	 * shows a larger token than the holder has, and its renewal would not find the grant.
	 *
	 * The stamp identifies a grant until its own instance writes it again, and that write stores
	 * the tokens that were kept. The last token of the record still follows the latest version,
	 * so later grants exceed every token that anybody has seen for this one.
	 */

	private final String address;

	private final Map<Id, FirstSeen> grants = new HashMap<>();

	OwnGrants(String address) {
		this.address = address;
	}

	/** Returns whether no holder depends on tokens that only this instance knows. */
	boolean isIdle(long now) {
		return this.grants.values().stream().noneMatch((grant) -> grant.provisional() && !grant.holder().isOver(now));
	}

	/**
	 * Returns a stored holder with the tokens that it had when it was first passed in.
	 */
	RecordHolder keepTokens(RecordHolder stored, String stamp, boolean provisional) {
		if (!stored.address().equals(this.address)) {
			return stored;
		}
		RecordHolder known = this.grants
			.computeIfAbsent(new Id(stored.owner(), stamp), (id) -> new FirstSeen(stored, provisional))
			.holder();
		return new RecordHolder(stored.owner(), stored.instance(), stored.address(), known.first(), known.last(),
				stored.since(), stored.until(), stored.maxHolders(), stored.count());
	}

	/** Forgets the grants that have ended or were written again. */
	void retain(RecordSnapshot current) {
		this.grants.keySet().removeIf((id) -> !current.hasStamp(id.owner(), id.stamp()));
	}

	private record Id(String owner, String stamp) {
	}

	private record FirstSeen(RecordHolder holder, boolean provisional) {
	}

}
