package dev.distributedlock.architecture.planted;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;

/**
 * Planted: makes text of keys from a parameter, a method and a variable.
 */
final class CarelessText {

	private final LockRequest request = LockRequest.of("orders", 42);

	String ofParameter(LockKey key) {
		return "Lock '" + key + "'";
	}

	String ofMethod() {
		return this.request + "Lock '" + this.request.key() + "'";
	}

	String ofVariable() {
		LockKey key = this.request.key();
		return key.toString();
	}

}
