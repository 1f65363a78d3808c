package dev.distributedlock.backend.consul;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.backend.LockBackend.Subscription;
import dev.distributedlock.backend.Timeline;
import dev.distributedlock.backend.record.RecordStore;
import dev.distributedlock.backend.record.StoredNames;

/**
 * One key for each lock. Its modify index is the version.
 */
final class ConsulRecords implements RecordStore {

	private static final String TRANSACTION = "/v1/txn";

	private static final String KEYS = "/v1/kv/";

	private final ConsulCalls calls;

	private final String prefix;

	ConsulRecords(ConsulCalls calls, String prefix) {
		this.calls = calls;
		this.prefix = prefix + "/locks/";
	}

	/** {@inheritDoc} A refused transaction does not show the value, so a read follows. */
	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		return this.calls.send(TRANSACTION, '[' + operations(swap) + ']')
			.thenCompose((answer) -> answer.isDone() ? CompletableFuture.completedStage(written(swap, answer.pairs()))
					: read(swap.key()).thenApply(Outcome::refused));
	}

	@Override
	public CompletionStage<List<Stored>> swapAll(List<Swap> swaps) {
		String operations = swaps.stream().map(this::operations).collect(Collectors.joining(",", "[", "]"));
		return this.calls.sendRenewals(TRANSACTION, operations).thenApply((answer) -> {
			Map<String, Stored> pairs = answer.pairs();
			return answer.isDone() ? swaps.stream().map((swap) -> written(swap, pairs).stored()).toList() : List.of();
		});
	}

	private Outcome written(Swap swap, Map<String, Stored> pairs) {
		return swap.written(stored(swap.key(), pairs).version());
	}

	private String operations(Swap swap) {
		String name = name(swap.key().value());
		String index = ",\"Index\":" + swap.seen().version();
		String next = swap.next();
		if (next == null) {
			// Not 'delete-cas', which also succeeds if there is no value.
			return operation("check-index", name, index) + ',' + operation("delete", name, "");
		}
		String value = Base64.getEncoder().encodeToString(next.getBytes(StandardCharsets.UTF_8));
		return operation("cas", name, index + ",\"Value\":\"" + value + '"');
	}

	/** Names and Base64 contain nothing that JSON escapes. */
	private static String operation(String verb, String name, String fields) {
		return "{\"KV\":{\"Verb\":\"" + verb + "\",\"Key\":\"" + name + '"' + fields + "}}";
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		return this.calls.send(KEYS + name(key.value()) + "?consistent", null)
			.thenApply((answer) -> stored(key, answer.pairs()));
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		Watch watch = new Watch(key, changed);
		watch.after(0);
		return watch;
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return this.calls.send(KEYS + name(start) + "?recurse", null)
			.thenApply((answer) -> answer.pairs()
				.entrySet()
				.stream()
				.limit(limit)
				.collect(Collectors.toMap((pair) -> key(pair.getKey()), Map.Entry::getValue, (one, other) -> one)));
	}

	/** {@inheritDoc} Needs a majority and the permission to write. */
	@Override
	public CompletionStage<Map<String, Object>> probe() {
		// No key of a lock has a period.
		return this.calls.send(TRANSACTION, '[' + operation("delete", this.prefix + ".probe", "") + ']')
			.thenApply((answer) -> Map.of());
	}

	@Override
	public void close() {
		this.calls.close();
	}

	private String name(String key) {
		return this.prefix + ConsulLockBackendOptions.escaped(key);
	}

	private String key(String name) {
		return StoredNames.unescape(name.substring(this.prefix.length()).replace(',', ':').replace('=', '%'));
	}

	private Stored stored(LockKey key, Map<String, Stored> pairs) {
		return pairs.getOrDefault(name(key.value()), Stored.NONE);
	}

	/** A series of blocking queries, each of which a change answers. */
	private final class Watch implements Subscription {

		private final LockKey key;

		private final Consumer<Stored> changed;

		private Runnable endOfQuery = Timeline.NO_TASK;

		private boolean closed;

		Watch(LockKey key, Consumer<Stored> changed) {
			this.key = key;
			this.changed = changed;
		}

		synchronized void after(long index) {
			if (!this.closed) {
				String path = KEYS + name(this.key.value()) + '?';
				this.endOfQuery = ConsulRecords.this.calls.watch(path, index, (answer) -> {
					if (answer != null) {
						this.changed.accept(stored(this.key, answer.pairs()));
					}
					after((answer != null) ? answer.index() : 0);
				});
			}
		}

		@Override
		public synchronized void close() {
			this.closed = true;
			this.endOfQuery.run();
		}

	}

}
