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
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Revoke;
import dev.distributedlock.store.log.LogCommand.Shorten;

/**
 * The input of {@link StableDecisionsTests}. Unlike {@link History}, it changes only with
 * {@link LogCodec#VERSION}. Its times are multiples of half a second, so that entries
 * often arrive exactly at a limit.
 */
final class PinnedHistory {

	private static final long START = 1_700_000_000_000L;

	private static final long STEP = 500;

	/** Its algorithm is part of the Java specification. */
	private final Random random;

	private final List<UUID> sessions = new ArrayList<>(List.of(new UUID(1, 1), new UUID(2, 2), new UUID(3, 3)));

	private final List<Long> recentMillis = new ArrayList<>(List.of(START));

	private long position = -1;

	private long epoch;

	private long millis = START;

	PinnedHistory(long seed) {
		this.random = new Random(seed);
	}

	History.Entry next() {
		pass();
		if (this.position == 2 || chance(200)) {
			return new History.Entry(this.position, this.epoch, this.millis, 0, null,
					(this.position == 2) ? header(new UUID(0, 0)) : new byte[] { 'X' });
		}
		int instance = this.random.nextInt(3);
		Numbered command = new Numbered(this.sessions.get(instance), this.position - (chance(20) ? 3 : 0),
				command(instance));
		if ((command.command() instanceof Bye) ? !chance(4) : chance(100)) {
			this.sessions.set(instance, new UUID(this.position, instance));
		}
		return new History.Entry(this.position, this.epoch, this.millis, 0, command, LogCodec.encode(command));
	}

	/**
	 * Does not use {@link LogCodec}, so that it also works on the classes of version 1.
	 */
	static byte[] header(UUID session) {
		return Frame.end(Frame.RECORD.begin(1).put(session).put(Byte.MAX_VALUE).put(0L).put((byte) 8));
	}

	private void pass() {
		this.position += (this.position > 2 && chance(300)) ? 9_950 : 1;
		this.millis += STEP * (chance(150) ? any(20, 120, 1_200) : any(0, 0, 0, 0, 1, 2));
		if (chance(30)) {
			this.epoch += any(0, 1, 1);
			this.millis += STEP * any(-4, 0, 10, 12, 40);
		}
		this.recentMillis.add(0, this.millis);
	}

	private LogCommand command(int instance) {
		return switch (this.random.nextInt(24)) {
			case 0, 1 -> new Exchange(owner(instance), token(), attempt(instance));
			case 2, 3, 4 -> new Renewals(List.of(renewal(instance), renewal(instance)));
			case 5, 6, 7 -> new Release(key(), owner(instance), token());
			case 8, 9, 10 -> new Shorten(key(), owner(instance), lease());
			case 11 -> new Revoke(key(), token() + any(0, 0, 1, 2));
			case 12 -> any(new Read(key()), new ListLocks(null, 10), new Hello(any(1, 2)), new Bye());
			case 13, 14 -> new Attempts(List.of(attempt(instance), attempt(instance)));
			default -> new Attempts(List.of(attempt(instance)));
		};
	}

	private AcquireCommand attempt(int instance) {
		return new AcquireCommand(key(), owner(instance), "instance-" + instance, lease(), this.random.nextBoolean(),
				any(1, 1, 2), any(1, 1, 2, 3, LockRequest.SHARED, LockRequest.SHARED));
	}

	private RenewCommand renewal(int instance) {
		return new RenewCommand(key(), owner(instance), token(), lease());
	}

	private Duration lease() {
		return Duration.ofMillis(STEP * any(1, 2, 6, 8, 20, 40));
	}

	private LockKey key() {
		return LockKey.of("key", this.random.nextInt(3));
	}

	private String owner(int instance) {
		return "owner-" + instance + '-' + this.random.nextInt(2);
	}

	/** Guesses a recent token, so that the entries do not depend on the decisions. */
	private long token() {
		int back = this.random.nextInt(Math.min(20, this.recentMillis.size()));
		return chance(2) ? LockStore.ANY_GRANT : this.recentMillis.get(back) * 1_000;
	}

	private boolean chance(int one) {
		return this.random.nextInt(one) == 0;
	}

	@SafeVarargs
	private <T> T any(T... all) {
		return all[this.random.nextInt(all.length)];
	}

}
