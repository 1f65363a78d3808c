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

import dev.distributedlock.LockContext
import dev.distributedlock.reactive.ReactiveLockContext
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList

/** Runs the steps of one caller as the three kinds of code. A step belongs to the call `at`, if there is one. */
internal class Interpreter(
	private val caller: Int,
	private val application: Application,
	private val database: Database,
	private val checker: Checker,
	private val gates: Gates,
	private val mutex: Mutex,
) {

	/** The futures that the caller has not awaited. */
	val background = CopyOnWriteArrayList<CompletableFuture<Unit>>()

	private fun label(at: Call?) = "$caller ${at?.label}"

	private fun bean(call: Call) = application.locked(call.mode, call.propagation)

	private fun keys(call: Call) = call.keys.map(checker::name)

	private fun requests(call: Call) = keys(call).sorted().map { application.request(it, call.mode) }

	private inline fun outcome(call: Call, run: () -> Unit) {
		checker.request(call)
		runCatching(run).onFailure { checker.failed(call.label, it) }.getOrThrow()
		checker.returned(call)
	}

	private inline fun body(call: Call, run: () -> Unit) {
		checker.enter(call, LockContext.leases())
		try {
			run()
		} finally {
			checker.leave(call)
		}
	}

	private inline fun work(at: Call?, run: () -> Unit) {
		checker.beginWork(at)
		try {
			run()
		} finally {
			checker.endWork(at)
		}
	}

	fun blocking(steps: List<Step>, at: Call?) {
		for (step in steps) {
			when (step) {
				is Deposit -> checker.read(at!!, step, gates).let { gates.block(label(at)); database.write(it()) }
				is Callee -> application.unlocked(step.propagation).method(emptyList()) { blocking(step.steps, at) }
				is Parallel -> parallelFutures(step)
				is Call -> callBlocking(step)
				else -> gates.block(label(at))
			}
			checker.observe(caller, at)
		}
	}

	private fun parallelFutures(step: Parallel) {
		val futures = step.calls.map(::future)
		if (step.awaited) CompletableFuture.allOf(*futures.toTypedArray()).join() else background += futures
	}

	private fun callBlocking(call: Call) {
		val run = { body(call) { blocking(call.steps, call) } }
		when (call.style) {
			Style.METHOD -> outcome(call) { bean(call).method(keys(call), run) }
			Style.OPERATIONS -> outcome(call) {
				requests(call).foldRight(run) { request, inner -> { application.operations.run(request) { inner() } } }()
			}
			Style.FUTURE -> future(call).join()
			Style.MONO, Style.FLUX -> publisher(call).block()
			else -> runBlocking { callSuspending(call) }
		}
	}

	/** Returns the future of the proxy, so that a cancellation reaches it. */
	private fun future(call: Call): CompletableFuture<Unit> {
		checker.request(call)
		val result = lockedFuture(call) {
			checker.enter(call, LockContext.leases())
			val own = call.keys.map { key -> LockContext.leases().first { it.key() == checker.lockKey(key) } }
			CompletableFuture.supplyAsync({
				val scopes = own.map(LockContext::attach)
				try {
					blocking(call.steps, call)
				} finally {
					scopes.forEach { it.close() }
					checker.leave(call)
				}
			}, Application.THREADS)
		}
		result.whenComplete { _, failure -> if (failure != null) checker.failed(call.label, failure) else checker.returned(call) }
		return result
	}

	/** The three ways to lock a future must behave alike. */
	private fun lockedFuture(call: Call, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit> = runCatching {
		when (call.number % 3) {
			0 -> bean(call).future(keys(call), body)
			1 -> bean(call).generic(keys(call), body)
			else -> requests(call).foldRight(body) { request, inner -> { application.operations.execute(request) { inner() } } }()
		}
	}.getOrElse { CompletableFuture.failedFuture(it) }

	fun reactive(steps: List<Step>, at: Call?): Mono<Unit> = Flux.concat(steps.map { reactive(it, at) }).then(Mono.just(Unit))

	private fun reactive(step: Step, at: Call?): Mono<Unit> = when (step) {
		is Deposit -> Mono.fromCallable { checker.read(at!!, step, gates) }
			.flatMap { update -> gates.mono(label(at)).flatMap { if (step.sent) database.send(update()) else database.write(update(), step.slow) } }
		is Callee -> application.unlocked(step.propagation).mono(emptyList(), reactive(step.steps, at))
		is Parallel -> Flux.merge(step.calls.map { reactive(it, at).materialize() }).collectList()
			.flatMap { signals -> signals.firstNotNullOfOrNull { it.throwable }?.let { Mono.error(it) } ?: Mono.just(Unit) }
		is Call -> if (step.style.code == Code.REACTIVE) publisher(step) else mono { callSuspending(step) }
		else -> gates.mono(label(at))
	}

	private fun publisher(call: Call): Mono<Unit> {
		val steps = Flux.concat(call.steps.map { reactive(it, call).then(Mono.fromCallable { checker.hasLost(call) }) })
		val body = Flux.deferContextual { context ->
			Flux.using({ checker.enter(call, ReactiveLockContext.leases(context)) }, { steps }, { checker.leave(call) })
		}
		val result = when (call.style) {
			Style.MONO -> bean(call).mono(keys(call), body.then(Mono.just(Unit)))
			else -> bean(call).flux(keys(call), body).doOnNext { checker.element(call, it) }.then(Mono.just(Unit))
		}
		return Mono.fromRunnable<Unit> { checker.request(call) }
			.then(result)
			.doOnSuccess { checker.returned(call) }
			.doOnError { checker.failed(call.label, it) }
	}

	suspend fun suspending(steps: List<Step>, at: Call?) {
		for (step in steps) {
			when (step) {
				is Pause -> if (step.blocks) withContext(Dispatchers.IO) { gates.block(label(at)) } else gates.await(label(at))
				is Deposit -> reactive(step, at).awaitSingleOrNull()
				is SharedMutex -> mutex.withLock { if (step.pauses) withContext(Dispatchers.IO) { gates.await(label(at)) } }
				is Callee -> application.unlocked(step.propagation).suspending(emptyList()) { work(at) { suspending(step.steps, at) } }
				is Dispatch -> withContext(DISPATCHERS.getValue(step.dispatcher)) { suspending(step.steps, at) }
				is Timeout -> timeout(step, at)
				is Parallel -> coroutineScope { step.calls.map { async { runCatching { callSuspending(it) } } } }
					.forEach { it.await().getOrThrow() }
				is Call -> callSuspending(step)
			}
			checker.observe(caller, at)
		}
	}

	private suspend fun timeout(step: Timeout, at: Call?) = coroutineScope {
		val job = launch { suspending(listOf(step.step), at) }
		val gate = gates.add("timeout ${label(at)}")
		gate.thenRun { job.cancel() }
		job.invokeOnCompletion { gate.cancel(false) }
	}

	private suspend fun callSuspending(call: Call) {
		when (call.style) {
			Style.METHOD, Style.OPERATIONS -> withContext(Dispatchers.IO) { callBlocking(call) }
			// A canceled withContext discards its result, and a future that nobody awaits is background work.
			Style.FUTURE -> withContext(Dispatchers.IO) { future(call).await() }
			Style.MONO, Style.FLUX -> publisher(call).awaitSingleOrNull()
			Style.SUSPENDING -> outcome(call) { bean(call).suspending(keys(call)) { body(call) { suspending(call.steps, call) } } }
			Style.WITH_LOCK -> outcome(call) { application.registry.withAll(requests(call)) { body(call) { suspending(call.steps, call) } } }
			Style.FLOW -> outcome(call) {
				val elements = flow { body(call) { call.steps.forEach { suspending(listOf(it), call); emit(checker.hasLost(call)) } } }
				bean(call).flow(keys(call), elements).collect { checker.element(call, it) }
			}
		}
	}

	private companion object {
		val DISPATCHERS = mapOf(
			Dispatcher.DEFAULT to Dispatchers.Default, Dispatcher.UNCONFINED to Dispatchers.Unconfined, Dispatcher.IO to Dispatchers.IO
		)
	}
}
