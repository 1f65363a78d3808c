package com.example.shop.recipes;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.idempotency.IdempotencyMismatchException;

final class LockFailures {

	// tag::temporary[]
	static boolean isTemporary(Throwable failure) {
		if (failure instanceof DistributedLockException) {
			return !(failure instanceof InvalidLockKeyException || failure instanceof IdempotencyMismatchException);
		}
		return failure != null && isTemporary(failure.getCause());
	}
	// end::temporary[]

}
