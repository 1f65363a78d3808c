package dev.distributedlock.architecture.planted.interceptor.expression;

import dev.distributedlock.architecture.planted.interceptor.call.NosyCall;

/**
 * Planted: a key that depends on how its method is called.
 */
public final class FarSightedKey {

	Object use() {
		return new NosyCall();
	}

}
