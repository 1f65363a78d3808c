/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.redis.Claims.Recorder;
import dev.distributedlock.store.redis.Colocation.Scope;
import dev.distributedlock.store.redis.ScriptCall.Response;
import org.jspecify.annotations.Nullable;

/**
 * The Redis or Valkey lock store, independent of the client library. The package
 * documentation describes what it writes, and what it does and does not guarantee.
 * Instances that use different clients still exclude each other. Thread-safe.
 */
public abstract sealed class RedisLockStore implements LockStore permits RedissonLockStore, LettuceLockStore {

	private static final long CLOSE_TIMEOUT_SECONDS = 2;

	/** The beginning of the reply to an attempt that is denied. */
	private static final Long DENIED = 0L;

	private final StoreTraits traits;

	private final RedisKeys keys;

	private final RedisTransport transport;

	private final Colocation colocation;

	private final BatchedScripts batched;

	private final Renewals renewals;

	private final LockListing listing;

	private final QueuePositions places;

	private final RecentReleases releases;

	/** Whether the client follows failovers, as with Sentinel. */
	private final boolean followsMaster;

	/** Whether such a store has yet to subscribe, which its first attempt does. */
	private final AtomicBoolean mustSubscribe;

	private final ServerInfo facts = new ServerInfo();

	private final Recovery recovery;

	private volatile Map.@Nullable Entry<String, String> mark;

	private volatile Map.@Nullable Entry<Duration, String> lease;

	RedisLockStore(RedisTransport transport, RedisKeys keys, RecoveryOptions recovery) {
		this(transport, keys, recovery, new TimerThread("distributed-lock-redis-heartbeat"));
	}

	RedisLockStore(RedisTransport client, RedisKeys keys, RecoveryOptions recovery, Timeline time) {
		RedisTransport transport = new CopyingTransport(client, keys, this.facts, time);
		this.places = new QueuePositions(time);
		this.releases = new RecentReleases(time);
		this.traits = traits(transport);
		this.keys = keys;
		this.transport = transport;
		this.colocation = new Colocation(keys, transport, time);
		this.recovery = new Recovery(transport, keys, this.colocation, this.releases, this.facts,
				Objects.requireNonNull(recovery, "'recovery' must not be null"), time);
		this.batched = new BatchedScripts(this.recovery::send, transport.batches(), this.colocation, time);
		this.renewals = new Renewals(keys, transport, this.recovery::send, this.colocation);
		this.listing = new LockListing(keys, transport, this.facts);
		this.followsMaster = !transport.isCluster() && transport.countsListeners().equals("0");
		this.mustSubscribe = new AtomicBoolean(this.followsMaster);
	}

	private static StoreTraits traits(RedisTransport transport) {
		StoreTraits.Builder traits = StoreTraits.builder()
			.with(StoreFeature.SHARED, StoreFeature.PERMITS, StoreFeature.QUEUE, StoreFeature.TOKEN_FLOOR,
					StoreFeature.KEY_PREFIX, StoreFeature.HOLDER, StoreFeature.ADMINISTRATION, StoreFeature.PROBE);
		// A node publishes a revocation to the channels that it knows, and the holder may
		// be subscribed on another node.
		boolean mayMissHolder = transport.isCluster() && transport.countsListeners().equals("0");
		return (mayMissHolder ? traits : traits.with(StoreFeature.REVOCATION)).build();
	}

	@Override
	public String name() {
		return "redis";
	}

	@Override
	public StoreTraits traits() {
		return this.traits;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		watchMaster();
		long sentAt = this.recovery.now();
		Recorder<AcquireResult> recorder = (claims, result, now) -> claims.attempted(command, result, sentAt, now);
		return (command.maxHolders() == 1 && command.tokenFloor() == 0) ? take(command, recorder)
				: attempt("", command, RedisLockStore::result, recorder).send();
	}

	/**
	 * Subscribes until the store is closed. The engine subscribes only when it has to
	 * wait, but an instance that never waits must notice a failover as well.
	 */
	private void watchMaster() {
		if (this.mustSubscribe.get() && this.mustSubscribe.getAndSet(false)) {
			try {
				Subscription ignored = this.transport.subscribe(this.releases);
			}
			catch (RuntimeException ex) {
				// No client could be created; the command reports this failure.
				this.mustSubscribe.set(true);
			}
		}
	}

