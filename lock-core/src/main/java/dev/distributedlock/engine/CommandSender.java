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
package dev.distributedlock.engine;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.engine.AdmissionControl.Ticket;
import dev.distributedlock.engine.Bid.Attempt;
import dev.distributedlock.engine.LeaseRenewer.Renewal;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands of locks to the store, and dispatches each response as an event of
 * its lock. Its methods are called with no monitor held.
 */
final class CommandSender {

	private final StoreGateway gateway;

	private final AdmissionControl admission;

	private final StoreListener messages;

	CommandSender(StoreGateway gateway, AdmissionControl admission, StoreListener messages) {
		this.gateway = gateway;
		this.admission = admission;
		this.messages = messages;
	}

	void acquire(Attempt attempt, Ticket ticket) {
		Bid bid = attempt.bid();
		LocalLock lock = bid.lock;
		subscribeToLosses();
		this.gateway.send(Command.ACQUIRE, this.gateway.deadline(attempt.sentAt(), attempt.waiter()),
				(store) -> store.acquire(bid.command), (result, failure) -> {
					subscribeIfDenied(bid.command, result);
					lock.dispatch((now, effects) -> {
						this.admission.completed(ticket, failure == null, now, effects);
						bid.onResponse(attempt, result, failure, now, effects);
					});
				});
	}

	/** Extends a grant from the store's queue to the full lease. */
	void confirm(Attempt attempt, Acquired offer) {
		Bid bid = attempt.bid();
		this.gateway.send(Command.ACQUIRE, this.gateway.deadline(attempt.sentAt(), attempt.waiter()),
				(store) -> store.renew(bid.key(), bid.owner(), offer.token(), bid.command.lease()),
				(held, failure) -> bid.lock.dispatch((now, effects) -> {
					if (Boolean.FALSE.equals(held)) {
						bid.onOfferEnded(attempt, now, effects);
					}
					else {
						bid.onResponse(attempt, (held != null) ? offer : null, failure, now, effects);
					}
				}));
	}

	void release(Grant grant, Ticket ticket, long sentAt) {
		LocalLock lock = grant.lock();
		this.gateway.send(Command.RELEASE, this.gateway.deadline(sentAt, grant),
				(store) -> store.release(lock.key, grant.owner(), grant.firstToken()),
				(held, failure) -> lock.dispatch((now, effects) -> {
					this.admission.completed(ticket, failure == null, now, effects);
					grant.released(held, failure, now, effects);
				}));
	}

	/** Releases a grant and sends the attempt of the next bid, in one step. */
	void exchange(Grant grant, Attempt attempt, Ticket ticket) {
		Bid next = attempt.bid();
		LocalLock lock = next.lock;
		subscribeToLosses();
		this.gateway.send(Command.ACQUIRE, this.gateway.deadline(attempt.sentAt(), attempt.waiter()),
				(store) -> store.exchange(grant.owner(), grant.firstToken(), next.command), (response, failure) -> {
					AcquireResult result = (response != null) ? response.next() : null;
					subscribeIfDenied(next.command, result);
					lock.dispatch((now, effects) -> {
						this.admission.completed(ticket, failure == null, now, effects);
						grant.released((response != null) ? response.released() : null, failure, now, effects);
						next.onResponse(attempt, result, failure, now, effects);
					});
				});
	}

	/** Sends renewals in one batch, the most urgent one first. */
	void renew(List<Renewal> renewals) {
		renewals.sort(Comparator.comparingLong(Renewal::validUntil));
		List<CompletionStage<Boolean>> responses = this.gateway
			.renewAll(renewals.stream().map(Renewal::command).toList());
		for (int i = 0; i < renewals.size(); i++) {
			Renewal renewal = renewals.get(i);
			CompletionStage<Boolean> response = responses.get(i);
			LocalLock lock = renewal.grant().lock();
			this.gateway.send(Command.RENEW, CommandDeadline.NONE, (store) -> response, (held, failure) -> lock
				.dispatch((now, effects) -> renewal.onResponse(held, failure, now, effects)));
		}
	}

	private void subscribeToLosses() {
		if (this.gateway.supports(StoreFeature.LOSSES)) {
			this.gateway.subscribe(this.messages);
		}
	}

	/** Subscribes before the denial is recorded, so that no later message is missed. */
	private void subscribeIfDenied(AcquireCommand command, @Nullable AcquireResult result) {
		if (command.waiting() && result instanceof AcquireResult.Denied) {
			this.gateway.subscribe(this.messages);
		}
	}

}
