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

import java.nio.BufferUnderflowException;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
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
import org.jspecify.annotations.Nullable;

/**
 * Converts log entries to and from bytes.
 */
final class LogCodec {

	/*-
	 * The version covers entries, snapshots and decisions: replicas that decide differently
	 * grant one lock twice. Any change to the effect of an entry must raise it, which
	 * StableDecisionsTests enforces.
	 *
	 * An instance stops at the first entry or at a snapshot of a log that a later version has
	 * begun. Its own entries have no effect there.
	 *
	 * A later version must open a log of this one, and so keep its formats and decisions.
	 * Each entry states which version its sender can read, and an entry of a later version
	 * takes effect when all sessions can read it (Sessions#allRead). An instance that starts
	 * after that and does not know the version stops.
	 *
	 * Version 1 lacks the rule of the first entry: it would skip the entries of this
	 * version, and grant their locks again. So a log begins with a header, which version 1
	 * takes for a session that reads all versions. It then stops at the next entry. No
	 * entry has an effect before the header, because any entry can be lost.
	 *
	 * A log that version 1 has begun is applied with the decisions of that version, which
	 * differ only in having no MinimumHolds. This version takes it over with a header for
	 * each of its sessions, which declares that the session reads all versions. Version 1
	 * stops at the first entry of this version at which that holds for all sessions, and this
	 * version takes effect at the same entry. Later entries of version 1 have no effect. If
	 * an old instance writes between its header and that entry, neither happens, and the
	 * headers are sent again. An old instance thus stops before it can disagree, and its
	 * leases stay in the log until they end.
	 */

	/** The latest version that this instance reads, and the one that it writes. */
	static final int VERSION = 2;

	/** A longer lease is stored as this one, so that times cannot overflow. */
	static final Duration MAX_LEASE = Duration.ofDays(36_500);

	private static final byte ATTEMPTS = 1;

	private static final byte EXCHANGE = 2;

	private static final byte RENEWALS = 3;

	private static final byte RELEASE = 4;

	private static final byte READ = 5;

	private static final byte REVOKE = 6;

	private static final byte HELLO = 7;

	private static final byte BYE = 8;

	private static final byte LIST_LOCKS = 9;

	private static final byte SHORTEN = 10;

	private static final byte[] HEADER = header();

	private LogCodec() {
	}

	/**
	 * Returns the entry that begins a log, which is the same in all versions. Its number,
	 * 0, keeps version 1 from executing its command.
	 */
	static byte[] header() {
		return header(new UUID(0, 0));
	}

	/** Returns the entry after which a session of version 1 lets this version begin. */
	static byte[] header(UUID session) {
		return Frame.end(Frame.RECORD.begin(1).put(session).put(Byte.MAX_VALUE).put(0L).put(BYE));
	}

	static boolean isHeader(byte[] record) {
		return Arrays.equals(record, HEADER);
	}

	static byte[] encode(Numbered numbered) {
		BytesOut out = Frame.RECORD.begin(VERSION)
			.put(numbered.session())
			.put((byte) numbered.reads())
			.put(numbered.number());
		LogCommand command = numbered.command();
		if (command instanceof Attempts attempts) {
			out.put(ATTEMPTS).put(attempts.attempts().size());
			attempts.attempts().forEach((attempt) -> put(out, attempt));
		}
		else if (command instanceof Exchange exchange) {
			out.put(EXCHANGE).put(exchange.previous()).put(exchange.token());
			put(out, exchange.next());
		}
		else if (command instanceof Renewals renewals) {
			out.put(RENEWALS).put(renewals.renewals().size());
			renewals.renewals()
				.forEach((renewal) -> put(out.put(renewal.key().value()).put(renewal.owner()).put(renewal.token()),
						renewal.lease()));
		}
		else if (command instanceof Release release) {
			out.put(RELEASE).put(release.key().value()).put(release.owner()).put(release.token());
		}
		else if (command instanceof Shorten shorten) {
			put(out.put(SHORTEN).put(shorten.key().value()).put(shorten.owner()), shorten.rest());
		}
		else if (command instanceof Read read) {
			out.put(READ).put(read.key().value());
		}
		else if (command instanceof ListLocks list) {
			out.put(LIST_LOCKS).put((list.within() != null) ? list.within().value() : "").put(list.limit());
		}
		else if (command instanceof Revoke revoke) {
			out.put(REVOKE).put(revoke.key().value()).put(revoke.token());
		}
		else if (command instanceof Hello hello) {
			out.put(HELLO).put(hello.partitions());
		}
		else {
			out.put(BYE);
		}
		return Frame.end(out);
	}

