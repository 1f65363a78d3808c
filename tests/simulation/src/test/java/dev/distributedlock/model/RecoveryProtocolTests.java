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
package dev.distributedlock.model;

import java.nio.file.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the recovery of Redis locks satisfies its properties in all states of the
 * model. {@link RecoveryProtocolBugsTests} shows that the properties can fail.
 */
// The counts are in docs/internals/model/README.md. A lower count means that the model no
// longer
// covers the same behavior.
@Tag("merge")
class RecoveryProtocolTests {

	@TempDir
	private Path directory;

	@Test
	void locksSurviveAFailover() throws Exception {
		check("RecoveryFailover", 14_000);
	}

	@Test
	@Tag("proof")
	void locksSurviveAnExpiredGateAndLateCommands() throws Exception {
		check("RecoveryLate", 65_000);
	}

	@ParameterizedTest
	@Tag("proof")
	@CsvSource({ "RecoveryFailback, 1034000", "RecoveryChain, 455000", "RecoveryCrash, 178000",
			"RecoveryReaders, 713000", "RecoveryFrozen, 156000", "RecoveryThaw, 2000", "RecoveryPause, 240000",
			"RecoveryJoin, 329000", "RecoveryLeave, 616000", "RecoverySnapshot, 214000", "RecoveryBatches, 168000",
			"RecoveryBatchesChain, 148000", "RecoveryLarge, 500000", "RecoveryLargeLeave, 3000",
			"RecoveryLargeChain, 9000" })
	void locksSurviveInLargerWorlds(String configuration, long leastStates) throws Exception {
		check(configuration, leastStates);
	}

	private void check(String configuration, long leastStates) throws Exception {
		Verdict verdict = new ModelChecker("Recovery", this.directory).check(ModelChecker.configuration(configuration));
		assertThat(verdict.violated()).as(verdict::output).isEqualTo(Verdict.NOTHING);
		assertThat(verdict.states()).isGreaterThanOrEqualTo(leastStates);
	}

}
