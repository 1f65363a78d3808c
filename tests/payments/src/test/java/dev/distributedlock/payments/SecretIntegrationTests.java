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
package dev.distributedlock.payments;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.distributedlock.payments.Instance.Response;
import dev.distributedlock.payments.Payments.Charge;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for instances without a secret, with one, and with another one, and for the steps
 * of the guide that lead from each to the next.
 */
@ExtendWith(OutputCaptureExtension.class)
class SecretIntegrationTests {

	/** A list in a single value would be split and trimmed. */
	private static final String OLD = " one, old-not-in-the-table";

	private static final String NEW = " two, new-not-in-the-table";

	@AutoClose
	private static Instance bank;

	@AutoClose
	private static Instance acceptsFirst;

	@AutoClose
	private static Instance acceptsNew;

	@AutoClose
	private static Instance acceptsOld;

	@AutoClose
	private static Instance secured;

	@AutoClose
	private static Instance changed;

	private final String key = UUID.randomUUID().toString();

	private final Map<String, Response> unexpired = new HashMap<>();

	@BeforeAll
	static void start() {
		bank = new Instance();
		acceptsFirst = new Instance("distributed-lock.idempotency.other-secrets[0]=" + OLD);
		String guide = "spring.config.import=classpath:rotation.yaml";
		secured = new Instance(guide, "LOCK_SECRET=" + OLD);
		acceptsNew = new Instance(guide, "LOCK_SECRET=" + OLD, "LOCK_OTHER_SECRET=" + NEW);
		acceptsOld = new Instance(guide, "LOCK_SECRET=" + NEW, "LOCK_OTHER_SECRET=" + OLD);
		changed = new Instance(guide, "LOCK_SECRET=" + NEW, "LOCK_OTHER_SECRET=");
	}

	@Test
	void secretIsRotatedAndEachStepIsRolledBack(CapturedOutput output) {
		deployAndRollBack(secured, acceptsNew);
		deployAndRollBack(acceptsNew, acceptsOld);
		letRetentionPass();
		deployAndRollBack(acceptsOld, changed);
		assertThat(output).contains("'charge.cvv'", "another user")
			.doesNotContain("other-secrets", "-not-in-the-table");
	}

	@Test
	void firstSecretIsIntroducedAndEachStepIsRolledBack() {
		deployAndRollBack(bank, acceptsFirst);
		deployAndRollBack(acceptsFirst, secured);
	}

	@Test
	void rotationIsUndoneInReverseOrder() {
		deployAndRollBack(acceptsOld, acceptsNew);
		letRetentionPass();
		deployAndRollBack(acceptsNew, secured);
	}

	@Test
	void skippedStepRejectsRetriesAndTheLogNamesTheRemedy(CapturedOutput output) {
		// Without step 1, or after a rollback of two steps.
		assertThatRetryIsRejected(acceptsOld, secured);
		assertThatRetryIsRejected(secured, bank);
		// Without step 2, or with step 3 before the retention has passed.
		assertThatRetryIsRejected(acceptsNew, changed);
		assertThat(output).contains("Add that secret to 'distributed-lock.idempotency.other-secrets'")
			.doesNotContain("-not-in-the-table");
	}

	/**
	 * Both versions store a result, and then get the retries of all unexpired results,
	 * including those of earlier steps.
	 */
	private void deployAndRollBack(Instance before, Instance after) {
		for (Instance instance : List.of(before, after)) {
			String key = UUID.randomUUID().toString();
			this.unexpired.put(key, charge(instance, key, "ann", "123").expect(200));
		}
		for (Instance instance : List.of(after, before)) {
			this.unexpired.forEach((key, first) -> {
				assertThat(charge(instance, key, "ann", "123")).isEqualTo(first);
				charge(instance, key, "ann", "124").expect(422);
				charge(instance, key, "bob", "123").expect(422);
				assertThat(Payments.runs).containsEntry(key, 1);
			});
		}
	}

	/** An expired row with an unknown secret does not reject its key. */
	private void letRetentionPass() {
		bank.bean(JdbcTemplate.class).update("update distributed_lock_result set expires_at = 1");
		this.unexpired.keySet().forEach((key) -> charge(bank, key, "ann", "123").expect(200));
		this.unexpired.clear();
	}

	private static void assertThatRetryIsRejected(Instance first, Instance retry) {
		String key = UUID.randomUUID().toString();
		charge(first, key, "ann", "123").expect(200);
		charge(retry, key, "ann", "123").expect(422);
		assertThat(Payments.runs).containsEntry(key, 1);
	}

	@Test
	void resultFromBeforeTheSecretIsReplayed() {
		Response first = charge(bank, "123").expect(200);
		assertThat(charge(secured, "123")).isEqualTo(first);
		charge(secured, "124").expect(422);
	}

	@Test
	void changedOrRemovedSecretNeverRunsTheMethodAgain(CapturedOutput output) {
		Response first = charge(secured, "123").expect(200);
		charge(changed, "123").expect(422);
		charge(bank, "123").expect(422);
		charge(secured, "124").expect(422);
		assertThat(charge(secured, "123")).isEqualTo(first);
		assertThat(Payments.runs).containsEntry(this.key, 1);
		assertThat(output).contains("distributed-lock.secret", "'charge.cvv'").doesNotContain("-not-in-the-table");
	}

	/** An attacker has the row and the code, and guesses all values correctly. */
	@Test
	void guessCanBeCheckedOnlyWithTheSecret() {
		List<String> guessed = digests(bank);
		assertThat(digests(bank)).isEqualTo(guessed);
		assertThat(digests(secured)).hasSizeGreaterThan(4)
			.doesNotContainAnyElementsOf(guessed)
			.doesNotContainAnyElementsOf(digests(changed));
	}

	private List<String> digests(Instance instance) {
		JdbcTemplate jdbc = bank.bean(JdbcTemplate.class);
		jdbc.update("delete from distributed_lock_result");
		charge(instance, "123").expect(200);
		return jdbc.queryForObject("select request from distributed_lock_result", String.class)
			.lines()
			.filter((line) -> !line.startsWith("@version "))
			.toList();
	}

	private Response charge(Instance instance, String cvv) {
		return charge(instance, this.key, "ann", cvv);
	}

	private static Response charge(Instance instance, String key, String user, String cvv) {
		return instance.post("charge", key, Instance.token("sub=" + user), new Charge(cvv, Map.of()));
	}

}
