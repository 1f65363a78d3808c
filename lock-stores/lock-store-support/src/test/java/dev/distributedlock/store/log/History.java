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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.Bye;
import dev.distributedlock.store.log.LogCommand.Exchange;
import dev.distributedlock.store.log.LogCommand.Hello;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Revoke;
import dev.distributedlock.store.log.LogCommand.Shorten;
import org.jspecify.annotations.Nullable;

/**
 * A random log: a few instances that compete for a few locks, leaders whose clocks differ
 * by up to two seconds, duplicate entries, foreign entries, pauses, and downtime.
 */
final class History {

	private static final int SKEW_MILLIS = 2_000;

	private static final long PAUSE_MILLIS = 70_000;

	private static final int DOWNTIME_MILLIS = 20_000;

	private final Random random;

	private final List<UUID> sessions = new ArrayList<>();

	private final List<Long> numbers = new ArrayList<>();

	private final List<Numbered> recent = new ArrayList<>();

	private final long[] skews = new long[3];

	private final List<Long> tokens = new ArrayList<>(List.of(LockStore.ANY_GRANT));

	private long position = -1;

	private long epoch = 1;

	private long real = 1_700_000_000_000L;

	private int leader;

	History(long seed) {
		this.random = new Random(seed);
		for (int i = 0; i < 3; i++) {
			this.sessions.add(new UUID(seed, i));
			this.numbers.add(0L);
			this.skews[i] = this.random.nextInt(2 * SKEW_MILLIS) - SKEW_MILLIS;
		}
	}

	/** Returns the next entry. */
	Entry next() {
		pass();
		if (this.position < 0) {
			return entry(null, LogCodec.header());
		}
		if (!this.recent.isEmpty() && chance(150)) {
			// Somebody else's, or one of another version, which has not begun the log.
			return entry(null, this.random.nextBoolean() ? new byte[] { 'X', 1, 2 }
					: Frame.end(Frame.RECORD.begin(LogCodec.VERSION + any(List.of(-1, 1)))));
		}
		Numbered command = (chance(20) && !this.recent.isEmpty()) ? any(this.recent) : fresh();
		this.recent.add(command);
		if (this.recent.size() > 20) {
			this.recent.remove(0);
		}
		return entry(command, LogCodec.encode(command));
	}

	/** Remembers a grant, which later renewals and releases refer to. */
	void granted(long token) {
		this.tokens.add(token);
		if (this.tokens.size() > 6) {
			this.tokens.remove(1);
		}
	}

	private void pass() {
		this.real += chance(8) ? this.random.nextInt(3_000) : this.random.nextInt(30);
		if (chance(400)) {
			// Duplicates arrive within minutes: a session without entries is forgotten
			// after ten.
			this.real += this.random.nextLong(12 * PAUSE_MILLIS);
			this.recent.clear();
		}
		if (chance(100)) {
			// A jump forward would end leases early, as with every store.
			this.skews[this.leader] -= this.random.nextInt(SKEW_MILLIS);
		}
		if (chance(60)) {
			this.leader = this.random.nextInt(3);
			this.epoch++;
			this.real += chance(2) ? this.random.nextInt(DOWNTIME_MILLIS) : 0;
		}
	}

	private Entry entry(@Nullable Numbered command, byte[] record) {
		this.position += 1 + this.random.nextInt(2);
		return new Entry(this.position, this.epoch, this.real + this.skews[this.leader], this.real, command, record);
	}

	private Numbered fresh() {
		int instance = this.random.nextInt(3);
		if (chance(120)) {
			Numbered bye = number(instance, new Bye());
			// It was in transit when the instance closed.
			this.recent.add(new Numbered(bye.session(), bye.number() + 1, command(instance)));
			this.sessions.set(instance, new UUID(this.random.nextLong(), instance));
			this.numbers.set(instance, 0L);
			return bye;
		}
		return number(instance, command(instance));
	}

	private Numbered number(int instance, LogCommand command) {
		this.numbers.set(instance, this.numbers.get(instance) + 1 + this.random.nextInt(2));
		return new Numbered(this.sessions.get(instance), this.numbers.get(instance), command);
	}

	private LogCommand command(int instance) {
		return switch (this.random.nextInt(23)) {
			case 0, 1 -> new Exchange(owner(instance), token(), attempt(instance));
			case 2, 3 -> new Renewals(List.of(renewal(instance)));
			case 4 -> new Renewals(List.of(renewal(instance), renewal(instance), renewal(instance)));
			case 5, 6, 7, 8 -> new Release(key(), owner(instance), token());
			case 9 -> new Read(key());
			case 10 -> new Attempts(List.of(attempt(instance), attempt(instance), attempt(instance)));
			case 11 ->
				chance(4) ? new Revoke(key(), token() + this.position % 2) : new Hello(2 + this.random.nextInt(2));
			case 12, 13, 14 -> new Shorten(key(), owner(instance), lease());
			default -> new Attempts(List.of(attempt(instance)));
		};
	}

	private AcquireCommand attempt(int instance) {
		int maxHolders = any(List.of(1, 1, 1, 2, LockRequest.SHARED));
		return new AcquireCommand(key(), owner(instance), "instance-" + instance, lease(), this.random.nextBoolean(),
				1 + this.random.nextInt(3), maxHolders);
	}

	private RenewCommand renewal(int instance) {
		return new RenewCommand(key(), owner(instance), token(), lease());
	}

	/** Rounded, so that many leases end at the same moment. */
	private Duration lease() {
		return Duration.ofMillis(chance(6) ? 20_000 : 500L * (1 + this.random.nextInt(4)));
	}

	private LockKey key() {
		return LockKey.of("key-" + this.random.nextInt(4));
	}

	/** Returns an owner that belongs to a single instance. */
	private String owner(int instance) {
		return "owner-" + instance + '-' + this.random.nextInt(3);
	}

	private long token() {
		return chance(2) ? LockStore.ANY_GRANT : any(this.tokens);
	}

	private boolean chance(int one) {
		return this.random.nextInt(one) == 0;
	}

	private <T> T any(List<T> all) {
		return all.get(this.random.nextInt(all.size()));
	}

	/**
	 * An entry with additional information: the real time and the command it contains.
	 */
	record Entry(long position, long epoch, long millis, long real, @Nullable Numbered command, byte[] record) {
	}

}
