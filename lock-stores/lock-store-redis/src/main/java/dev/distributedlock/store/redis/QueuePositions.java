package dev.distributedlock.store.redis;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.Ticker;

/**
 * The places in queues for which this instance has recently tried. An owner that gives up
 * can name its place; otherwise the server has to search the whole queue, which blocks it
 * for seconds when thousands give up together.
 */
// A waiter tries again within a second. A place is forgotten after ten to twenty seconds
// without an attempt; the server then searches for it.
final class QueuePositions {

	private static final long ROTATE_AFTER = TimeUnit.SECONDS.toNanos(10);

	private final Ticker ticker;

	private volatile Generation current;

	QueuePositions(Ticker ticker) {
		this.ticker = ticker;
		this.current = new Generation(Map.of(), ticker.nanos());
	}

	/**
	 * Records the place that an owner may have after it was denied or its answer was
	 * lost.
	 */
	void seen(String owner, String place) {
		Generation generation = this.current;
		long now = this.ticker.nanos();
		if (now - generation.since > ROTATE_AFTER) {
			// If two threads rotate at the same time, one generation is lost; the server
			// then searches.
			generation = new Generation(generation.young, now);
			this.current = generation;
		}
		generation.young.put(owner, place);
	}

	/** Returns the place of an owner, or an empty string if it is not known. */
	String of(String owner) {
		Generation generation = this.current;
		if (generation.young.isEmpty() && generation.old.isEmpty()) {
			// No attempt of this instance has ever been denied.
			return "";
		}
		String place = generation.young.get(owner);
		return (place != null) ? place : generation.old.getOrDefault(owner, "");
	}

	private static final class Generation {

		private final Map<String, String> young = new ConcurrentHashMap<>();

		private final Map<String, String> old;

		private final long since;

		private Generation(Map<String, String> old, long since) {
			this.old = old;
			this.since = since;
		}

	}

}
