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
 * Tests that the model is sensitive: without any one condition of the protocol, TLC finds
 * a violation of the property that the condition protects.
 */
@Tag("proof")
class LockProtocolBugsTests {

	@TempDir
	private Path directory;

	@ParameterizedTest(name = "{0}: {2}")
	@CsvSource(delimiter = '|', textBlock = """
			token-reused        | Local  | TokensIncrease
			successor-cancelled | Local  | NothingHeldForNobody
			barging             | Local  | Fifo
			exchange-forgets    | Line   | OrphanEndsSoon
			release-any-owner   | Delays | ValidIsGranted
			late-denial-ignored | Delays | NobodyQueuesForNobody
			grant-unconfirmed   | Delays | LeaseIsFull
			no-fence            | Fence  | FencedOrder
			""")
	void missingConditionIsFound(String bug, String configuration, String property) throws Exception {
		find(bug, configuration, property);
	}

	@ParameterizedTest(name = "{0}: {2}")
	@CsvSource(delimiter = '|', textBlock = """
			pass-invalid no-recheck | Faults   | TokensIncrease
			no-recheck              | Faults   | TokensIncrease
			pass-renews             | Faults   | MutualExclusion
			range-kept              | Faults   | TokensIncrease
			successor-cancelled     | Local    | OrphanEndsSoon
			late-grant-ignored      | Delays   | OrphanEndsSoon
			grant-from-receipt      | Faults   | MutualExclusion
			old-grant-used          | Faults   | MutualExclusion
			renewal-from-receipt    | Renewals | MutualExclusion
			""")
	void missingConditionIsFoundInALargerWorld(String bugs, String configuration, String property) throws Exception {
		find(bugs, configuration, property);
	}

	@Test
	void leaseWithoutMarginBreaksMutualExclusion() throws Exception {
		String planted = Configurations.replace(ModelChecker.configuration("Renewals"), "Margin = 1", "Margin = 0");
		assertThat(check(Configurations.single(planted, "INVARIANT", "MutualExclusion")).violated())
			.isEqualTo("MutualExclusion");
	}

	@Test
	@Tag("smoke")
	void waiterWithoutPollIsStrandedByLostGrant() throws Exception {
		String planted = Configurations.single(Configurations.plant("Liveness", "no-poll"), "PROPERTY",
				"NobodyIsStranded");
		assertThat(check(planted).violated()).isEqualTo(Verdict.TEMPORAL);
	}

	private void find(String bugs, String configuration, String property) throws Exception {
		String planted = Configurations.single(Configurations.plant(configuration, bugs), "INVARIANT", property);
		assertThat(check(planted).violated()).isEqualTo(property);
	}

	private Verdict check(String configuration) throws Exception {
		return new ModelChecker("LockProtocol", this.directory).check(configuration);
	}

}
