package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.redis.RedissonLockBackend;
import dev.distributedlock.store.redlock.RedlockLockBackend.Member;
import dev.distributedlock.store.tck.BackendProbeContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockBackendContract;
import dev.distributedlock.store.tck.SharedGrantsContract;
import dev.distributedlock.store.tck.StoreView;
import dev.distributedlock.testsupport.RedisKeys;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The contract on five Redis servers, two of which are down.
 */
class RedlockLockBackendIntegrationTests extends LockBackendContract
		implements SharedGrantsContract, HolderLookupContract, BackendProbeContract {

	private static final List<Integer> RUNNING = List.of(0, 2, 3);

	private static FiveServers servers;

	private static List<RedissonClient> firstClients;

	private static List<RedissonClient> secondClients;

	private final String prefix = "t-" + UUID.randomUUID();

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final LockBackend first = open(firstClients);

	private final LockBackend second = open(secondClients);

	@BeforeAll
	static void start() {
		servers = new FiveServers();
		firstClients = servers.connect();
		secondClients = servers.connect();
		servers.get(1).kill();
		servers.get(4).kill();
	}

	@AfterAll
	static void stop() {
		if (servers != null) {
			servers.close();
		}
	}

	private LockBackend open(List<RedissonClient> clients) {
		List<RedissonLockBackend> stores = FiveServers.stores(clients, this.prefix);
		LockBackend quorum = new RedlockLockBackend(stores.stream().map(Member::new).toList(), Duration.ofSeconds(30));
		this.opened.add(quorum);
		this.opened.addAll(stores);
		return quorum;
	}

	/** All at the same time, because a store waits for its server, which may be down. */
	@AfterEach
	void close() {
		CompletableFuture.allOf(this.opened.stream().map((one) -> CompletableFuture.runAsync(() -> {
			try {
				one.close();
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}, (task) -> new Thread(task).start())).toArray(CompletableFuture[]::new)).join();
	}

	@Override
	public LockBackend backend() {
		return this.first;
	}

	@Override
	public LockBackend otherInstance() {
		return this.second;
	}

	@Override
	public Duration shortLease() {
		return Duration.ofSeconds(1);
	}

	/**
	 * A lease does not end on all servers at the same moment. In between, the two that
	 * are down would decide the vote, so a command fails and has to be repeated.
	 */
	@Override
	public ConditionFactory eventually(String condition) {
		return super.eventually(condition)
			.ignoreExceptionsMatching((ex) -> ex instanceof LockBackendException failure && failure.isRetryable());
	}

	@Test
	void leaseThatHasEndedOnSomeServersIsUndecidedUntilItHasEndedOnAll() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		endLease(RUNNING.get(0), key);
		assertThatThrownBy(() -> await(backend().shorten(key, owner, LONG)))
			.isInstanceOfSatisfying(LockBackendException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
		Iterator<Integer> running = RUNNING.iterator();
		eventually("the end of the lease").until(() -> {
			endLease(running.next(), key);
			return !await(backend().shorten(key, owner, LONG));
		});
		assertThat(running).isExhausted();
	}

	/** With two servers down, an attempt needs the votes of all others. */
	@Override
	protected boolean grantsAlwaysToOne() {
		return false;
	}

	@Override
	public LockBackend unreachable() {
		FiveServers lost = new FiveServers();
		LockBackend quorum = open(lost.connect());
		this.opened.add(lost);
		lost.kill();
		return quorum;
	}

	/** What no server knows, because it was not acquired, needs no answer. */
	@Test
	@Override
	public void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone() {
		FiveServers lost = new FiveServers();
		LockBackend quorum = open(lost.connect());
		this.opened.add(lost);
		AcquireCommand command = new AcquireCommand(newKey(), newOwner(), "instance-1", LONG, false);
		assertThat(await(quorum.acquire(command))).isInstanceOf(Acquired.class);
		lost.kill();
		long start = System.nanoTime();
		CompletionStage<Boolean> renewal = quorum.renew(command.key(), command.owner(), LockBackend.ANY_GRANT, LONG);
		CompletionStage<Boolean> release = quorum.release(command.key(), command.owner());
		assertThat(PAUSES.timeWithout(start, System.nanoTime())).isLessThan(Duration.ofSeconds(1));
		for (CompletionStage<Boolean> answer : List.of(renewal, release)) {
			assertThatThrownBy(() -> await(answer)).isInstanceOfSatisfying(LockBackendException.class,
					(ex) -> assertThat(ex.isRetryable()).as(ex.getMessage()).isTrue());
		}
	}

	@Override
	public StoreView store() {
		return new StoreView() {

			/**
			 * A lock is held if the three that run have it, and for as long as all do.
			 */
			@Override
			public Optional<Duration> remaining(LockKey key) {
				List<Long> leases = RUNNING.stream().flatMap((server) -> lease(server, key).stream()).toList();
				return (leases.size() < RUNNING.size()) ? Optional.empty()
						: leases.stream().min(Comparator.naturalOrder()).map(Duration::ofMillis);
			}

			@Override
			public Set<String> entries() {
				return RUNNING.stream()
					.flatMap((server) -> names(server).stream())
					.filter((name) -> !name.endsWith("}:token"))
					.collect(Collectors.toSet());
			}

		};
	}

	private Optional<Long> lease(int server, LockKey key) {
		return name(server, key).map((name) -> (Long) Objects.requireNonNull(servers.get(server).send("PTTL", name)));
	}

	private void endLease(int server, LockKey key) {
		name(server, key).ifPresent((name) -> servers.get(server).send("DEL", name));
	}

	private Optional<String> name(int server, LockKey key) {
		return names(server).stream()
			.filter((name) -> name.substring(this.prefix.length())
				.matches(":\\{b..}:lock:" + Pattern.quote(key.value())))
			.findFirst();
	}

	private List<String> names(int server) {
		return new RedisKeys(this.prefix).on(servers.get(server));
	}

}
