/**
 * Transactional methods that run once for each key: a repeated call gets the result of
 * the first one. A transaction-scoped lock serializes calls with the same key, and a row
 * that is committed together with the work stores the result.
 */
@NullMarked
package dev.distributedlock.idempotency;

import org.jspecify.annotations.NullMarked;
