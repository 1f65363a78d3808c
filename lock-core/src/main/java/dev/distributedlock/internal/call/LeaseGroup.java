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
package dev.distributedlock.internal.call;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.hook.LockTransactions;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LockLeases} of one call, with the release operations that only the library
 * uses.
 */
public final class LeaseGroup implements LockLeases {

	private final List<LockLease> leases;

	private final LockTransactions.Release release;

	/** Only the thread of a blocking call uses this. */
	private boolean handedOver;

	/**
	 * Creates a group.
	 * @param leases the leases, to which the caller may add until it hands over the group
	 */
	public LeaseGroup(List<LockLease> leases) {
		this(Collections.unmodifiableList(leases), LockTransactions.Release.AT_ONCE);
	}

	private LeaseGroup(List<LockLease> leases, LockTransactions.Release release) {
		this.leases = leases;
		this.release = release;
	}

	@Override
	public List<LockLease> all() {
		return this.leases;
	}

	/**
	 * Returns the leases as {@link LockContext#leases()} does.
	 * @return the leases, the last one first
	 */
	public List<LockLease> innermostFirst() {
		List<LockLease> innermostFirst = new ArrayList<>(this.leases);
		Collections.reverse(innermostFirst);
		return innermostFirst;
	}

	@Override
	public boolean areValid() {
		return this.leases.stream().allMatch(LockLease::isValid);
	}

	/**
	 * Returns the loss of one of the leases. A lease that was closed is not lost.
	 * @return the exception, or {@code null} if none was lost
	 */
	public @Nullable LockLostException loss() {
		LockLostException loss = null;
		// Not a stream, because this runs for each element of a locked publisher.
		for (int i = 0; loss == null && i < this.leases.size(); i++) {
			loss = LockLosses.lossOf(this.leases.get(i));
		}
		return loss;
	}

	/**
	 * Returns the same leases with a different release strategy.
	 * @param release how to release each of them
	 * @return the leases
	 */
	public LeaseGroup endingWith(LockTransactions.Release release) {
		return (release != this.release) ? new LeaseGroup(this.leases, release) : this;
	}

	/**
	 * Detaches the leases from the current thread, because their work continues
	 * elsewhere. {@link #close()} then has no effect.
	 * @return the same leases, which that work must close
	 */
	LeaseGroup handOver() {
		LeaseGroup kept = new LeaseGroup(this.leases, this.release);
		innermostFirst().forEach(LockLease::detach);
		this.handedOver = true;
		return kept;
	}

	/** Gives each lease without renewal its full length, once all locks are held. */
	CompletionStage<Void> restartFixedLeasesAsync() {
		return CompletableFuture.allOf(this.leases.stream()
			.map((lease) -> LeaseEnding.of(lease).restartFixedLease().toCompletableFuture())
			.toArray(CompletableFuture[]::new));
	}

	void restartFixedLeases() {
		await(restartFixedLeasesAsync());
	}

	/**
	 * Checks that all leases are still held, immediately before work starts under them.
	 * @return {@code null} if they are held, otherwise the exception for the caller if
	 * they cannot be acquired again
	 */
	public @Nullable LockBusyException lostBeforeUse() {
		for (LockLease lease : this.leases) {
			try {
				lease.ensureValid();
			}
			// IllegalStateException is thrown if a listener has closed the lease.
			catch (LockLostException | IllegalStateException ex) {
				return new LockBusyException(
						"Lock '" + lease.name()
								+ "' was granted but lost before the work could start; all locks were released",
						lease.name(), null, null);
			}
		}
		return null;
	}

	@Override
	public void onLost(Consumer<LockLostEvent> listener) {
		this.leases.forEach((lease) -> lease.onLost(listener));
	}

	@Override
	public void close() {
		if (this.handedOver) {
			return;
		}
		if (this.leases.size() == 1) {
			this.release.release(this.leases.get(0));
			return;
		}
		await(closeAsync());
	}

	@Override
	public CompletionStage<Void> closeAsync() {
		return end(/* used= */ true);
	}

	/**
	 * Releases all leases under which no work was done.
	 * @param cause the reason, to which further failures are added as suppressed
	 */
	public void releaseUnused(Throwable cause) {
		await(releaseUnusedAsync(cause));
	}

	/**
	 * Releases all leases as {@link #releaseUnused(Throwable)} does, without blocking a
	 * thread.
	 * @param cause the reason, to which further failures are added as suppressed
	 * @return a stage that completes when all are released, never exceptionally
	 */
	public CompletionStage<Void> releaseUnusedAsync(Throwable cause) {
		return addingTo(cause, end(/* used= */ false));
	}

	private CompletionStage<Void> end(boolean used) {
		try {
			return (this.leases.size() != 1) ? CommandGroup.send(() -> endTogether(used))
					: end(this.leases.get(0), used);
		}
		catch (Error ex) {
			// Creating the futures may run out of memory. A lease can mark itself as
			// closed without allocating, and its registry then releases the lock.
			for (int i = 0; i < this.leases.size(); i++) {
				endQuietly(this.leases.get(i), used);
			}
			throw ex;
		}
	}

	private void endQuietly(LockLease lease, boolean used) {
		try {
			var ignored = end(lease, used);
		}
		catch (Error ex) {
			// The caller gets the first failure.
		}
	}

	// Releases run concurrently, and each ends within one command timeout, so all
	// of them do.
	private CompletionStage<Void> endTogether(boolean used) {
		List<CompletableFuture<Void>> ends = innermostFirst().stream().map((lease) -> end(lease, used)).toList();
		CompletionStage<Void> all = CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new));
		CompletableFuture<Void> result = new CompletableFuture<>();
		all.whenComplete((done, failure) -> {
			if (failure == null) {
				result.complete(null);
			}
			else {
				Throwable first = failure;
				try {
					first = firstWithOthers(ends);
				}
				finally {
					// Completes the result even if adding the other failures runs out of
					// memory, because the caller waits for it.
					result.completeExceptionally(first);
				}
			}
		});
		return result;
	}

	// The other leases must be released even if this call throws.
	private CompletableFuture<Void> end(LockLease lease, boolean used) {
		try {
			return (used ? this.release.releaseAsync(lease) : LeaseEnding.of(lease).releaseUnusedAsync())
				.toCompletableFuture();
		}
		catch (RuntimeException | Error ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private static Throwable firstWithOthers(List<CompletableFuture<Void>> ends) {
		List<Throwable> failures = ends.stream()
			.filter(CompletableFuture::isCompletedExceptionally)
			.map((end) -> Futures.unwrapCompletion(end.handle((done, failure) -> failure).join()))
			.toList();
		Throwable first = failures.get(0);
		failures.stream().filter((other) -> other != first).forEach(first::addSuppressed);
		return first;
	}

	private static CompletionStage<Void> addingTo(Throwable cause, CompletionStage<Void> end) {
		return end.exceptionally((failure) -> {
			LockLosses.addTo(cause, Futures.unwrapCompletion(failure));
			return null;
		});
	}

	/** Waits uninterruptibly. The interrupt flag is preserved. */
	private static void await(CompletionStage<Void> end) {
		try {
			Futures.join(end.toCompletableFuture());
		}
		catch (CompletionException ex) {
			Throwable failure = Futures.unwrapCompletion(ex);
			if (failure instanceof Error error) {
				throw error;
			}
			throw (failure instanceof RuntimeException known) ? known : ex;
		}
	}

}
