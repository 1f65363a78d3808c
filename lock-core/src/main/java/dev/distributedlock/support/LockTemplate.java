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
package dev.distributedlock.support;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LockLosses;
import dev.distributedlock.internal.call.LockSequence;
import dev.distributedlock.internal.call.Publishers;
import dev.distributedlock.internal.call.ReturnedStage;
import dev.distributedlock.internal.hook.LockTransactions;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * {@link LockOperations} based on a {@link LockRegistry}.
 */
public final class LockTemplate implements LockOperations {

	private final LockRegistry registry;

	private final LockTransactions transactions;

	private volatile boolean warnedOfNull;

	/**
	 * Creates operations that ignore transactions.
	 * @param registry grants the locks
	 */
	public LockTemplate(LockRegistry registry) {
		this(registry, LockTransactions.NONE);
	}

	/**
	 * Creates operations.
	 * @param registry grants the locks
	 * @param transactions decides when locks that were acquired in a transaction are
	 * released
	 */
	@Internal
	public LockTemplate(LockRegistry registry, LockTransactions transactions) {
		this.registry = Objects.requireNonNull(registry, "'registry' must not be null");
		this.transactions = Objects.requireNonNull(transactions, "'transactions' must not be null");
	}

	@Override
	public <T extends @Nullable Object, X extends Throwable> T execute(LockRequest request, Body<T, X> body) throws X {
		this.transactions.beforeAcquire(describe(request), List.of(request));
		return runUnder(requireResult(request, this.registry.acquire(request)), body);
	}

	@Override
	public <T, X extends Throwable> Optional<T> tryExecute(LockRequest request, Body<T, X> body) throws X {
		this.transactions.beforeAcquire(describe(request), List.of(request));
		Optional<LockLease> granted = requireResult(request, this.registry.tryAcquire(request));
		T result = granted.isPresent() ? runUnder(granted.get(), body) : null;
		if (granted.isPresent() && result == null && !this.warnedOfNull) {
			this.warnedOfNull = true;
			LoggerFactory.getLogger(LockTemplate.class)
				.warn("The code under the lock '{}' has run, but returned null, so the result of tryExecute is empty, "
						+ "as for a busy lock. Use tryRun, or return an Optional. This is reported once",
						request.name());
		}
		return Optional.ofNullable(result);
	}

	/**
	 * Acquires the locks for a call that starts and ends on the current thread, and joins
	 * them to its transaction if there is one.
	 * @param call a description of the call, for messages
	 * @param requests what to lock, at least one
	 * @param arguments the arguments of the call
	 * @return the leases, to be closed when the call is over; if there is a transaction,
	 * closing them leaves the release to it
	 * @throws DistributedLockException as for {@link LockRegistry#acquireAll(List)}
	 * @hidden
	 */
	@Internal
	public LeaseGroup acquire(String call, List<LockRequest> requests, @Nullable Object... arguments) {
		LockSequence sequence = LockSequence.of(this.registry, requests);
		this.transactions.beforeAcquire(call, sequence.requests(), arguments);
		return join(sequence.acquire());
	}

	// The result is that of the body, or a future that stands for it.
	@SuppressWarnings({ "unchecked", "NullAway" })
	private <T extends @Nullable Object, X extends Throwable> T runUnder(LockLease lease, Body<T, X> body) throws X {
		LeaseGroup granted = checked(lease);
		try (LeaseGroup held = join(granted)) {
			return (T) ReturnedStage.resultOf(held, body.run(lease),
					(result) -> Publishers.refuse(result, lease.name()));
		}
		catch (DistributedLockException ex) {
			throw LockLosses.outOfBody(ex);
		}
		catch (Exception ex) {
			LockLosses.markWrapped(ex);
			throw ex;
		}
	}

	/** The code must not start under a lock that is already lost. */
	private static LeaseGroup checked(LockLease lease) {
		try {
			lease.ensureValid();
			return new LeaseGroup(List.of(lease));
		}
		catch (LockLostException ex) {
			try (lease) {
				LockLostException lost = LockLosses.notBegun(
						"Lock '" + lease.name() + "' was granted but lost before the code could run; it did not run",
						lease.name());
				lost.addSuppressed(ex);
				throw lost;
			}
		}
		// An open lease would be renewed for as long as this thread lives.
		catch (Error ex) {
			try (lease) {
				throw ex;
			}
		}
	}

	private LeaseGroup join(LeaseGroup held) {
		try {
			held.all().forEach(CallContext::beginBlockingCall);
			return held.endingWith(this.transactions.join(held.all()));
		}
		// Nothing else would release them.
		catch (RuntimeException | Error ex) {
			held.releaseUnused(ex);
			throw ex;
		}
	}

	// Kept in this class, because loading another class after a grant could run out of
	// memory.
	private static <T> T requireResult(LockRequest request, @Nullable T result) {
		if (result == null) {
			throw LockSequence.nullFromRegistry(request);
		}
		return result;
	}

	private static String describe(LockRequest request) {
		return "LockOperations of lock '" + request.name() + "'";
	}

}
