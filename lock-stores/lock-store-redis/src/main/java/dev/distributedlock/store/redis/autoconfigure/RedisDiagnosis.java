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
package dev.distributedlock.store.redis.autoconfigure;

import java.net.ConnectException;
import java.net.UnknownHostException;

import javax.net.ssl.SSLException;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.redis.autoconfigure.LockRedisClient.Origin;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.StringUtils;

/**
 * Describes why Redis cannot be used. Redisson's messages are not included, because they
 * may contain command arguments.
 */
final class RedisDiagnosis {

	/** The advice if Redisson cannot connect with what was read from a factory. */
	static final String SETTINGS_IN_CODE = "Certificates, host name verification and other client options that are set in code "
			+ "cannot be passed to Redisson: with a LettuceConnectionFactory, set 'distributed-lock.redis.client' to "
			+ "lettuce, and otherwise define a RedissonClient bean." + System.lineSeparator();

	private static final String WAY_OUT = StoreStartupException.wayOut("Redis", "redis");

	private static final String NEXT_STEP = ". Next step: ";

	private static final String SCRIPTS = " If the server rejects a script, compare its features and permissions with "
			+ Guides.URL + "reference/stores/redis.md#managed-services";

	private static final int MAX_FOREIGN_TEXT = 120;

	private RedisDiagnosis() {
	}

	static StoreStartupException unavailable(String target, Origin origin, Throwable failure) {
		Finding finding = finding(failure);
		String description = "Cannot use Redis at " + target + " as the store for distributed locks."
				+ System.lineSeparator() + "Tried to connect, log in, and write and delete a key: " + finding.reason();
		return new StoreStartupException(description, origin.advice() + finding.check() + WAY_OUT, failure);
	}

	/** Returns the advice for settings that do not come from Spring Boot. */
	static String settingsFrom(String source) {
		return "The connection settings come from " + source
				+ ": correct them there, even if the following advice names " + "'spring.data.redis.*'."
				+ System.lineSeparator();
	}

	static String reason(Throwable failure) {
		return finding(failure).reason();
	}

	static StoreStartupException mock() {
		return new StoreStartupException("The application's RedissonClient bean has no configuration: it is a mock.",
				"Set 'distributed-lock.store' to 'in-memory', or annotate the test with @AutoConfigureTestLocks.",
				null);
	}

	static StoreStartupException mismatch(LockRedisClient locks, ApplicationClient peer) {
		ApplicationClient source = locks.origin().peers().get(0);
		String choice = (source == peer) ? ""
				: (source instanceof ApplicationFactory)
						? "Set 'distributed-lock.redis.client' to lettuce to keep the locks with the " + source.name()
								+ ". "
						: "Set 'distributed-lock.redis.client' to redisson to keep the locks with the " + source.name()
								+ ", or to lettuce to move them to a LettuceConnectionFactory. ";
		return new StoreStartupException(
				"Distributed locks would be at " + locks.target() + ", but the application's " + peer.name()
						+ " uses another server or database: a key that was written next to the locks is not visible "
						+ "through it. That bean is configured for " + peer.address() + ".",
				choice + "To specify the server for locks, set 'distributed-lock.redis.url' or define a LockStore bean. "
						+ "All instances must store their locks in the same place.",
				null);
	}

	static StoreStartupException unreadable(ApplicationFactory factory) {
		return new StoreStartupException(
				"The application's " + factory.name() + " has " + factory.address() + ", and 'spring.data.redis.*' "
						+ "names no server: distributed locks would be on localhost.",
				"Set 'distributed-lock.redis.url' or 'spring.data.redis.*', or define a RedissonClient bean for the "
						+ "server with the locks. To use a LettuceConnectionFactory bean that is not primary, set "
						+ "'distributed-lock.redis.client' to lettuce.",
				null);
	}

