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
package dev.distributedlock.programs

import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

/**
 * Runs generated programs that nest all styles of locked calls, while callers are canceled and locks are lost. To repeat a
 * seed, pass `-Dtest.program.first=SEED -Dtest.program.seeds=1`.
 */
internal class GeneratedProgramTests {

	@Test
	fun someProgramsKeepAllPromises() = check(first = 0, seeds = 300)

	@Test
	@Tag("proof")
	fun manyProgramsKeepAllPromises() = check(first = 300, seeds = 12_000)

	private fun check(first: Long, seeds: Long) {
		val time = ManualTime()
		val database = Database()
		val start = java.lang.Long.getLong("test.program.first", first)
		Application.run(time, "1h", database.threadManager, database.reactiveManager) { application ->
			val found = (start until start + java.lang.Long.getLong("test.program.seeds", seeds)).asSequence()
				.flatMap { Schedule(it, application, database, time).run().entries }
				.take(Integer.getInteger("test.program.violations", 3))
				.map { "${it.key}, ${it.value}\n" }
			assertThat(found.joinToString("\n")).isEmpty()
		}
	}
}
