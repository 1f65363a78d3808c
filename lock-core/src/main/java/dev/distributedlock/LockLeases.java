package dev.distributedlock;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * The leases of several locks that were acquired together, in the order in which they
 * were acquired. They are released together, starting with the last one, and the caller
 * waits once for all of them.
 *
 * @see LockRegistry#acquireAll(List)
 */
public final class LockLeases implements AutoCloseable {

	private static final LockLeases NONE = new LockLeases(List.of());

	private final List<LockLease> leases;

	private final LockTransactions.Release release;

	/**
	 * Creates leases.
	 * @param leases the leases, to which the caller may add until it passes this on
	 */
	LockLeases(List<LockLease> leases) {
		this(Collections.unmodifiableList(leases), LockTransactions.Release.AT_ONCE);
	}

	private LockLeases(List<LockLease> leases, LockTransactions.Release release) {
		this.leases = leases;
		this.release = release;
	}

	/**
	 * Returns an empty instance for a call that needs no locks.
	 * @return no leases
	 */
	@Internal
	public static LockLeases none() {
		return NONE;
	}

	/**
	 * Returns the leases in the order in which they were acquired.
	 * @return the leases
	 */
	public List<LockLease> all() {
		return this.leases;
	}

	/**
	 * Returns the leases as {@link LockContext#leases()} does.
	 * @return the leases, the last one first
	 */
	@Internal
	public List<LockLease> innermostFirst() {
		List<LockLease> innermostFirst = new ArrayList<>(this.leases);
		Collections.reverse(innermostFirst);
		return innermostFirst;
	}

	/**
	 * Returns whether all of them are still held. Checks the clock, not the store.
	 * @return {@code false} if one is closed, lost or expired
	 */
	public boolean areValid() {
		return this.leases.stream().allMatch(LockLease::isValid);
	}

	/**
	 * Returns the same leases with another way to release them.
	 * @param release how to release each of them
	 * @return the leases
	 */
	@Internal
	public LockLeases endingWith(LockTransactions.Release release) {
		return (release != this.release) ? new LockLeases(this.leases, release) : this;
	}

	/**
	 * Checks that all leases are still held, immediately before work starts under them.
	 * @return {@code null} if they are held, otherwise the exception for the caller if
	 * they cannot be acquired again
	 */
	@Internal
	public @Nullable LockBusyException lostBeforeUse() {
		for (LockLease lease : this.leases) {
			try {
				lease.ensureValid();
			}
			// The latter if a listener has closed it.
			catch (LockLostException | IllegalStateException ex) {
				return new LockBusyException(
						"Lock '" + lease.name()
								+ "' was granted but lost before the work could start; all locks were released",
						lease.name(), null, null);
			}
		}
		return null;
	}

	/**
	 * Registers a listener for the loss of any of the leases.
	 * @param listener the listener, as for {@link LockLease#onLost(Consumer)}
	 */
	public void onLost(Consumer<LockLostEvent> listener) {
		this.leases.forEach((lease) -> lease.onLost(listener));
	}

	/**
	 * Releases all leases, even if one of them was lost.
	 * @throws LockLostException if one was lost; further ones are suppressed
	 */
	@Override
	public void close() {
		if (this.leases.size() == 1) {
			this.release.release(this.leases.get(0));
			return;
		}
		await(closeAsync());
	}

	/**
	 * Releases all leases as {@link #close()} does, without blocking a thread.
	 * @return a stage that completes when all are released, or exceptionally with what
	 * {@code close()} throws
	 */
	public CompletionStage<Void> closeAsync() {
		return end(/* used= */ true);
	}

	/**
	 * Releases all leases after the work under them has failed, without blocking a
	 * thread.
	 * @param failure the failure, to which further failures are added as suppressed
	 * @return a stage that completes when all are released, never exceptionally
	 */
	@Internal
	public CompletionStage<Void> closeAfterAsync(Throwable failure) {
		return addingTo(failure, closeAsync());
	}

	/**
	 * Releases all leases under which no work was done.
	 * @param cause the reason, to which further failures are added as suppressed
	 */
	@Internal
	public void rollBack(Throwable cause) {
		await(rollBackAsync(cause));
	}

	/**
	 * Releases all leases as {@link #rollBack(Throwable)} does, without blocking a
	 * thread.
	 * @param cause the reason, to which further failures are added as suppressed
	 * @return a stage that completes when all are released, never exceptionally
	 */
	@Internal
	public CompletionStage<Void> rollBackAsync(Throwable cause) {
		return addingTo(cause, end(/* used= */ false));
	}

	/**
	 * Converts the failure of a body to the failure of the whole call.
	 * @param failure the failure of the body
	 * @return the failure of the call
	 */
	@Internal
	public static Throwable outOfBody(Throwable failure) {
		return (failure instanceof LockLostException lost) ? lost.outOfBody() : failure;
	}

	private CompletionStage<Void> end(boolean used) {
		try {
			return (this.leases.size() > 1) ? CommandGroup.send(() -> endTogether(used)) : endTogether(used);
		}
		catch (Error ex) {
			// There may be no memory for the futures. A lease needs none to note that it
			// is closed, and its registry then releases the lock.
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
			// The caller gets the first one.
		}
	}

	// Releases run concurrently, and each ends within the timeout of one command, so all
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
					// Also if there is no memory for the others: the caller waits for it.
					result.completeExceptionally(first);
				}
			}
		});
		return result;
	}

	// The other leases must be released even if this call throws.
	private CompletableFuture<Void> end(LockLease lease, boolean used) {
		try {
			return (used ? this.release.releaseAsync(lease) : lease.giveBackAsync()).toCompletableFuture();
		}
		catch (RuntimeException | Error ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private static Throwable firstWithOthers(List<CompletableFuture<Void>> ends) {
		List<Throwable> failures = ends.stream()
			.filter(CompletableFuture::isCompletedExceptionally)
			.map((end) -> AsyncLockSequence.unwrap(end.handle((done, failure) -> failure).join()))
			.toList();
		Throwable first = failures.get(0);
		failures.stream().filter((other) -> other != first).forEach(first::addSuppressed);
		return first;
	}

	private static CompletionStage<Void> addingTo(Throwable cause, CompletionStage<Void> end) {
		return end.exceptionally((failure) -> {
			// The caller cannot do anything about a further failure, such as a lost lock.
			Throwable further = AsyncLockSequence.unwrap(failure);
			if (further != cause) {
				cause.addSuppressed(further);
			}
			return null;
		});
	}

	/** Waits uninterruptibly. An interrupt stays pending. */
	private static void await(CompletionStage<Void> end) {
		try {
			LockContext.join(end.toCompletableFuture());
		}
		catch (CompletionException ex) {
			Throwable failure = AsyncLockSequence.unwrap(ex);
			if (failure instanceof Error error) {
				throw error;
			}
			throw (failure instanceof RuntimeException known) ? known : ex;
		}
	}

}