	static StoreStartupException notForRedisson(ApplicationFactory factory, String obstacle) {
		return new StoreStartupException(
				"Distributed locks would use Redisson, but the application's " + factory.name() + " has " + obstacle
						+ ", which cannot be passed to Redisson.",
				"Set 'distributed-lock.redis.client' to lettuce, which supports neither "
						+ "'distributed-lock.redis.replicas' nor replicas without Sentinel. Or define a RedissonClient "
						+ "bean with equivalent settings.",
				null);
	}

	static StoreStartupException nameMapper(ApplicationClient source, IllegalStateException problem) {
		return new StoreStartupException(
				"Distributed locks cannot use the key names of the application's " + source.name() + ". "
						+ problem.getMessage() + ".",
				"Make the mapper add only a constant prefix, or nothing, if the thread has no tenant. Or set "
						+ "'distributed-lock.redis.url', to which no mapper applies, and separate environments with "
						+ "'distributed-lock.key-prefix'.",
				problem);
	}

	static StoreStartupException noFactory() {
		return new StoreStartupException(
				"The store for distributed locks is Redis through Lettuce, but the application has no "
						+ "LettuceConnectionFactory bean.",
				"Add a dependency on 'org.springframework.boot:spring-boot-starter-data-redis' and set "
						+ "'spring.data.redis.*' (with 'spring.data.redis.client-type' lettuce, if it is set), or define "
						+ "a LettuceConnectionFactory bean, or use Redisson: remove 'distributed-lock.redis.client' and "
						+ "add the dependency 'dev.distributedlock:lock-spring-boot-starter' (on Spring Boot 3.5, "
						+ "'lock-spring-boot3-starter').",
				null);
	}

	/**
	 * Describes the failure to create one of the application's clients. Such a client
	 * connects on creation.
	 */
	static FailureAnalysis clientFailed(Throwable failure) {
		Finding finding = finding(failure);
		return new FailureAnalysis(
				"The application's RedissonClient bean, which distributed locks use, could not be created: "
						+ finding.reason(),
				"Check that Redis is running, and the configuration of that client (with redisson-spring-boot-starter "
						+ "'spring.data.redis.*' or 'spring.redis.redisson.*')." + System.lineSeparator()
						+ "To start without Redis, set 'lazyInitialization: true' in that client's configuration and "
						+ "'distributed-lock.redis.fail-fast' to false: the latter alone affects only a client that "
						+ "is created for locks.",
				failure);
	}

	/** Returns whether a failure has a cause that a slow JVM cannot explain. */
	static boolean isMistake(Throwable failure) {
		return !isTimeout(failure) && mistake(failure) != null;
	}

	private static @Nullable Finding mistake(Throwable failure) {
		if (Causes.mention(failure, "WRONGPASS")) {
			return new Finding("the server rejected the user name or the password (WRONGPASS).",
					"Check 'spring.data.redis.username' and 'spring.data.redis.password', or the user information "
							+ "in 'spring.data.redis.url'.");
		}
		if (Causes.mention(failure, "NOAUTH")) {
			return new Finding("the server requires a password, and none is configured (NOAUTH).",
					"Set 'spring.data.redis.password', and 'spring.data.redis.username' for a user other than "
							+ "'default'.");
		}
		if (Causes.mention(failure, "without any password configured")) {
			return new Finding("the server has no password, but one is configured.",
					"Remove the password, or set 'spring.data.redis.username' to 'default': servers without a password "
							+ "then accept any, and others check it.");
		}
		if (Causes.mention(failure, "DB index")) {
			return new Finding("the server has no database with that number (ERR DB index is out of range).",
					"Check 'spring.data.redis.database', or the number at the end of 'spring.data.redis.url': a server "
							+ "has 16 databases (0 to 15) unless configured otherwise, a cluster only number 0.");
		}
		if (Causes.mention(failure, "MOVED")) {
			return new Finding("the server redirected the command to another node of its cluster (MOVED).",
					"List the nodes of a cluster in 'spring.data.redis.cluster.nodes', not as a host or URL.");
		}
		if (Causes.mention(failure, "Can't decode replay") || Causes.mention(failure, "HTTP/1.")) {
			return new Finding("the response did not come from a Redis server.",
					"Check 'spring.data.redis.host' and 'spring.data.redis.port' (or 'spring.data.redis.url'): "
							+ "something else, such as a web server, is listening there.");
		}
		Throwable handshake = Causes.find(failure, SSLException.class);
		if (handshake != null) {
			return new Finding("the TLS handshake failed: " + root(handshake) + ".",
					"Check that the server uses TLS on this port, that its certificate names this host, and that "
							+ "the SSL bundle in 'spring.data.redis.ssl.bundle' trusts the certificate's issuer. If the "
							+ "certificate cannot name this host, define a RedissonClient bean with "
							+ "'sslVerificationMode: CA_ONLY'.");
		}
		if (Causes.find(failure, UnknownHostException.class) != null) {
			return new Finding("the host name cannot be resolved.",
					"Check 'spring.data.redis.host' or 'spring.data.redis.url', and the DNS.");
		}
		ConnectException connecting = Causes.find(failure, ConnectException.class);
		if (connecting != null && !isTimeout(connecting)) {
			return new Finding("the connection was refused.",
					"Check that Redis is running and listening there, and that 'spring.data.redis.host' and "
							+ "'spring.data.redis.port' (or 'spring.data.redis.url') are correct.");
		}
		if (Causes.mention(failure, "closed prematurely")) {
			return new Finding("the server closed the connection before the login was complete.",
					"Check the user name and the password, whether the server requires TLS, and that it is a Redis "
							+ "server.");
		}
		return null;
	}

