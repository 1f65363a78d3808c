package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.internal.Internal;

/**
 * A store that owns its client, with the operations that the auto-configuration needs.
 */
@Internal
public final class ManagedStore {

	private final RedisLockStore store;

	private final RestartableTransport<?> transport;

	private final RedisKeys keys;

	ManagedStore(RedisLockStore store, RestartableTransport<?> transport, RedisKeys keys) {
		this.store = store;
		this.transport = transport;
		this.keys = keys;
	}

	/**
	 * Returns the store.
	 * @return the store
	 */
	public RedisLockStore store() {
		return this.store;
	}

	/**
	 * Returns the current client.
	 * @return the Redisson or Lettuce client
	 */
	public Object client() {
		return this.transport.client();
	}

	/**
	 * Writes a new key next to the locks, so that another client can look for it.
	 * @param lifetime when the key expires
	 * @return the names of the key
	 */
	public CompletionStage<Marker> mark(Duration lifetime) {
		String name = this.keys.probe().get(0) + ":" + UUID.randomUUID();
		return this.transport.list(LockScript.MARK, List.of(name), Long.toString(lifetime.toMillis()))
			.thenApply((reply) -> new Marker(name, (String) reply.get(0)));
	}

	/**
	 * Shuts the client down, unless a command is in flight. The next command creates
	 * another client.
	 * @return whether there is no client now
	 */
	public boolean disconnect() {
		return this.transport.disconnect();
	}

	/** Shuts the client down permanently. */
	public void shutDown() {
		this.transport.shutDown();
	}

	/**
	 * A key that was written next to the locks.
	 *
	 * @param name its name before a client has mapped it
	 * @param storedName its name in the server
	 */
	public record Marker(String name, String storedName) {
	}

}
