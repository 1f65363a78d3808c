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
package dev.distributedlock.benchmarks.interfaces

import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.flow.count
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.redisson.api.RedissonReactiveClient

/** Runs coroutines under an `RLockReactive` for a Java caller. */
class PeerCoroutines(private val client: RedissonReactiveClient, private val work: Runnable) {

	fun call(key: Any, owner: Long): Any = runBlocking {
		locked(key, owner) {
			work.run()
			key
		}
	}

	fun count(key: Any, owner: Long, elements: Int): Int = runBlocking {
		flow {
			locked(key, owner) {
				work.run()
				repeat(elements) { emit(it) }
			}
		}.count()
	}

	private suspend fun <T> locked(key: Any, owner: Long, body: suspend () -> T): T {
		val lock = client.getLock("peer:$key")
		lock.lock(owner).awaitSingleOrNull()
		try {
			return body()
		} finally {
			withContext(NonCancellable) { lock.unlock(owner).awaitSingleOrNull() }
		}
	}
}
