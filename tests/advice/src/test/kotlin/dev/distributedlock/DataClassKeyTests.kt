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
package dev.distributedlock

import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Data classes give the same keys as records. */
class DataClassKeyTests {

	@Test
	fun `key has the values of the constructor properties`() {
		assertThat(LockKey.stringOf(Payment("eu", Number(7), listOf(Line(1) to "a,b")))).isEqualTo("(eu,7,[(1,'a,b')])")
		assertThat(LockKey.of(Line(7))).isEqualTo(LockKey.of(7))
	}

	@Test
	fun `own string form is kept`() {
		assertThat(LockKey.stringOf(Mail("Pat"))).isEqualTo("pat")
	}

	@JvmInline
	value class Number(val value: Long)

	data class Line(val id: Int) {
		val cache = Any()
	}

	private data class Payment(private val shop: String, val number: Number, internal val lines: List<Pair<Line, String>>)

	data class Mail(val address: String) {
		override fun toString() = address.lowercase()
	}

}
