/**
 * Fencing: the protected resource itself rejects writes from stale holders.
 * <p>
 * Every grant of a lock has a {@link dev.distributedlock.fencing.FencingToken token} that
 * is larger than all earlier ones. A {@link dev.distributedlock.fencing.FencingGuard
 * guard} next to the resource remembers the largest token it has seen and rejects smaller
 * ones. A holder that was paused, partitioned from its store or forgotten by it can
 * therefore no longer write once its successor has begun. The strength of this guarantee
 * depends on the guard: the check and the write must be one atomic step. The {@code jdbc}
 * subpackage contains the guard for relational databases; {@code docs/fencing.md}
 * explains what to do for other resources.
 */
@NullMarked
package dev.distributedlock.fencing;

import org.jspecify.annotations.NullMarked;
