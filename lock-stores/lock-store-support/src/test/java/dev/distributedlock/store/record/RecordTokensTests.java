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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.state.LockRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the tokens of versions of any size.
 */
class RecordTokensTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	private static final long LARGE = 1_798_000_000_000_000_000L;

	private final SimulatedRecords world = new SimulatedRecords(1);

	private Acquired acquire(LockStore store) {
		return (Acquired) this.world
			.await(store.acquire(new AcquireCommand(KEY, "owner", "shop", Duration.ofSeconds(10), false, 17, 1)));
	}

	private Acquired acquireAndRelease(LockStore store) {
		Acquired grant = acquire(store);
		assertThat(this.world.await(store.release(KEY, "owner", grant.token()))).isTrue();
		return grant;
	}

	/** Instances of different versions must agree on them. */
	@ParameterizedTest
	@CsvSource({ "1, 1024", "999999999999999, 1023999999999998976", "2251799813685247, 2305843009213692928",
			"1798000000000000000, 4101591209400008704" })
	void tokenOfAVersionNeverChanges(long version, long token) {
		this.world.revision = version - 1;
		assertThat(acquire(this.world.instance(Duration.ZERO)).token()).isEqualTo(token);
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, (1L << 51) - 10, (1L << 51) - 9, LARGE, 2_300_000_000_000_000_000L })
	void rangesRiseAndTheRecordIsRemoved(long version) {
		this.world.revision = version;
		long last = 0;
		for (int i = 0; i < 20; i++) {
			// A new instance does not know yet that versions are large.
			LockStore store = this.world.instance(Duration.ZERO);
			Acquired grant = acquireAndRelease(store);
			assertThat(grant.token()).isGreaterThan(last);
			last = grant.lastToken();
			this.world.advance(Duration.ofMillis((i % 2 == 0) ? 0 : 200));
		}
		assertThat(this.world.values).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(longs = { 7, LARGE })
	void recordIsKeptIfTheNextVersionWouldRepeatItsLastToken(long version) {
		RecordTokens tokens = new RecordTokens(0);
		Stored stored = new Stored(version, "");
		long next = RecordTokens.resolve(tokens.least(Stored.NONE, free(0)), version + 1);
		assertThat(tokens.allowRemoval(stored, free(next - 1))).isTrue();
		assertThat(tokens.allowRemoval(stored, free(next))).isFalse();
	}

	private static LockRecord free(long lastToken) {
		return new LockRecord(List.of(), List.of(), lastToken);
	}

	@Test
	void versionsWithGapsNeedOneFurtherWriteForTheFirstLockOnly() {
		this.world.revision = LARGE;
		LockStore store = this.world.instance(Duration.ZERO);
		Acquired grant = acquire(store);
		this.world.revision += 1_000_000;
		this.world.await(store.release(KEY, "owner", grant.token()));
		this.world.advance(Duration.ofMillis(100));
		assertThat(this.world.writes).isEqualTo(3);
		acquireAndRelease(store);
		assertThat(this.world.writes).isEqualTo(5);
		assertThat(this.world.values).isEmpty();
	}

	@Test
	void recordOfALargerOffsetIsKeptWithoutEndlessWrites() {
		this.world.revision = LARGE;
		this.world.tokenOffset = 1_000_000;
		Acquired grant = acquire(this.world.instance(Duration.ZERO));
		this.world.tokenOffset = 0;
		LockStore store = this.world.instance(Duration.ZERO);
		this.world.await(store.holder(KEY));
		this.world.await(store.release(KEY, "owner", grant.token()));
		this.world.advance(Duration.ofSeconds(1));
		assertThat(this.world.writes).isEqualTo(2);
		assertThat(acquire(store).token()).isGreaterThan(grant.lastToken());
	}

	@Test
	void tokenOfALargeVersionCanBeTheOffsetOfANewCluster() {
		this.world.revision = LARGE;
		long last = acquire(this.world.instance(Duration.ZERO)).lastToken();
		this.world.values.clear();
		this.world.revision = 0;
		this.world.tokenOffset = last + 1_000_000_000_000_000L;
		assertThat(acquireAndRelease(this.world.instance(Duration.ZERO)).token()).isGreaterThan(last);
		assertThat(this.world.values).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "2310000000000000000, 0", "9223372036854775807, 0", "1798000000000000000, 600000000000000000",
			"100000000000000, 4600000000000000000" })
	void versionWithoutTokensGrantsNothing(long version, long offset) {
		this.world.revision = version - 1;
		this.world.tokenOffset = offset;
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> acquire(this.world.instance(Duration.ZERO)))
			.withMessageContainingAll("version " + version, "offset of " + offset, "another store");
	}

	@Test
	void recordOfAnOffsetWithoutTokensGrantsNothing() {
		this.world.revision = LARGE;
		this.world.tokenOffset = 600_000_000_000_000_000L;
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> acquire(this.world.instance(Duration.ZERO)));
		this.world.tokenOffset = 0;
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> acquire(this.world.instance(Duration.ZERO)))
			.withMessageContaining("Lower the offset");
	}

}
