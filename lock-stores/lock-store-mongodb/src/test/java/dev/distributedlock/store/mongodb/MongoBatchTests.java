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
package dev.distributedlock.store.mongodb;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoException;
import com.mongodb.ServerAddress;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.bulk.WriteConcernError;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.BulkWriteOptions;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.RETURNS_SELF;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link MongoBatch}, without a server.
 */
class MongoBatchTests {

	/** The primary has made the write, but an election can still roll it back. */
	@ParameterizedTest
	@NullSource
	@ValueSource(strings = "renewed")
	void writeThatHasNotReachedAMajorityIsNotConfirmed(@Nullable String next) {
		BulkWriteResult onPrimary = BulkWriteResult.acknowledged(0, 1, 0, 1, List.of(), List.of());
		WriteConcernError error = new WriteConcernError(189, "PrimarySteppedDown", "stepped down", new BsonDocument());
		MongoCollection<Document> locks = mock();
		given(locks.bulkWrite(anyList(), any(BulkWriteOptions.class)))
			.willThrow(new MongoBulkWriteException(onPrimary, List.of(), error, new ServerAddress(), Set.of()));
		MongoBatch batch = new MongoBatch(locks, List.of(new Swap(LockKey.of("orders"), new Stored(7, "held"), next)));
		assertThatExceptionOfType(MongoException.class).isThrownBy(batch::execute)
			.matches((ex) -> MongoFailure.of(ex).isRetryable());
	}

	/** The read of a new primary can still show the previous holder. */
	@Test
	void creationThatTheReadDoesNotShowIsNotRejected() {
		List<Document> stale = List.of(new Document("_id", "orders").append("version", 6L).append("value", "previous"));
		MongoCollection<Document> locks = mock();
		FindIterable<Document> found = mock(RETURNS_SELF);
		given(locks.bulkWrite(anyList(), any(BulkWriteOptions.class)))
			.willReturn(BulkWriteResult.acknowledged(0, 1, 0, 1, List.of(), List.of()));
		given(locks.find(any(Bson.class))).willReturn(found);
		willAnswer(AdditionalAnswers.answerVoid((Consumer<Document> action) -> stale.forEach(action))).given(found)
			.forEach(any());
		assertThat(new MongoBatch(locks, List.of(new Swap(LockKey.of("orders"), Stored.NONE, "next"))).execute())
			.isEmpty();
	}

}