	private static void put(BytesOut out, AcquireCommand attempt) {
		put(out.put(attempt.key().value()).put(attempt.owner()).put(attempt.instance()), attempt.lease())
			.put(attempt.waiting())
			.put(attempt.tokens())
			.put(attempt.maxHolders());
	}

	/**
	 * Writes the lease in milliseconds, rounded up, because the owner relies on the whole
	 * lease.
	 */
	private static BytesOut put(BytesOut out, Duration lease) {
		Duration bounded = (lease.compareTo(MAX_LEASE) < 0) ? lease : MAX_LEASE;
		return out.put(bounded.plusNanos(999_999).toMillis());
	}

	/**
	 * Reads an entry of this version or of version 1, which has the same format.
	 * @return the command, {@code null} if no instance sends such an entry
	 */
	static @Nullable Numbered decode(byte[] record) {
		try {
			BytesIn in = Frame.content(record);
			UUID session = in.uuid();
			int reads = in.integer8();
			long number = in.integer64();
			LogCommand command = command(in);
			return (command != null && in.isAtEnd()) ? new Numbered(session, reads, number, command) : null;
		}
		catch (BufferUnderflowException | IllegalArgumentException | InvalidLockKeyException ex) {
			return null;
		}
	}

	static LockStoreException otherVersion(String what, int version) {
		return LockStoreException.nonRetryable("The log contains a " + what + " of version " + version
				+ ", but this instance only supports version " + VERSION
				+ " and earlier. Upgrade this instance to the version that wrote the log. To return to this version "
				+ "everywhere, stop all instances and delete the log with its snapshots");
	}

	private static @Nullable LogCommand command(BytesIn in) {
		return switch (in.integer8()) {
			case ATTEMPTS -> new Attempts(in.list(LogCodec::attempt));
			case EXCHANGE -> new Exchange(in.text(), in.integer64(), attempt(in));
			case RENEWALS -> new Renewals(
					in.list((from) -> new RenewCommand(key(from), from.text(), from.integer64(), lease(from))));
			case RELEASE -> new Release(key(in), in.text(), in.integer64());
			case SHORTEN -> new Shorten(key(in), in.text(), lease(in));
			case READ -> new Read(key(in));
			case REVOKE -> new Revoke(key(in), in.integer64());
			case HELLO -> new Hello(in.integer32());
			case BYE -> new Bye();
			case LIST_LOCKS -> {
				String within = in.text();
				yield new ListLocks(within.isEmpty() ? null : LockKey.parse(within), in.integer32());
			}
			default -> null;
		};
	}

	private static AcquireCommand attempt(BytesIn in) {
		return new AcquireCommand(key(in), in.text(), in.text(), lease(in), in.bool(), in.integer32(), in.integer32());
	}

	private static LockKey key(BytesIn in) {
		return LockKey.parse(in.text());
	}

	private static Duration lease(BytesIn in) {
		Duration lease = Duration.ofMillis(in.integer64());
		if (lease.isNegative() || lease.compareTo(MAX_LEASE) > 0) {
			throw new IllegalArgumentException("No instance sends such a lease");
		}
		return lease;
	}

}
