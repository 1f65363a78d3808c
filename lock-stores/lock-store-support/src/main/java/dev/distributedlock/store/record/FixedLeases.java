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

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.record.RecordCommand.Kind;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;

/**
 * The owners of this instance that will not renew their leases of one lock, and so need
 * no {@link RenewalWindows}. Confined to the thread of its {@link RecordCalls}.
 */
final class FixedLeases {

	/*-
	 * A waiter confirms a grant from the queue with a renewal, which sets its fixed lease. Any
	 * further renewal is an extension. More of them may follow, so that lease gets windows.
	 *
	 * An owner that is forgotten here only causes needless windows.
	 */

	private final Set<String> waiters = new HashSet<>();

	private final Set<String> holders = new HashSet<>();

	void onResult(AcquireCommand attempt, AcquireResult result) {
		if (result instanceof Denied && attempt.waiting() && !attempt.renewed()) {
			this.waiters.add(attempt.owner());
		}
		else {
			this.waiters.remove(attempt.owner());
		}
	}

	void onRelease(String owner) {
		this.waiters.remove(owner);
	}

	/** Marks the renewal with which a waiter confirms its fixed lease. */
	void onArrival(RecordCommand<?> command) {
		if (command.kind == Kind.RENEWAL && this.waiters.remove(command.owner)) {
			command.fixed = true;
		}
	}

	/**
	 * Records the leases that a write sets.
	 * @param lock the lock after the write, without groups
	 * @param confirmed the owners whose leases the write sets, and by which command
	 */
	void onWrite(LockRecord lock, Map<String, RecordCommand<?>> confirmed) {
		confirmed.forEach((owner, command) -> {
			if (command.fixed || command.kind == Kind.SHORTENING) {
				this.holders.add(owner);
			}
			else {
				this.holders.remove(owner);
			}
		});
		if (!this.holders.isEmpty()) {
			this.holders.retainAll(lock.holders().stream().map(RecordHolder::owner).collect(Collectors.toSet()));
		}
	}

	boolean contains(String holder) {
		return this.holders.contains(holder);
	}

}
