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
package dev.distributedlock.idempotency;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.idempotency.Claim.StoredResult;
import dev.distributedlock.idempotency.RowClaims.Scope;
import dev.distributedlock.idempotency.RowClaims.Wait;
import dev.distributedlock.interceptor.call.RowLocks.RowLock;
import dev.distributedlock.interceptor.call.RowLocks.RowReporter;
import dev.distributedlock.store.jdbc.TransactionLocks;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One call of an idempotent method: it claims the row of its key, and then runs the
 * method or replays the stored result.
 */
/*-
 * A wait for a row can end the transaction. PostgreSQL aborts it if the
 * row is newer than its snapshot. In MySQL, two duplicates deadlock when the first call
 * rolls back. A call that has begun the transaction has done nothing in it yet, and begins
 * another one. A caller's transaction cannot be repeated here, so that call is busy.
 */
final class IdempotentCall implements RowLock {

	/**
	 * The lock timeout of PostgreSQL also counts the time while another session extends
	 * the table, which must not make an unused key look busy.
	 */
	private static final Duration MIN_WAIT = Duration.ofMillis(100);

	private static final String ENCLOSING = IdempotentCall.class.getName();

	private final IdempotentCalls calls;

	private final IdempotentMethod method;

	private final List<LockKey> key;

	private final String id;

	private final boolean skips;

	private long restarts;

	private String request = "";

	private Claim claim = Claim.Outcome.BUSY;

	/**
	 * Creates a call.
	 * @param skips whether a busy call returns instead of throwing an exception
	 */
	IdempotentCall(IdempotentCalls calls, IdempotentMethod method, List<LockKey> key, boolean skips) {
		this.calls = calls;
		this.method = method;
		this.key = key;
		this.id = LockKey.digest(key.get(0), key.subList(1, key.size()).toArray());
		this.skips = skips;
	}

	@Override
	public LockRequest request() {
		return this.method.lock()
			.request((this.key.size() == 1) ? this.key.get(0) : LockKey.of(this.method.name(), this.id));
	}

	@Override
	public boolean acquire(MethodInvocation call, Supplier<Duration> left, boolean contended)
			throws InterruptedException {
		TransactionStatus transaction = requireTransaction();
		List<Object> tenants = this.calls.tenants().current();
		// Before the method runs, which may change its arguments.
		this.request = RequestDigests.of(this.method.lock().declaration().method(), this.key.toString(),
				call.getArguments(), this.method.ignored(), tenants);
		boolean own = canRestart(call, transaction);
		this.claim = this.calls.claim(this.id, this.method, transaction, scope(own),
				new Wait(left, contended ? Duration.ZERO : MIN_WAIT));
		if (this.claim.isSettled()) {
			this.calls.expired().deleteSomeAfterCommit(!tenants.isEmpty());
			return true;
		}
		// The rollback would detach entities, whose changes would then be lost.
		if (own && !left.get().isZero() && !LoadedEntities.mayExist()) {
			TransactionLocks.backOff(this.restarts++, left.get());
			throw new Restart();
		}
		return false;
	}

	@Override
	public boolean hasResult() {
		return this.claim instanceof StoredResult;
	}

	/** Marks the point at which a {@link Restart} is handled. */
	static void restartHere(ProxyMethodInvocation call) {
		call.setUserAttribute(ENCLOSING, Optional.ofNullable(currentTransaction()));
	}

	/** An application may order the transaction advice before that point. */
	private static boolean canRestart(MethodInvocation call, TransactionStatus transaction) {
		Object enclosing = ((ProxyMethodInvocation) call).getUserAttribute(ENCLOSING);
		return transaction.isNewTransaction() && enclosing != null && !enclosing.equals(Optional.of(transaction));
	}

	private Scope scope(boolean own) {
		if (own) {
			return Scope.OWN;
		}
		boolean continues = this.skips
				|| !this.method.transaction().rollbackOn(new LockBusyException(this.method.name()));
		return continues ? Scope.PRESERVED : Scope.JOINED;
	}

	private TransactionStatus requireTransaction() {
		TransactionStatus transaction = currentTransaction();
		if (transaction == null) {
			throw new IllegalTransactionStateException("The call to '" + this.method.name() + "' needs a transaction, "
					+ "and none is active: enable transaction management, and use a propagation that begins a transaction");
		}
		if (transaction.isRollbackOnly()) {
			// Spring would roll back silently, and the caller would get a result.
			throw new UnexpectedRollbackException("The call to '" + this.method.name()
					+ "' did not run, because its transaction can only be "
					+ "rolled back. If it is a retry, give the retry advice a lower order than the transaction advice");
		}
		return transaction;
	}

	private static @Nullable TransactionStatus currentTransaction() {
		try {
			return TransactionSynchronizationManager.isActualTransactionActive()
					? TransactionAspectSupport.currentTransactionStatus() : null;
		}
		// Not begun by an annotation.
		catch (NoTransactionException ex) {
			return null;
		}
	}

	@Override
	public @Nullable Object proceed(MethodInvocation call, RowReporter reporter) throws Throwable {
		return (this.claim instanceof StoredResult known)
				? this.calls.replay(known, this.request, this.method).proceed(call, request(), reporter)
				: this.calls.run(this.id, this.request, this.method, call, () -> reporter.running(request()));
	}

	/**
	 * Rolls back the call's own transaction, so that it continues to wait in another one.
	 */
	static final class Restart extends RuntimeException {

		private static final long serialVersionUID = 1L;

		Restart() {
			super("An idempotent call continues to wait for its key in a new transaction", null, false, false);
		}

	}

}
