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
 * Tests that the protocol satisfies its properties in all states of the model.
 * {@link LockProtocolBugsTests} shows that the properties can fail.
 */
// The counts are in docs/internals/model/README.md. A lower count means that the model no
// longer
// covers the same behavior.
@Tag("merge")
class LockProtocolTests {

	@TempDir
	private Path directory;

	@Test
	void guardedWritesKeepTheirPromises() throws Exception {
		check("Fence", 28_000);
	}

	@ParameterizedTest
	@Tag("proof")
	@CsvSource({ "Local, 22000", "Line, 61000" })
	void protocolKeepsItsPromises(String configuration, long leastStates) throws Exception {
		check(configuration, leastStates);
	}

	@ParameterizedTest
	@Tag("proof")
	@CsvSource({ "Delays, 111000", "Renewals, 43000", "LineRenewals, 221000", "LocalRenewals, 185000", "Faults, 124000",
			"Small, 386000", "Liveness, 6200", "LivenessLocal, 22000" })
	void protocolKeepsItsPromisesInLargerWorlds(String configuration, long leastStates) throws Exception {
		check(configuration, leastStates);
	}

	private void check(String configuration, long leastStates) throws Exception {
		Verdict verdict = new ModelChecker("LockProtocol", this.directory)
			.check(ModelChecker.configuration(configuration));
		assertThat(verdict.violated()).as(verdict::output).isEqualTo(Verdict.NOTHING);
		assertThat(verdict.states()).isGreaterThanOrEqualTo(leastStates);
	}

}
