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

import com.mongodb.MongoCommandException;
import com.mongodb.MongoCredential;
import com.mongodb.MongoException;
import com.mongodb.MongoOperationTimeoutException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoSocketReadException;
import com.mongodb.MongoWriteConcernException;
import com.mongodb.ServerAddress;
import com.mongodb.WriteConcernResult;
import com.mongodb.bulk.WriteConcernError;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MongoFailure}.
 */
class MongoFailureTests {

	private static final ServerAddress SERVER = new ServerAddress();

	@ParameterizedTest
	@ValueSource(ints = { 10107, 189, 11602, 91, 50, 64 })
	void electionsAndTimeoutsAreRetryable(int code) {
		assertThat(MongoFailure.of(refusal(code, "later")).isRetryable()).isTrue();
	}

	@Test
	void failuresWithAnUnknownOutcomeAreRetryable() {
		WriteConcernError error = new WriteConcernError(64, "WriteConcernTimeout", "waiting for replication timed out",
				new BsonDocument());
		for (MongoException failure : new MongoException[] { new MongoOperationTimeoutException("late"),
				new MongoSocketReadException("broken", SERVER),
				new MongoWriteConcernException(error, WriteConcernResult.unacknowledged(), SERVER, List.of()) }) {
			assertThat(MongoFailure.of(failure).isRetryable()).as("%s", failure).isTrue();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 13, 18 })
	void missingPermissionsAreNotRetryable(int code) {
		assertThat(MongoFailure.of(refusal(code, "no")).isRetryable()).isFalse();
		MongoCredential credential = MongoCredential.createCredential("shop", "admin", "secret".toCharArray());
		assertThat(MongoFailure.of(new MongoSecurityException(credential, "no", refusal(code, "no"))))
			.satisfies((failure) -> assertThat(failure.isRetryable()).isFalse())
			.hasMessageNotContaining("secret");
	}

	@Test
	void commandWithTheKeyIsNotShown() {
		assertThat(MongoFailure.of(refusal(13,
				"not authorized on shop to execute command { find: \"locks\", filter: { _id: \"iban:42\" } }")))
			.hasMessageEndingWith("Unauthorized: not authorized on shop to execute command");
	}

	private static MongoCommandException refusal(int code, String text) {
		return new MongoCommandException(new Document("ok", 0).append("code", code)
			.append("codeName", (code == 13) ? "Unauthorized" : "Other")
			.append("errmsg", text)
			.toBsonDocument(), SERVER);
	}

}
