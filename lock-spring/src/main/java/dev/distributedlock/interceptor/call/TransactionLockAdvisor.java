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
package dev.distributedlock.interceptor.call;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.interceptor.call.RowLocks.RowLock;
import dev.distributedlock.interceptor.call.TransactionLine.Entry;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.NestedFailure;
import dev.distributedlock.internal.call.KeyLimit;
import dev.distributedlock.internal.call.LockLosses;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.internal.hook.RequestThreads;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Acquires the transaction-scoped locks of a call. The transaction has already started
 * when this advice runs. Before that, the call has waited in this JVM's line, without
 * holding a connection.
 */
// Has the same order as the transaction advice. Among advisors with equal order, the one
// defined first runs first, and this one is defined after the transaction advisor.
public final class TransactionLockAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	private static final String CALL = Entry.class.getName();

	private final transient LockedMethodSource operations;

	private final transient Supplier<TransactionLocking> locking;

	private final transient Supplier<RowLocks> rows;

	private final transient Supplier<LockTransactions> transactions;

	private final transient Supplier<LockSettings> settings;

	private final transient LockKeyDisplay keys;

	private final transient LongSupplier nanos;

	private final transient TransactionLine line;

	private final transient Supplier<LockTracer> tracer;

	private final transient TransactionLockReporter reporter;

	/**
	 * Creates an advisor.
	 * @param operations which methods are locked, and how
	 * @param locking acquires the locks; requested by the first call
	 * @param rows the locks that are rows; requested by the first call
	 * @param transactions warns about stale data; requested by the first call
	 * @param settings the lock options; requested by the first call
	 * @param servers finds the web server's threads; requested by the first call
	 * @param tracer records the waits; requested by the first call
	 * @param meters counts the attempts; requested by the first call
	 * @param keys how keys are displayed
	 * @param nanos the monotonic clock, in nanoseconds
	 */
	public TransactionLockAdvisor(LockedMethodSource operations, Supplier<TransactionLocking> locking,
			Supplier<RowLocks> rows, Supplier<LockTransactions> transactions, Supplier<LockSettings> settings,
			Supplier<RequestThreads.Lookup> servers, Supplier<LockTracer> tracer,
			Supplier<TransactionLockMeters> meters, LockKeyDisplay keys, LongSupplier nanos) {
		this.operations = operations;
		this.locking = SingletonSupplier.of(locking);
		this.rows = SingletonSupplier.of(rows);
		this.transactions = SingletonSupplier.of(transactions);
		this.settings = SingletonSupplier.of(settings);
		this.line = new TransactionLine(SingletonSupplier.of(servers));
		this.tracer = SingletonSupplier.of(tracer);
		this.reporter = new TransactionLockReporter(SingletonSupplier.of(meters), keys);
		this.keys = keys;
		this.nanos = nanos;
		setOrder(Ordered.LOWEST_PRECEDENCE);
		setClassFilter((type) -> !operations.of(type).isEmpty());
		setAdvice((MethodInterceptor) this::invoke);
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass).filter(LockedMethod::inTransaction).isPresent();
	}

	/** Runs a call, which waits in the line unless it has a transaction already. */
	@Nullable Object runInLine(LockedMethod operation, MethodInvocation invocation) throws Throwable {
		try {
			return waitAndProceed(operation, invocation);
		}
		// A callback after the commit may fail to get another lock.
		catch (DistributedLockException ex) {
			boolean committed = this.transactions.get() instanceof InterceptedTransactions intercepted
					&& intercepted.mayHaveCommitted(invocation);
			if (committed) {
				throw LockLosses.outOfBody(ex);
			}
			// The transaction is rolled back, by this call or by its caller.
			NestedFailure.rolledBack(ex);
			throw ex;
		}
	}

	private @Nullable Object waitAndProceed(LockedMethod operation, MethodInvocation invocation) throws Throwable {
		Wait wait = startWait(operation, invocation);
		Entry call = wait.call;
		try {
			wait.contended = wait.inLine && !this.line.enter(call);
		}
		catch (InterruptedException ex) {
			throw wait.failed(notAcquired(wait, interrupted(call, ex)));
		}
		catch (LockBusyException ex) {
			return operation.whenBusy().respond(wait.failed(notAcquired(wait, ex)));
		}
		catch (RuntimeException ex) {
			throw wait.failed(ex);
		}
		try {
			((ProxyMethodInvocation) invocation).setUserAttribute(CALL, wait);
			return invocation.proceed();
		}
		catch (Throwable ex) {
			// Other failures belong to the method, or to advice such as an access check.
			if (!wait.reported && ex instanceof CannotCreateTransactionException) {
				this.reporter.notAcquired(call.requests(), wait.endAttempt(), ex);
			}
			// Counts only if the locks were not acquired.
			throw wait.failed(ex);
		}
		finally {
			if (wait.inLine) {
				this.line.leave(call);
			}
			// Other advice, such as a cache, may have returned a result without the lock.
			wait.end(null);
		}
	}

	private Wait startWait(LockedMethod operation, MethodInvocation invocation) {
		RowLock row = this.rows.get().forCall(operation, invocation).orElse(null);
		List<DeclaredLock> declared = operation.transactionScoped();
		List<LockRequest> locks = new ArrayList<>();
		for (DeclaredLock lock : declared) {
			if (row == null || !this.rows.get().replaces(lock)) {
				locks.addAll(lock.requestsFor(invocation));
			}
		}
		KeyLimit.check(locks, this.settings.get());
		List<LockRequest> all = new ArrayList<>(locks);
		if (row != null && !all.contains(row.request())) {
			// The first annotation gives the call its name and its limit of waiters.
			all.add(this.rows.get().replaces(declared.get(0)) ? 0 : all.size(), row.request());
		}
		Entry call = call(all);
		// The first call in the line may be waiting for the caller's transaction to end.
		boolean inLine = !TransactionSynchronizationManager.isActualTransactionActive();
		if (inLine) {
			// With a lease, it is that and not the row which protects what the method
			// reads.
			this.transactions.get()
				.beforeAcquire(operation.location(), operation.leased().isEmpty() ? all : locks,
						invocation.getArguments());
		}
		return new Wait(call, locks, row, inLine, this.tracer.get().startInTransaction(all));
	}

	private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		LockedMethod operation = this.operations.of(invocation);
		Object waited = ((ProxyMethodInvocation) invocation).getUserAttribute(CALL);
		Wait wait = (waited instanceof Wait started) ? started : startWait(operation, invocation);
		wait.beginAttempt();
		try {
			lock(wait, invocation);
		}
		catch (LockBusyException ex) {
			return operation.whenBusy().respond(wait.failed(notAcquired(wait, ex)));
		}
		catch (RuntimeException ex) {
			// JPA may get its connection only now, and throws its own exception.
			boolean ofAttempt = ex instanceof DistributedLockException || ex.getCause() instanceof SQLException;
			throw ofAttempt ? notAcquired(wait, ex) : ex;
		}
		this.reporter.acquired(wait.call.requests(), wait.endAttempt());
		wait.end(null);
		if (wait.inLine) {
			this.line.locked(wait.call);
		}
		if (this.transactions.get() instanceof InterceptedTransactions intercepted) {
			// A row does not protect what the method reads.
			intercepted.lockedInTransaction(invocation, operation.location(), wait.locks, !wait.inLine);
		}
		boolean replayed = wait.row != null && wait.row.hasResult();
		try {
			return operation.results()
				.check((wait.row != null) ? wait.row.proceed(invocation, this.reporter) : invocation.proceed());
		}
		catch (Exception ex) {
			// The method does not run for a replay.
			throw replayed ? ex : LockLosses.outOfBody(ex);
		}
	}

	private <X extends RuntimeException> X notAcquired(Wait wait, X failure) {
		this.reporter.notAcquired(wait.pending, wait.endAttempt(), failure);
		return failure;
	}

	private Entry call(List<LockRequest> requests) {
		List<LockOptions> options = requests.stream()
			.map((request) -> this.settings.get().resolve(request.name(), request.options()))
			.toList();
		Duration wait = options.stream()
			.map((option) -> Objects.requireNonNullElse(option.waitTime(), Duration.ZERO))
			.min(Comparator.naturalOrder())
			.orElseThrow();
		long start = this.nanos.getAsLong();
		return new Entry(requests, wait, options.get(0).maxWaiting(), () -> this.nanos.getAsLong() - start);
	}

	private void lock(Wait wait, MethodInvocation invocation) {
		Entry call = wait.call;
		List<LockKey> keys = wait.locks.stream().map(LockRequest::key).toList();
		try {
			wait.pending = wait.locks;
			boolean acquired = keys.isEmpty() || this.locking.get().lock(keys, call.left());
			if (acquired && wait.row != null) {
				wait.pending = List.of(wait.row.request());
				acquired = wait.row.acquire(invocation, call::left, wait.contended);
			}
			if (!acquired) {
				throw new LockBusyException(describe(call.requests()) + " not acquired within "
						+ call.waitTime().toMillis() + " ms: another transaction holds it", call.name(),
						call.waitTime(), null);
			}
		}
		catch (InterruptedException ex) {
			throw interrupted(call, ex);
		}
	}

	private LockInterruptedException interrupted(Entry call, InterruptedException cause) {
		Thread.currentThread().interrupt();
		return new LockInterruptedException("Interrupted while waiting in a transaction for "
				+ describe(call.requests()) + ", which was not acquired", cause, call.name());
	}

	private String describe(List<LockRequest> requests) {
		return requests.stream()
			.map((request) -> this.keys.describe(request.name(), request.key()))
			.collect(Collectors.joining(", ", (requests.size() > 1) ? "one of the locks " : "lock ", ""));
	}

	/**
	 * A call that waits, first in the line and then in the database.
	 */
	private static final class Wait {

		private final Entry call;

		/** Its locks other than the row. */
		private final List<LockRequest> locks;

		private final @Nullable RowLock row;

		private final boolean inLine;

		/** Ends the span of the wait, if it has one. Only the first call counts. */
		private final @Nullable Consumer<@Nullable Throwable> span;

		/** Whether the wait in the line has timed out. */
		private boolean contended;

		/** The locks for which a failure is reported. */
		private List<LockRequest> pending;

		/** Whether the current attempt has been counted and logged. */
		private boolean reported;

		/** When the current attempt began, in nanoseconds since the call. */
		private long attemptBegan;

		Wait(Entry call, List<LockRequest> locks, @Nullable RowLock row, boolean inLine,
				@Nullable Consumer<@Nullable Throwable> span) {
			this.call = call;
			this.locks = locks;
			this.row = row;
			this.inLine = inLine;
			this.span = span;
			this.pending = call.requests();
		}

		/**
		 * Retry advice may repeat the transaction, and the time before that is no wait.
		 */
		void beginAttempt() {
			if (this.reported) {
				this.reported = false;
				this.attemptBegan = this.call.waited().getAsLong();
			}
		}

		/** Ends the current attempt, and returns its duration. */
		Duration endAttempt() {
			this.reported = true;
			return Duration.ofNanos(this.call.waited().getAsLong() - this.attemptBegan);
		}

		void end(@Nullable Throwable failure) {
			if (this.span != null) {
				this.span.accept(failure);
			}
		}

		<X extends Throwable> X failed(X failure) {
			end(failure);
			return failure;
		}

	}

}