	private CompletionStage<AcquireResult> take(AcquireCommand command, Recorder<AcquireResult> recorder) {
		String channel = channel(command);
		String[] arguments = { command.owner(), lease(command), Integer.toString(command.tokens()), mark(command),
				channel + '\n' + countsListeners() + '\n' + command.key().value() };
		List<String> names = keys(command.key());
		Membership membership = this.recovery.of(command.key());
		membership.expect(command);
		return new GatedCall<>(membership, /* grants= */ true,
				(response) -> this.batched
					.send(new ScriptCall(LockScript.TAKE, names, arguments, notingDenial(command, channel, response))),
				(reply) -> (reply.size() == 1 && reply.get(0) instanceof Long token)
						? new AcquireResult.Acquired(token, token + command.tokens() - 1) : result(reply),
				recorder)
			.send();
	}

	/** Returns the lease as an argument, which rarely differs from the previous one. */
	private String lease(AcquireCommand command) {
		Map.Entry<Duration, String> known = this.lease;
		if (known == null || !known.getKey().equals(command.lease())) {
			known = Map.entry(command.lease(), millis(command.lease()));
			this.lease = known;
		}
		return known.getValue();
	}

	/** Returns the end of a lock's record, which rarely differs from the previous one. */
	private String mark(AcquireCommand command) {
		Map.Entry<String, String> known = this.mark;
		if (known == null || !known.getKey().equals(command.instance())) {
			known = Map.entry(command.instance(), '\n' + instance(command) + "\n1");
			this.mark = known;
		}
		return known.getValue();
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		Release release = new Release(next.key(), previous, token);
		long sentAt = this.recovery.now();
		GatedCall<Exchange> both = attempt(grant(previous, token), next,
				(reply) -> new Exchange(release.acknowledged(reply.get(1)), result(reply)), (claims, exchange, now) -> {
					claims.ended(previous, token);
					claims.attempted(next, exchange.next(), sentAt, now);
				});
		// The release must not wait for the end of a recovery, as an attempt does.
		return release.watch(both.sendOr(() -> release.send().thenApply((released) -> new Exchange(released, null))));
	}

	private <T> GatedCall<T> attempt(String previous, AcquireCommand command, Function<List<Object>, T> reader,
			Recorder<T> recorder) {
		String channel = channel(command);
		String[] arguments = { command.owner(), millis(command.lease()), instance(command), channel,
				Integer.toString(command.tokens()), command.key().value(), countsListeners(), previous,
				Integer.toString(command.maxHolders()), Long.toString(command.tokenFloor()) };
		Membership membership = this.recovery.of(command.key());
		membership.expect(command);
		return new GatedCall<>(membership, /* grants= */ true,
				(response) -> this.recovery.send(new ScriptCall(LockScript.ACQUIRE, keys(command.key()), arguments,
						notingDenial(command, channel, response))),
				reader, recorder);
	}

	/**
	 * Returns a receiver that first records the queue position that an attempt may have
	 * been given, and any signs of a failover.
	 */
	private Response notingDenial(AcquireCommand command, String channel, Response next) {
		return (reply, failure) -> {
			boolean denied = !reply.isEmpty() && DENIED.equals(reply.get(0));
			if (command.waiting() && (denied || reply.isEmpty())) {
				this.places.seen(command.owner(), place(command, channel));
			}
			noteOldMaster(failure);
			next.accept(reply, failure);
			if (denied && instance(command).equals(reply.get(2))) {
				this.releases.deniedBy(command.key(), holder(reply, 2));
			}
		};
	}

	private void noteOldMaster(@Nullable LockStoreException failure) {
		if (failure != null && RedisErrors.mayBeOldMaster(String.valueOf(failure.getMessage()))) {
			this.releases.metOldMaster();
		}
	}

	/** Returns the queue entry that the script creates for an attempt. */
	private static String place(AcquireCommand command, String channel) {
		return String.join("\n", command.owner(), channel, millis(command.lease()), Integer.toString(command.tokens()),
				"0", Integer.toString(command.maxHolders()), instance(command));
	}

	private static String instance(AcquireCommand command) {
		return LockScript.instance(command);
	}

	private String channel(AcquireCommand command) {
		return command.waiting() ? this.transport.channel() : "";
	}

	/**
	 * Behind a proxy, the shard of a lock does not see the subscribers of other shards.
	 */
	private String countsListeners() {
		Scope scope = this.colocation.known();
		return (scope == Scope.LOCK || scope == Scope.BUCKET) ? "0" : this.transport.countsListeners();
	}