	private static Finding finding(Throwable failure) {
		Finding mistake = mistake(failure);
		if (mistake != null) {
			return mistake;
		}
		if (isTimeout(failure)) {
			return new Finding("there was no response in time.",
					"Check that firewalls allow the traffic, that the server is not overloaded, and that "
							+ "'spring.data.redis.ssl.enabled' matches the server: one that requires TLS or a client "
							+ "certificate may simply not respond.");
		}
		if (failure instanceof LockStoreException rejected) {
			return rejection(String.valueOf(rejected.getMessage()));
		}
		if (Causes.mention(failure, "Can't connect to servers")) {
			return new Finding("none of the servers could be used.",
					"Check that they are running, their host names, and 'spring.data.redis.*'. "
							+ "A cluster with a single node must know its address: set "
							+ "'cluster-announce-ip' on the server. If the log has NOPERM, grant the permissions in "
							+ Guides.URL + "reference/stores/redis.md#server");
		}
		return new Finding(root(failure) + ".", "Check 'spring.data.redis.*'.");
	}

	/** The store's own message is complete, and may contain the next step. */
	private static Finding rejection(String message) {
		int step = message.indexOf(NEXT_STEP);
		if (step >= 0) {
			return new Finding(message.substring(0, step) + ".",
					StringUtils.capitalize(message.substring(step + NEXT_STEP.length())) + "."
							+ (message.contains("NOPERM") ? SCRIPTS : ""));
		}
		return new Finding(message + ".", message.contains("READONLY")
				? "Connect to the master: check 'spring.data.redis.host' and 'spring.data.redis.port' (or "
						+ "'spring.data.redis.url'). With Sentinel or a cluster, wait until the failover is complete."
				: "Check the state of the server, and start the application again." + SCRIPTS);
	}

	/** Also matches the exceptions of both clients, either of which may be absent. */
	private static boolean isTimeout(Throwable failure) {
		return Causes.anyMatch(failure, (t) -> t.getClass().getName().endsWith("TimeoutException"));
	}

	private static String root(Throwable failure) {
		Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
		return (root.getMessage() != null) ? oneLine(root.getMessage()) : root.getClass().getSimpleName();
	}

	private static String oneLine(String text) {
		String line = text.strip().lines().findFirst().orElse("");
		return (line.length() > MAX_FOREIGN_TEXT) ? line.substring(0, MAX_FOREIGN_TEXT) + " (shortened)" : line;
	}

	/**
	 * The result of the diagnosis.
	 *
	 * @param reason the reason for the failure
	 * @param check what to check
	 */
	private record Finding(String reason, String check) {
	}

}
