package dev.distributedlock.backend.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.LockKey;
import dev.distributedlock.backend.AcquireCommand;
import dev.distributedlock.backend.LockBackend.Exchange;
import dev.distributedlock.backend.Ticker;
import dev.distributedlock.backend.jdbc.Workers.Urgency;

/**
 * Attempts to acquire locks. Callers that share a lock each ask for themselves, again and
 * again. Their attempts are one call if no worker has begun with it, or hundreds of them
 * would keep all workers from other locks.
 * <p>
 * An attempt that has waited for a connection for longer than the command timeout is not
 * executed. Its caller has given up, and the release for it may have run already, so the
 * lock would be busy without a holder.
 */
final class Attempts {

	private final LockStore store;

	private final Workers workers;

	private final Ticker ticker;

	private final Duration timeout;

	/** Attempts by lock that no worker has begun with. */
	private final ConcurrentMap<LockKey, List<Attempt>> queued = new ConcurrentHashMap<>();

	Attempts(LockStore store, Workers workers, Ticker ticker, Duration timeout) {
		this.ticker = ticker;
		this.timeout = timeout;
		this.store = store;
		this.workers = workers;
	}

	/**
	 * Attempts to acquire a lock.
	 * @param again whether the owner is already in the queue, as far as this instance
	 * knows
	 */
	CompletionStage<Exchange> acquire(AcquireCommand command, boolean again) {
		Attempt attempt = new Attempt(command, again, this.ticker.nanos(), new CompletableFuture<>());
		List<Attempt> batch = this.queued.compute(command.key(), (key, others) -> {
			List<Attempt> all = (others != null && !isExpired(others.get(0))) ? others : new ArrayList<>(1);
			all.add(attempt);
			return all;
		});
		// Others may add theirs meanwhile, but only behind the first one.
		if (batch.get(0).equals(attempt)) {
			send(command.key(), batch);
		}
		return attempt.answer;
	}

	private void send(LockKey key, List<Attempt> batch) {
		boolean sent = false;
		try {
			this.workers.call(Urgency.ATTEMPT, (connection) -> {
				this.queued.remove(key, batch);
				List<Attempt> due = batch.stream().dropWhile(this::isExpired).toList();
				return due.isEmpty() ? List.<Exchange>of()
						: this.store.acquire(connection, due.stream().map(Attempt::command).toList(), due.get(0).again);
			}).whenComplete((results, failure) -> {
				this.queued.remove(key, batch);
				int unserved = (failure != null) ? batch.size() : batch.size() - results.size();
				for (int i = 0; i < batch.size(); i++) {
					if (i < unserved) {
						batch.get(i).answer.completeExceptionally((failure != null) ? failure : expired());
					}
					else {
						batch.get(i).answer.complete(results.get(i - unserved));
					}
				}
			});
			sent = true;
		}
		finally {
			if (!sent) {
				// After an Error, later attempts must not join these.
				this.queued.remove(key, batch);
			}
		}
	}

	private boolean isExpired(Attempt attempt) {
		return this.ticker.nanos() - attempt.queuedAt >= this.timeout.toNanos();
	}

	private LockBackendException expired() {
		return new LockBackendException(
				"No connection to the database was available within " + this.timeout.toMillis() + "ms", null,
				/* retryable= */ true);
	}

	private record Attempt(AcquireCommand command, boolean again, long queuedAt, CompletableFuture<Exchange> answer) {
	}

}
