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

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.log.Decisions.Response;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the entries, the snapshots and the decisions to {@link LogCodec#VERSION}. During a
 * deployment, replicas of two releases apply the same log.
 */
class StableDecisionsTests {

	/** Never change a line. Add one for each new version. */
	private static final Map<Integer, Digests> PINNED = Map.of(2, new Digests("b6f94d5d451c4452", "22b137545ebd24fb"));

	private static final String REMEDY = """
			Instances of two releases would then grant one lock twice, without an error. If the change is not \
			intended, revert it: LockRecord and the other classes of its package also decide for the logs. If it \
			is, raise LogCodec.VERSION, add the new digests to PINNED, and keep the decisions of this version \
			for its entries, as Version1Tests checks for version 1""";

	private static final int HISTORIES = 40;

	private static final int ENTRIES = 500;

	@Test
	void entriesAndDecisionsAreThoseOfTheVersion() throws NoSuchAlgorithmException {
		Digests actual = digests();
		assertThat(PINNED).as("Add the digests of version %d to PINNED: %s", LogCodec.VERSION, actual)
			.containsKey(LogCodec.VERSION);
		Digests pinned = PINNED.get(LogCodec.VERSION);
		assertThat(actual.entries())
			.as("PinnedHistory or the format of entries has changed within version %d. %s", LogCodec.VERSION, REMEDY)
			.isEqualTo(pinned.entries());
		assertThat(actual.decisions())
			.as("A decision or the format of snapshots has changed within version %d. %s", LogCodec.VERSION, REMEDY)
			.isEqualTo(pinned.decisions());
	}

	/** An instance skips a command that it does not know. */
	@Test
	void historiesContainEveryCommand() {
		assertThat(entries(0).stream()
			.map(History.Entry::command)
			.filter(Objects::nonNull)
			.<Class<?>>map((numbered) -> numbered.command().getClass()))
			.as("A new command needs a new LogCodec.VERSION, and a place in PinnedHistory")
			.contains(LogCommand.class.getPermittedSubclasses());
	}

	private static Digests digests() throws NoSuchAlgorithmException {
		MessageDigest entries = MessageDigest.getInstance("SHA-256");
		MessageDigest decisions = MessageDigest.getInstance("SHA-256");
		LongStream.range(0, HISTORIES).forEach((seed) -> {
			LockStateMachine machine = new LockStateMachine();
			for (History.Entry entry : entries(seed)) {
				entries.update(entry.record());
				entries.update(new BytesOut().put(entry.position()).put(entry.epoch()).put(entry.millis()).toBytes());
				decisions.update(bytes(machine.apply(entry.position(), entry.epoch(), entry.millis(), entry.record())));
				byte[] snapshot = machine.snapshot();
				decisions.update(snapshot);
				machine = (entry.position() % 10 == 0) ? LockStateMachine.restored(snapshot) : machine;
			}
		});
		return new Digests(hex(entries), hex(decisions));
	}

	private static List<History.Entry> entries(long seed) {
		return Stream.generate(new PinnedHistory(seed)::next).limit(ENTRIES).toList();
	}

	/**
	 * Does not use {@code toString()}, which may change without a change of decisions.
	 */
	static byte[] bytes(Decisions decisions) {
		BytesOut out = new BytesOut().put(decisions.isSnapshotDue());
		decisions.responses().forEach((response) -> put(out, response));
		decisions.granted()
			.forEach((grant) -> put(
					out.put(grant.session()).put(grant.key().value()).put(grant.owner()).put(grant.lease().toNanos()),
					grant.acquired()));
		decisions.lost()
			.forEach((loss) -> out.put(loss.session())
				.put(loss.key().value())
				.put(loss.owner())
				.put(loss.token())
				.put(loss.revoked()));
		return out.toBytes();
	}

	private static void put(BytesOut out, Response response) {
		put(out.put(response.done()), response.holder());
		if (response.result() instanceof Acquired acquired) {
			put(out, acquired);
		}
		else if (response.result() instanceof Denied denied) {
			put(out.put(denied.lastToken()), denied.holder());
		}
	}

	private static void put(BytesOut out, Acquired acquired) {
		out.put(acquired.token()).put(acquired.lastToken()).put(acquired.contested());
	}

	private static void put(BytesOut out, @Nullable LockHolder holder) {
		out.put((holder != null) ? holder.token() : 0);
	}

	private static String hex(MessageDigest digest) {
		return HexFormat.of().formatHex(digest.digest(), 0, 8);
	}

	private record Digests(String entries, String decisions) {
	}

}
