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
package dev.distributedlock.benchmarks.rival;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Rival.Client;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.harness.Settings;
import org.jspecify.annotations.Nullable;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;

/**
 * The rivals of one run, with the names that {@code -Drivals} accepts. Clients are opened
 * when the first rival needs them.
 */
public final class Rivals implements AutoCloseable {

	/** All names, for messages. */
	public static final String NAMES = "ours, ours-async, ours-default, ours-lettuce, RLock, RLock-small, RLock-lease, "
			+ "RFairLock, RSpinLock, SI-spin, SI-pubsub, SI-ours, ShedLock, lock4j, Lettuce, PINGs, PINGs-small, "
			+ "PINGs-Lettuce, ReentrantLock, none";

	private final @Nullable String url;

	private final List<Rival> all;

	/** The clients to close, the last opened first. */
	private final Deque<Runnable> open = new ArrayDeque<>();

	private @Nullable OurApplication application;

	private @Nullable RedissonClient redisson;

	private @Nullable LettuceLocks lettuce;

	private Rivals(@Nullable String url, String defaultNames) {
		this.url = url;
		try {
			this.all = Settings.words("rivals", defaultNames).stream().map(this::rival).toList();
		}
		catch (RuntimeException ex) {
			// Closes what has been opened so far, because the caller gets no reference to
			// it.
			close();
			throw ex;
		}
	}

	/**
	 * Opens the rivals that the user has specified.
	 * @param url the address of Redis
	 * @param defaultNames the rivals, unless the user specifies them
	 */
	public static Rivals open(String url, String defaultNames) {
		return new Rivals(url, defaultNames);
	}

	/**
	 * Returns the rivals without opening any, for tests without a server.
	 * @param defaultNames the rivals, unless the user specifies them
	 */
	public static Rivals unopened(String defaultNames) {
		return new Rivals(null, defaultNames);
	}

	/** Returns the rivals that take part, in the order of their names in the settings. */
	public List<Rival> all() {
		return this.all;
	}

	/** Returns the rival with a name, if it takes part. */
	public @Nullable Rival find(String name) {
		return this.all.stream().filter((rival) -> rival.name().equals(name)).findFirst().orElse(null);
	}

	/** Returns two PINGs on the client of a rival, if they take part. */
	public @Nullable Rival floor(Rival rival) {
		return switch (rival.client()) {
			case LOCK -> find("PINGs-small");
			case REDISSON -> find("PINGs");
			case LETTUCE -> find("PINGs-Lettuce");
			case NONE -> null;
		};
	}

	private Rival rival(String name) {
		return switch (name) {
			case "ours" -> rival(name, Client.LOCK, () -> application().lock());
			case "ours-async" ->
				rival(name, Client.LOCK, () -> applicationWith("distributed-lock.release.asynchronous", "true").lock());
			case "ours-lettuce" ->
				rival(name, Client.LETTUCE, () -> applicationWith("distributed-lock.redis.client", "lettuce").lock());
			case "ours-default" -> rival(name, Client.REDISSON, () -> applicationWithClient().lock());
			case "RLock" -> rival(name, Client.REDISSON, () -> onRedisson().lock());
			case "RLock-small" -> rival(name, Client.LOCK, () -> onLockClient().lock());
			case "RLock-lease" -> rival(name, Client.REDISSON, () -> onRedisson().lockWithLease());
			case "RFairLock" -> rival(name, Client.REDISSON, () -> onRedisson().fairLock());
			case "RSpinLock" -> rival(name, Client.REDISSON, () -> onRedisson().spinLock());
			case "SI-spin" -> rival(name, Client.LETTUCE, () -> lettuce().springIntegration(RedisLockType.SPIN_LOCK));
			case "SI-pubsub" ->
				rival(name, Client.LETTUCE, () -> lettuce().springIntegration(RedisLockType.PUB_SUB_LOCK));
			case "SI-ours" -> rival(name, Client.LOCK, () -> application().springIntegration());
			case "ShedLock" -> rival(name, Client.LETTUCE, () -> lettuce().shedLock());
			case "lock4j" -> rival(name, Client.REDISSON, () -> onRedisson().lock4j());
			case "Lettuce" -> rival(name, Client.LETTUCE, () -> lettuce().pair());
			case "PINGs" -> rival(name, Client.REDISSON, () -> onRedisson().pings());
			case "PINGs-small" -> rival(name, Client.LOCK, () -> onLockClient().pings());
			case "PINGs-Lettuce" -> rival(name, Client.LETTUCE, () -> lettuce().pings());
			case "ReentrantLock" -> rival(name, Client.NONE, Rivals::inThisJvm);
			case "none" -> rival(name, Client.NONE, () -> (key) -> () -> {
			});
			default -> throw new IllegalArgumentException("No rival is named '" + name + "'. Available: " + NAMES);
		};
	}

	private Rival rival(String name, Client client, Supplier<Lock> lock) {
		return new Rival(name, client, (this.url != null) ? lock.get() : (key) -> {
			throw new IllegalStateException("'" + name + "' is not open");
		});
	}

	/** Returns a fair lock that needs no network, for one key. */
	private static Lock inThisJvm() {
		ReentrantLock lock = new ReentrantLock(true);
		return (key) -> {
			lock.lockInterruptibly();
			return lock::unlock;
		};
	}

	private RedissonLocks onRedisson() {
		return new RedissonLocks(redisson());
	}

	private RedissonLocks onLockClient() {
		return new RedissonLocks(application().client());
	}

	private OurApplication application() {
		OurApplication found = this.application;
		if (found == null) {
			found = new OurApplication(url(), null, Map.of());
			this.open.push(found::close);
			this.application = found;
		}
		return found;
	}

	private OurApplication applicationWithClient() {
		OurApplication opened = new OurApplication(url(), redisson(), Map.of());
		this.open.push(opened::close);
		return opened;
	}

	private OurApplication applicationWith(String property, String value) {
		OurApplication opened = new OurApplication(url(), null, Map.of(property, value));
		this.open.push(opened::close);
		return opened;
	}

	private RedissonClient redisson() {
		RedissonClient found = this.redisson;
		if (found == null) {
			Config config = new Config();
			config.useSingleServer().setAddress(url());
			RedissonClient opened = Redisson.create(config);
			this.open.push(() -> opened.shutdown(0, 2, TimeUnit.SECONDS));
			this.redisson = opened;
			found = opened;
		}
		return found;
	}

	private LettuceLocks lettuce() {
		LettuceLocks found = this.lettuce;
		if (found == null) {
			found = new LettuceLocks(url());
			this.open.push(found::close);
			this.lettuce = found;
		}
		return found;
	}

	private String url() {
		return Objects.requireNonNull(this.url, "'url' must not be null");
	}

	@Override
	public void close() {
		this.open.forEach(Runnable::run);
	}

}
