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
package dev.distributedlock.store.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * An H2 database for {@link SimulatedThreads}, in which each start of a thread, login,
 * statement and close can fail or hang. Its driver has no login timeout, and the network
 * timeout applies only to statements.
 */
final class FaultyDatabase extends AbstractDataSource {

	private static final long ROUND_TRIP = Duration.ofMillis(2).toNanos();

	private static final long SLOW = Duration.ofSeconds(12).toNanos();

	private static final long FOREVER = Duration.ofDays(365).toNanos();

	/** The probability of each fault. */
	final Map<Fault, Double> faults = new EnumMap<>(Fault.class);

	/** How often each fault has occurred. */
	final Map<Fault, Integer> occurred = new EnumMap<>(Fault.class);

	/** Counts down to a single lost reply, if it is positive. */
	int repliesUntilLoss;

	/** The connections that nobody has begun to close. */
	int open;

	/** The largest number of statements that were in flight at once. */
	int mostInFlight;

	private int inFlight;

	private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

	private final SimulatedThreads threads;

	private final RandomGenerator random;

	FaultyDatabase(SimulatedThreads threads, RandomGenerator random) {
		this.threads = threads;
		this.random = random;
		threads.startTime = () -> {
			if (occurs(Fault.START_FAILS)) {
				throw new OutOfMemoryError("unable to create native thread (planned by test)");
			}
			return occurs(Fault.START_HANGS) ? random.nextLong(SLOW) : 0;
		};
	}

	/** Lets the logins and closes that hang go on. */
	void unblock() {
		this.unblocked.complete(true);
	}

	private boolean occurs(Fault fault) {
		boolean occurs = this.random.nextDouble() < this.faults.getOrDefault(fault, 0.0);
		this.occurred.merge(fault, occurs ? 1 : 0, Integer::sum);
		return occurs;
	}

	@Override
	public Connection getConnection() throws SQLException {
		this.threads.block(this.unblocked, occurs(Fault.LOGIN_HANGS) ? FOREVER
				: occurs(Fault.LOGIN_IS_SLOW) ? this.random.nextLong(SLOW) : ROUND_TRIP);
		if (occurs(Fault.LOGIN_FAILS)) {
			throw new SQLException("Connection refused (planned by test)", "08001");
		}
		this.open++;
		return proxy(Connection.class, new Link(DriverManager.getConnection(Database.H2.url()))::call);
	}

	@Override
	public Connection getConnection(String username, String password) throws SQLException {
		return getConnection();
	}

	private static <T> T proxy(Class<T> type, Handler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> handler.call(method, arguments)));
	}

	private static @Nullable Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getCause();
		}
	}

	enum Fault {

		START_FAILS, START_HANGS, LOGIN_FAILS, LOGIN_HANGS, LOGIN_IS_SLOW, STATEMENT_FAILS, STATEMENT_HANGS,
		REPLY_IS_LOST, DRIVER_IS_OUT_OF_MEMORY, CLOSE_FAILS, CLOSE_HANGS

	}

	@FunctionalInterface
	private interface Handler {

		@Nullable Object call(Method method, Object[] arguments) throws Throwable;

	}

	/** One connection, and the network behind it. */
	private final class Link {

		private final Connection target;

		private long timeout = FOREVER;

		private boolean broken;

		private boolean closed;

		Link(Connection target) {
			this.target = target;
		}

		private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
			switch (method.getName()) {
				case "setNetworkTimeout" -> this.timeout = Duration.ofMillis((int) arguments[1]).toNanos();
				case "abort", "close" -> close();
				case "isValid" -> {
					send(Duration.ofSeconds((int) arguments[0]).toNanos());
					return !this.broken;
				}
				case "prepareStatement" -> {
					Object statement = invoke(this.target, method, arguments);
					return proxy(PreparedStatement.class, (called, values) -> called.getName().startsWith("execute")
							? execute(statement, called, values) : invoke(statement, called, values));
				}
				default -> {
					return invoke(this.target, method, arguments);
				}
			}
			return null;
		}

		private @Nullable Object execute(Object statement, Method method, Object[] arguments) throws Throwable {
			send(this.timeout);
			Object result = this.broken ? null : invoke(statement, method, arguments);
			if (occurs(Fault.DRIVER_IS_OUT_OF_MEMORY)) {
				throw new OutOfMemoryError("Java heap space (planned by test)");
			}
			this.broken |= occurs(Fault.REPLY_IS_LOST) || --FaultyDatabase.this.repliesUntilLoss == 0;
			if (this.broken) {
				throw new SQLException("An I/O error occurred (planned by test)", "08006");
			}
			return result;
		}

		private void send(long limit) {
			FaultyDatabase database = FaultyDatabase.this;
			boolean hangs = occurs(Fault.STATEMENT_HANGS);
			database.mostInFlight = Math.max(database.mostInFlight, ++database.inFlight);
			database.threads.block(hangs ? limit : 1 + database.random.nextLong(ROUND_TRIP));
			database.inFlight--;
			this.broken |= hangs || occurs(Fault.STATEMENT_FAILS);
		}

		private void close() throws SQLException {
			if (!this.closed) {
				this.closed = true;
				FaultyDatabase.this.open--;
				this.target.close();
			}
			FaultyDatabase.this.threads.block(FaultyDatabase.this.unblocked,
					occurs(Fault.CLOSE_HANGS) ? FOREVER : ROUND_TRIP);
			if (occurs(Fault.CLOSE_FAILS)) {
				throw new IllegalStateException("Cannot close (planned by test)");
			}
		}

	}

}
