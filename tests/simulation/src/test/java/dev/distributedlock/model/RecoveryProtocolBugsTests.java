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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the model of recovery is sensitive: without any one of its conditions or
 * assumptions, TLC finds a violation.
 */
@Tag("proof")
class RecoveryProtocolBugsTests {

	@TempDir
	private Path directory;

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			gate-replicated         | RecoveryFailover
			roster-forgotten        | RecoveryFailover
			done-before-reclaim     | RecoveryFailover
			reclaim-ignores-gate    | RecoveryFailover
			command-ignores-epoch   | RecoveryFailover
			old-response-accepted   | RecoveryFailover
			hand-over-in-recovery   | RecoveryFailover
			first-claim-wins        | RecoveryFailover
			last-claim-wins         | RecoveryFailover
			restore-on-other-server | RecoveryFailover
			""")
	void missingConditionIsFound(String bug, String configuration) throws Exception {
		find(bug, configuration);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			lower-epoch-accepted    | RecoveryFailback
			unclaimed-grant-wins    | RecoveryFailback
			restore-replaced-epoch  | RecoveryFailback
			restore-seen-state      | RecoveryLate
			progress-outlasts-epoch | RecoveryBatchesChain
			renewal-before-reclaim  | RecoveryBatchesChain
			""")
	void missingConditionIsFoundInALargerWorld(String bug, String configuration) throws Exception {
		find(bug, configuration);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			no-A1                   | RecoveryFailover
			no-A2                   | RecoveryFailover
			no-A3                   | RecoveryFailover
			""")
	void missingAssumptionIsFound(String bug, String configuration) throws Exception {
		find(bug, configuration);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			pause-ignored           | RecoveryFrozen   | NoFalseRecovery
			members-always-brought  | RecoveryLeave    | NobodyWaitsForLeavers
			snapshot-accepted       | RecoverySnapshot | HoldersKeepLocks
			opened-epoch-is-higher  | RecoveryJoin     | HoldersKeepLocks
			opened-epochs-ordered   | RecoveryThaw     | NoRecoveryIsSkipped
			counter-ignored         | RecoverySnapshot | HoldersFindOut
			earlier-grant-ignored   | RecoverySnapshot | HoldersFindOut
			unlisted-not-awaited    | RecoveryLarge    | HoldersKeepLocks
			unlisted-not-brought    | RecoveryLargeLeave | NobodyIsOverlooked
			""")
	void missingRuleForAnEventIsFound(String bug, String configuration, String property) throws Exception {
		Verdict verdict = new ModelChecker("Recovery", this.directory).check(Configurations.plant(configuration, bug));
		assertThat(verdict.violated()).isEqualTo(property);
	}

	private void find(String bug, String configuration) throws Exception {
		Verdict verdict = new ModelChecker("Recovery", this.directory).check(Configurations.plant(configuration, bug));
		assertThat(verdict.violated()).isIn("MutualExclusion", "HoldersKeepLocks");
	}

}
