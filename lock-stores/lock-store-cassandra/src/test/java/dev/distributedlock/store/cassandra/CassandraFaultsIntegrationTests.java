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
package dev.distributedlock.store.cassandra;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.CassandraServer;
import dev.distributedlock.testsupport.ContendedFaults;
import dev.distributedlock.testsupport.ContendedRun;
import dev.distributedlock.testsupport.PausedHolder;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests locks under network and holder faults.
 */
@Tag("proof")
class CassandraFaultsIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	/** The first command of a session takes long on a loaded machine. */
	private static final CassandraLockStoreOptions OPTIONS = CassandraLockStoreOptions.defaults()
		.withCommandTimeout(Duration.ofSeconds(15));

	private final LockKey key = LockKey.of("faults", System.nanoTime());

	private final AtomicBoolean loseNextWrite = new AtomicBoolean();

	private static CqlSession session;

	private CassandraLockStore store;

	private TcpProxy proxy;

	private CqlSession proxied;

	private CassandraLockStore behindProxy;

	@BeforeAll
	static void open() {
		CassandraServer.SHARED.assumePresent();
		session = Sessions.open(List.of(CassandraServer.SHARED.url()));
		try (CassandraLockStore store = new CassandraLockStore(session)) {
			store.createTable();
		}
	}

	@BeforeEach
	void connect() {
		String url = CassandraServer.SHARED.url();
		this.store = new CassandraLockStore(session, OPTIONS);
		this.proxy = new TcpProxy(Integer.parseInt(url.substring(url.indexOf(':') + 1)));
		this.proxied = Sessions.connect(List.of("127.0.0.1:" + this.proxy.port()), Sessions.KEYSPACE);
		this.behindProxy = new CassandraLockStore(silentAtAWrite(this.proxied), OPTIONS);
	}

	/** An attempt reads before it writes, and needs that response. */
	private CqlSession silentAtAWrite(CqlSession real) {
		return (CqlSession) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { CqlSession.class },
				(self, method, arguments) -> {
					if (arguments != null && arguments[0] instanceof BoundStatement statement
							&& statement.getPreparedStatement().getQuery().startsWith("UPDATE")
							&& this.loseNextWrite.getAndSet(false)) {
						this.proxy.silent(true);
					}
					try {
						return method.invoke(real, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	@AfterEach
	void disconnect() {
		this.store.close();
		this.behindProxy.close();
		this.proxied.close();
		this.proxy.close();
	}

	@AfterAll
	static void close() {
		if (session != null) {
			session.close();
		}
	}

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		ContendedFaults.check(this.behindProxy, this.proxy::stall, directory, Contender.class,
				CassandraServer.SHARED.url());
	}

	@Test
	void mutualExclusionHoldsWhileConnectionsBreak() throws Exception {
		ContendedRun seen = ContendedRun.of(this.behindProxy, this.store, () -> {
			for (int i = 0; i < 10; i++) {
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
				this.proxy.cut();
			}
			// On a slow machine, there may be few sections until now.
			LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
			return null;
		});
		System.out.println("cassandra, connections cut: " + seen);
		assertThat(seen.overlaps()).as("overlaps in %s", seen).isZero();
		assertThat(seen.falls()).as("tokens that fell in %s", seen).isZero();
		assertThat(seen.sections()).as("sections in %s", seen).isGreaterThan(20);
		nothingIsLeft();
	}

	@Test
	@Tag("smoke")
	void attemptWhoseResponseWasLostIsRetriedWithTheSameToken() {
		loseTheAnswerTo("owner");
		long token = await(this.store.holder(this.key)).orElseThrow().token();
		Acquired acquired = Awaitility.await("the connection is back")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> (Acquired) attempt(this.behindProxy, "owner"), (result) -> true);
		assertThat(acquired.token()).isEqualTo(token);
		assertThat(await(this.behindProxy.release(this.key, "owner", token))).isTrue();
	}

	@Test
	void releaseOfAnAttemptWhoseAnswerWasLostLeavesNothing() {
		loseTheAnswerTo("owner");
		assertThat(Awaitility.await("the connection is back")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> await(this.behindProxy.release(this.key, "owner")), (result) -> true)).isTrue();
		assertThat(attempt(this.store, "next")).isInstanceOf(Acquired.class);
		assertThat(await(this.store.release(this.key, "next"))).isTrue();
	}

	private void loseTheAnswerTo(String owner) {
		long before = ((Acquired) attempt(this.behindProxy, "before")).token();
		assertThat(await(this.behindProxy.release(this.key, "before", before))).isTrue();
		this.loseNextWrite.set(true);
		CompletionStage<AcquireResult> answer = this.behindProxy.acquire(command(owner));
		Awaitility.await("the attempt has arrived")
			.atMost(PATIENCE)
			.until(() -> await(this.store.holder(this.key)).isPresent());
		this.proxy.cut();
		assertThatThrownBy(() -> await(answer)).isInstanceOf(LockStoreException.class);
		this.proxy.silent(false);
	}

	@Test
	void attemptIsNotRepeatedAfterItsRelease() {
		for (int i = 0; i < 50; i++) {
			long token = ((Acquired) attempt(this.behindProxy, "before-" + i)).token();
			assertThat(await(this.behindProxy.release(this.key, "before-" + i, token))).isTrue();
			CompletionStage<AcquireResult> late = this.store.acquire(command("late-" + i));
			await(this.store.release(this.key, "late-" + i));
			await(late);
			assertThat(await(this.store.holder(this.key))).isEmpty();
		}
	}

	@Test
	void pausedHolderDetectsThatItsLockIsLost() throws Exception {
		try (PausedHolder holder = PausedHolder.start(CassandraHolderProcess.class, CassandraServer.SHARED.url());
				DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build()) {
			System.out.println(
					"cassandra: the next holds after " + holder.pauseUntilReplaced(registry) + " of a lease of 3 s");
		}
	}

	/** Other tests leave locks in the table until their leases end. */
	private void nothingIsLeft() {
		Awaitility.await("nothing is left")
			.atMost(PATIENCE)
			.until(() -> session.execute("SELECT name, value FROM distributed_lock")
				.all()
				.stream()
				.filter((row) -> row.getString("name").startsWith("run:"))
				.allMatch((row) -> row.isNull("value")));
	}

	private AcquireResult attempt(LockStore store, String owner) {
		return await(store.acquire(command(owner)));
	}

	private AcquireCommand command(String owner) {
		return new AcquireCommand(this.key, owner, "instance", Duration.ofSeconds(60), false);
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			throw (RuntimeException) ex.getCause();
		}
		catch (InterruptedException | TimeoutException ex) {
			throw new AssertionError(ex);
		}
	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			ContendedFaults
				.contend(new CassandraLockStore(Sessions.connect(List.of(arguments), Sessions.KEYSPACE), OPTIONS));
		}

	}

}
