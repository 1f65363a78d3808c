package dev.distributedlock.interceptor.call;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockTemplate;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.LockOperation;
import dev.distributedlock.job.JobSchedules;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * A call that ends when its method returns. The calling thread waits for the locks, runs
 * the method and releases the locks.
 */
final class BlockingCall {

	private BlockingCall() {
	}

	static @Nullable Object run(Supplier<LockTemplate> template, Supplier<JobSchedules> jobs, LockOperation operation,
			MethodInvocation invocation) throws Throwable {
		DeclarationSite declaration = operation.locks().get(0).declaration();
		if (operation.job()) {
			if (!JobSchedules.isRun(declaration)) {
				return invocation.proceed();
			}
			if (jobs.get().isLate(declaration)) {
				return operation.whenBusy().value();
			}
		}
		List<LockRequest> requests = operation.requestsFor(invocation);
		if (requests.isEmpty()) {
			return invocation.proceed();
		}
		LockLeases held;
		try {
			Supplier<LockLeases> attempt = () -> template.get()
				.acquire(operation.location(), requests, invocation.getArguments());
			held = (operation.job()) ? jobs.get().acquire(declaration, attempt) : attempt.get();
		}
		// Exceptions of the method do not get here: they may come from locks of its own.
		catch (LockBusyException ex) {
			return operation.whenBusy().answer(ex);
		}
		// The caller sees the exception of the method; a failure of the release is added
		// as a suppressed exception. If the method returns normally, the caller sees the
		// loss of the lock.
		try (held) {
			return (operation.job()) ? job(held.all().get(0), jobs.get(), operation, invocation) : invocation.proceed();
		}
		// A nested call may report that it lost its lock before it began, but this one
		// may already have had an effect.
		catch (LockLostException ex) {
			throw ex.outOfBody();
		}
	}

	private static @Nullable Object job(LockLease lease, JobSchedules jobs, LockOperation operation,
			MethodInvocation invocation) throws Throwable {
		DeclarationSite declaration = operation.locks().get(0).declaration();
		// The store may have answered late.
		if (jobs.isLate(declaration)) {
			return operation.whenBusy().value();
		}
		Instant started = jobs.clock().instant();
		try {
			return invocation.proceed();
		}
		finally {
			jobs.keep(declaration, lease, started);
		}
	}

}
