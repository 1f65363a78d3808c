package dev.distributedlock.internal;

import java.util.Objects;

/**
 * A pool from which a thread holds a connection.
 *
 * @param id identifies the pool
 * @param size the maximum number of its connections
 */
public record HeldPool(Object id, int size) {

	public HeldPool {
		Objects.requireNonNull(id, "'id' must not be null");
	}

}