	private List<String> keys(LockKey key) {
		return this.keys.all(key);
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return renewAll(List.of(new RenewCommand(key, owner, token, lease))).get(0);
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		Release release = new Release(key, owner, token);
		return release.watch(release.send());
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		String[] arguments = { owner, millis(rest.plusNanos(999_999)) };
		return new GatedCall<>(this.recovery.of(key), /* grants= */ false,
				(response) -> this.recovery
					.send(new ScriptCall(LockScript.SHORTEN, List.of(this.keys.lock(key)), arguments, response)),
				(reply) -> isTrue(reply) && !isLost(key, owner),
				(claims, held, now) -> claims.shortened(owner, now + rest.toNanos()))
			.send();
	}

	@Override
	public CompletionStage<Boolean> raiseTokens(LockKey key, String owner, long token) {
		return this.transport.test(LockScript.RAISE, List.of(this.keys.lock(key), this.keys.token(key)), owner,
				Long.toString(token));
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		Objects.requireNonNull(listener, "'listener' must not be null");
		if (this.followsMaster) {
			watchMaster();
			return this.recovery.subscribe(listener);
		}
		// Done first, so that the locks are free when the other listener wakes its
		// waiters.
		Subscription own = this.transport.subscribe(this.releases);
		Subscription its = this.recovery.subscribe(listener);
		return () -> {
			its.close();
			own.close();
		};
	}

	@Override
	public Subscription addLossListener(StoreListener listener) {
		return this.recovery.addLossListener(Objects.requireNonNull(listener, "'listener' must not be null"));
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return this.transport.list(LockScript.HOLDER, List.of(this.keys.lock(key)))
			.thenApply((reply) -> reply.isEmpty() ? Optional.empty()
					: Optional.of(holder(reply, 0).withMaxHolders(Math.toIntExact((Long) reply.get(5)))));
	}

