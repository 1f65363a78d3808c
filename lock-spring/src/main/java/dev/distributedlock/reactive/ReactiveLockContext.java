package dev.distributedlock.reactive;

import java.util.List;

import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The locks that a reactive chain runs under, innermost first. The counterpart of
 * {@link dev.distributedlock.LockContext}, which does the same for threads.
 *
 * <pre>{@code
 * Mono.deferContextual((context) -> write(FencingToken.of(ReactiveLockContext.leases(context).get(0))))
 * }</pre>
 */
public final class ReactiveLockContext {

	private static final Object LEASES = ReactiveLockContext.class.getName() + ".LEASES";

	private ReactiveLockContext() {
	}

	/**
	 * Returns the leases of a reactive chain.
	 * @param context the subscriber context
	 * @return the leases, innermost first; empty if the chain does not run under a lock
	 */
	public static List<LockLease> leases(ContextView context) {
		@Nullable List<LockLease> leases = context.getOrDefault(LEASES, null);
		return (leases != null) ? leases : List.of();
	}

	/**
	 * Returns a context that carries leases.
	 * @param context the context
	 * @param leases the leases, innermost first
	 * @return the context, in which these leases replace any earlier ones
	 */
	public static Context put(Context context, List<LockLease> leases) {
		return context.put(LEASES, List.copyOf(leases));
	}

}
