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
package dev.distributedlock.interceptor

import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.annotation.WhenBusy
import dev.distributedlock.annotation.DistributedLock
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import reactor.core.publisher.Mono
import java.util.Optional

/**
 * Which Kotlin declarations fail at startup, and which do not.
 */
@ExtendWith(OutputCaptureExtension::class)
internal class KotlinDeclarationTests {

	@Test
	fun skippingWithANonNullReturnTypeIsRejected() {
		refuses(SkippedText::class.java, "SkippedText.run(String): whenBusy = \"SKIP\"", "String cannot be empty")
		refuses(SkippedPlainText::class.java, "SkippedPlainText.run(): whenBusy = \"SKIP\"", "String cannot be empty")
	}

	@Test
	fun skippingWithAReturnTypeThatMayBeEmptyIsAccepted() = starts(SkippedOthers::class.java)

	@Test
	fun workThatOutlivesTheFunctionIsRejected() {
		refuses(SuspendedMono::class.java, "SuspendedMono.run()", "returns a", "Mono")
		refuses(SuspendedDeferred::class.java, "SuspendedDeferred.run()", "returns a", "Deferred")
		refuses(PlainDeferred::class.java, "PlainDeferred.run()", "returns a kotlinx.coroutines.Deferred")
		refuses(HotFlow::class.java, "HotFlow.run()", "returns a kotlinx.coroutines.flow.StateFlow")
	}

	@Test
	fun unfinishedWorkResolvedFromTheBeanClassIsRejected() {
		refuses(Monos::class.java, "returns a", "Mono")
		refuses(Deferreds::class.java, "returns a", "Deferred")
		refuses(Flows::class.java, "returns a", "Flow")
	}

	@Test
	fun lazilyEvaluatedResultsAreRejected() {
		refuses(LazySequence::class.java, "returns a kotlin.sequences.Sequence")
		refuses(LazyValue::class.java, "returns a kotlin.Lazy")
		refuses(LazyFunction::class.java, "returns a kotlin.jvm.functions.Function0")
		refuses(SuspendedSequence::class.java, "returns a", "Sequence")
		refuses(SuspendedFlow::class.java, "returns a", "Flow")
	}

	@Test
	fun skippedCallOfATypeResolvedFromTheBeanClassReturnsZero() {
		LockedBeans.engine().withBean(Ints::class.java).run { context ->
			assertThat(context.startupFailure).isNull()
			context.getBean(LockRegistry::class.java).acquireAsync(LockRequest.of("generic")).toCompletableFuture().join()
			assertThat(runBlocking { context.getBean(Ints::class.java).tried() }).isZero()
		}
	}

	@Test
	fun continuationIsNotAKeyVariable() {
		refuses(ContinuationKey::class.java, "key = \"#p1\"", "p1")
	}

	@Test
	fun functionThatResumesItselfIsNotASelfInvocation(output: CapturedOutput) {
		starts(CoroutinePayments::class.java)
		assertThat(output).doesNotContain("CoroutinePayments")
	}

	private fun starts(type: Class<*>) {
		LockedBeans.engine().withBean(type).run { context -> assertThat(context.startupFailure).isNull() }
	}

	private fun refuses(type: Class<*>, vararg parts: String) {
		LockedBeans.engine().withBean(type).run { context ->
			assertThat(context.startupFailure)
				.isInstanceOf(InvalidLockDeclarationException::class.java)
				.message()
				.contains(*parts)
		}
	}

	open class SkippedText {

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open suspend fun run(id: String): String = id

	}

	open class SkippedPlainText {

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open fun run(): String = ""

	}

	open class SkippedOthers {

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open suspend fun count(): Int = 1

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open suspend fun unit() = delay(1)

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open suspend fun nullable(): String? = ""

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open suspend fun optional(): Optional<String> = Optional.of("")

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP)
		open fun plain(): String? = ""

	}

	open class SuspendedMono {

		@DistributedLock
		open suspend fun run(): Mono<String> = Mono.empty()

	}

	open class SuspendedDeferred {

		@DistributedLock
		open suspend fun run(): List<Deferred<String>> = listOf()

	}

	abstract class Base<R> {

		@DistributedLock(name = "generic")
		open suspend fun run(): R = work()

		abstract suspend fun work(): R

	}

	open class Monos : Base<Mono<String>>() {

		override suspend fun work(): Mono<String> = Mono.empty()

	}

	open class Deferreds : Base<Deferred<String>>() {

		override suspend fun work(): Deferred<String> = CompletableDeferred("")

	}

	open class Flows : Base<Flow<String>>() {

		override suspend fun work(): Flow<String> = MutableStateFlow("")

	}

	abstract class SkippedBase<R> {

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "generic")
		open suspend fun tried(): R = work()

		abstract suspend fun work(): R

	}

	open class Ints : SkippedBase<Int>() {

		override suspend fun work(): Int = 1

	}

	open class LazySequence {

		@DistributedLock
		open fun run(): Sequence<String> = sequenceOf("")

	}

	open class LazyValue {

		@DistributedLock
		open fun run(): Lazy<String> = lazy { "" }

	}

	open class SuspendedFlow {

		@DistributedLock
		open suspend fun run(): Flow<String> = MutableStateFlow("")

	}

	open class LazyFunction {

		@DistributedLock
		open fun run(): () -> String = { "" }

	}

	open class SuspendedSequence {

		@DistributedLock
		open suspend fun run(): Sequence<String> = sequenceOf("")

	}

	open class PlainDeferred {

		@DistributedLock
		open fun run(): Deferred<String> = CompletableDeferred("")

	}

	open class HotFlow {

		@DistributedLock
		open fun run(): StateFlow<String> = MutableStateFlow("")

	}

	open class ContinuationKey {

		@DistributedLock(name = "orders", key = "#p1")
		open suspend fun run(id: String): String = id

	}

}