	@Override
	public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return this.listing.list(within, limit);
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		String[] arguments = { Long.toString(token), key.value(), countsListeners() };
		return new GatedCall<>(this.recovery.of(key), /* grants= */ true,
				(response) -> this.recovery.send(new ScriptCall(LockScript.REVOKE, keys(key), arguments, response)),
				RedisLockStore::isTrue, (claims, revoked, now) -> {
				})
			.send();
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.transport.list(LockScript.PROBE, this.keys.probe(), this.facts.wanted() ? "1" : "0")
			.thenApply(this.facts::read)
			.thenCompose((details) -> prepare().thenApply((prepared) -> {
				Map<String, Object> all = new LinkedHashMap<>(details);
				all.put("recovery", this.recovery.describe());
				return all;
			}));
	}

	/** Does what the first lock would otherwise wait for, within about a second. */
	private CompletionStage<?> prepare() {
		this.recovery.start();
		CompletionStage<?> joined = this.recovery.joined();
		return (this.colocation.known() != Scope.UNKNOWN) ? joined
				: this.colocation.scope().thenCompose((scope) -> joined);
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return CommandGroup.send(() -> commands.stream().map(this::renew).toList());
	}

	private CompletionStage<Boolean> renew(RenewCommand command) {
		String[] arguments = { grant(command.owner(), command.token()),
				Long.toString(Math.max(1, command.lease().toMillis())) };
		List<String> lock = List.of(this.keys.lock(command.key()));
		long sentAt = this.recovery.now();
		return new GatedCall<>(this.recovery.of(command.key()), /* grants= */ false,
				(response) -> this.renewals.send(new ScriptCall(LockScript.RENEW, lock, arguments, response)),
				(reply) -> isTrue(reply) && !isLost(command.key(), command.owner()),
				(claims, held, now) -> claims.renewed(command, held, sentAt, now))
			.sendRenewal(command.owner());
	}

	private boolean isLost(LockKey key, String owner) {
		return this.recovery.membership(key).isLost(owner);
	}

	/**
	 * Returns how many recoveries after a failover or a restart this instance has seen.
	 * @param outcome how they have ended
	 * @return their number since the store was created
	 */
	public long recoveries(RecoveryOutcome outcome) {
		return this.recovery.count(outcome);
	}

	/** Lets a simulation stop the store without blocking its only thread. */
	Recovery recovery() {
		return this.recovery;
	}

	/** Leaves the roster until the next command. Waits for at most half a second. */
	void pause() {
		this.recovery.stop().join();
	}

	/**
	 * Ends the heartbeats and the subscription to grants, waiting for at most two
	 * seconds, and returns or closes the connections that were used for locks. No later
	 * recovery waits for this store.
	 */
	@Override
	public void close() {
		this.mustSubscribe.set(false);
		try {
			this.recovery.close()
				.thenCompose((left) -> this.transport.close())
				.toCompletableFuture()
				.get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			// the server ends the subscription with the connection
		}
	}

	private static boolean isTrue(List<Object> reply) {
		return (Long) reply.get(0) == 1;
	}

	private static AcquireResult result(List<Object> reply) {
		if ((Long) reply.get(0) == 1) {
			return new AcquireResult.Acquired(Long.parseLong((String) reply.get(2)),
					Long.parseLong((String) reply.get(3)), (Long) reply.get(4) == 1);
		}
		return new AcquireResult.Denied(holder(reply, 2), Long.parseLong((String) reply.get(7)));
	}

	/** Reads a holder from five elements of a reply. */
	static LockHolder holder(List<Object> reply, int from) {
		String instance = (String) reply.get(from);
		long token = Long.parseLong((String) reply.get(from + 1));
		long heldForMicros = Math.max(0, (Long) reply.get(from + 2));
		long remainingMillis = Math.max(0, (Long) reply.get(from + 3));
		return new LockHolder(instance, token, Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(heldForMicros)),
				Duration.ofMillis(remainingMillis))
			.withOthers(Math.toIntExact((Long) reply.get(from + 4)));
	}

	/** Returns a grant as the scripts expect it. */
	static String grant(String owner, long token) {
		return (token != ANY_GRANT) ? owner + '\n' + token + '\n' : owner + '\n';
	}

	private static String millis(Duration lease) {
		long millis = lease.toMillis();
		if (millis < 1) {
			throw new IllegalArgumentException("'lease' must be at least 1 ms but was " + lease);
		}
		return Long.toString(millis);
	}

	/** The release of one owner, which is remembered in case a new master lacks it. */
	private final class Release {

		private final int epoch = RedisLockStore.this.releases.epoch();

		private final LockKey key;

		private final String owner;

		private final long token;

		private final Membership membership;

		private final boolean lost;

		/**
		 * A release that is repeated in a new epoch may have succeeded in the old one.
		 */
		private boolean released;

		Release(LockKey key, String owner, long token) {
			this.key = key;
			this.owner = owner;
			this.token = token;
			this.membership = RedisLockStore.this.recovery.of(key);
			this.lost = this.membership.releasing(owner);
		}

		CompletionStage<Boolean> send() {
			return send(RedisLockStore.this.places.of(this.owner), (reply) -> acknowledged(reply.get(0)));
		}

		private CompletionStage<Boolean> send(String place, Function<List<Object>, Boolean> reader) {
			String[] arguments = { grant(this.owner, this.token),
					countsListeners() + '\n' + this.key.value() + '\n' + place };
			List<String> names = keys(this.key);
			return new GatedCall<>(this.membership, /* grants= */ false, (response) -> RedisLockStore.this.batched
				.send(new ScriptCall(LockScript.RELEASE, names, arguments, (reply, failure) -> {
					noteOldMaster(failure);
					response.accept(reply, failure);
				})), reader, (claims, result, now) -> claims.ended(this.owner, this.token)).send();
		}

		/**
		 * Remembers it even if the grant was not held: an earlier release whose response
		 * was lost may have ended it.
		 */
		boolean acknowledged(Object reply) {
			remember();
			this.released |= (Long) reply == 1 && !this.lost;
			return this.released;
		}

		/** A grant whose release has failed must not be reclaimed. */
		<T> CompletionStage<T> watch(CompletionStage<T> response) {
			CompletionStage<?> ignored = response.whenComplete((result, failure) -> {
				if (failure != null) {
					this.membership.ended(this.owner, this.token);
				}
				if (failure != null && this.token != ANY_GRANT) {
					remember();
				}
			});
			return response;
		}

		private void remember() {
			// The owner is no longer queued. Without a position, the server would scan
			// the whole queue.
			RedisLockStore.this.releases.add(this.key, this.token, this.epoch,
					() -> send(this.owner, RedisLockStore::isTrue));
		}

	}

}
