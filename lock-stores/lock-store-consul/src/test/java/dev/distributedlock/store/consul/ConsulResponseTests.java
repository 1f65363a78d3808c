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
package dev.distributedlock.store.consul;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

import dev.distributedlock.store.record.RecordStore.Stored;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConsulResponse}.
 */
class ConsulResponseTests {

	private static ConsulResponse answer(int status, String body) {
		return new ConsulResponse(status, body, 0);
	}

	@Test
	void keysAreReadWithTheirValuesAndVersions() {
		String value = Base64.getEncoder().encodeToString("lock/1 7".getBytes(StandardCharsets.UTF_8));
		ConsulResponse answer = answer(200, """
				{"Results":[{"KV":{"LockIndex":1,"Key":"a","Flags":0,"Value":null,"Session":"s","CreateIndex":11,
				"ModifyIndex":11}},{"KV":{"LockIndex":1,"Key":"a","Flags":0,"Value":"%s","Session":"s","CreateIndex":11,
				"ModifyIndex":9007199254740991}},{"KV":{"Key":"b","Value":null,"CreateIndex":3,"ModifyIndex":4}}],
				"Errors":null,"Index":0,"LastContact":0,"KnownLeader":true,"ConsistencyLevel":""}
				""".formatted(value));
		assertThat(answer.pairs()).hasSize(2)
			.containsEntry("a", new Stored(9007199254740991L, "lock/1 7"))
			.containsEntry("b", new Stored(4, ""));
	}

	@Test
	void keysOfOthersMayContainAnything() {
		String value = Base64.getEncoder().encodeToString("}{\",".getBytes(StandardCharsets.UTF_8));
		ConsulResponse answer = answer(200, """
				[{"Key":"x\\"},{\\"Key\\":\\"a\\\\","Flags":0,"Value":"%s","CreateIndex":1,"ModifyIndex":2},
				{"Key":"/*'ä\\u003c\\n//","CreateIndex":3,"ModifyIndex":4},{"Key":"b","CreateIndex":5,"ModifyIndex":6}]
				""".formatted(value));
		assertThat(answer.pairs()).hasSize(3)
			.containsEntry("x\"},{\"Key\":\"a\\", new Stored(2, "}{\","))
			.containsEntry("b", new Stored(6, ""));
	}

	@Test
	void longAndDeeplyNestedResponsesFromOtherServersAreHarmless() {
		assertThat(answer(200, "[{\"".repeat(100_000)).pairs()).isEmpty();
		assertThat(answer(409, "<html>\\\"".repeat(100_000)).problem()).isEmpty();
		assertThat(answer(200, "").pairs()).isEmpty();
	}

	@Test
	void reasonForADenialNamesThePrefixButNotTheKey() {
		String denial = "Permission denied: anonymous token lacks permission 'key:write' on \"shop/lock/";
		assertThat(answer(403, denial + "orders,alice\"").reason()).isEqualTo(denial + "...\"");
		assertThat(answer(403, denial + "alice".repeat(100) + '"').reason()).isEqualTo(denial + "...");
	}

	@Test
	void reasonForAFailedTransactionIsRead() {
		String body = "{\"Results\":null,\"Errors\":[{\"OpIndex\":0,\"What\":\"index is stale: \\\"x\\\"\"}],\"Index\":0}";
		assertThat(answer(409, body).problem()).isEqualTo("index is stale: \"x\"");
		assertThat(answer(200, body).problem()).isEmpty();
	}

}
