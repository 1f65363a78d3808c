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

import dev.distributedlock.LockKey
import dev.distributedlock.LockMonitor
import dev.distributedlock.LockOperations
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.Ticker
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration
import dev.distributedlock.store.AcquireCommand
import dev.distributedlock.store.DelegatingLockStore
import dev.distributedlock.store.LockStore
import dev.distributedlock.store.StoreListener
import dev.distributedlock.store.memory.InMemoryLockStore
import org.aopalliance.intercept.MethodInterceptor
import org.springframework.aop.Advisor
import org.springframework.aop.support.DefaultPointcutAdvisor
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut
import org.springframework.beans.factory.config.BeanDefinition
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.context.ApplicationContext
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Role
import org.springframework.transaction.PlatformTransactionManager
import org.springframework.transaction.ReactiveTransactionManager
import org.springframework.transaction.annotation.EnableTransactionManagement
import java.time.Duration
import java.util.concurrent.CompletionStage
import java.util.concurrent.Executor
import java.util.concurrent.Executors
import java.util.function.Supplier

/** The beans that programs use: Spring's proxies and transaction advice, with the real engine. */
internal class Application(private val context: ApplicationContext) {

	val registry: LockRegistry = context.getBean(LockRegistry::class.java)

	val monitor: LockMonitor = context.getBean(LockMonitor::class.java)

	val operations: LockOperations = context.getBean(LockOperations::class.java)

	val threadManager: PlatformTransactionManager = context.getBean(PlatformTransactionManager::class.java)

	val reactiveManager: ReactiveTransactionManager = context.getBean(ReactiveTransactionManager::class.java)

	val store: Store = context.getBean(Store::class.java)

	fun locked(mode: Mode, propagation: Propagation) = bean(BEANS[mode.ordinal][propagation.ordinal])

	fun unlocked(propagation: Propagation) = bean(BEANS.last()[propagation.ordinal])

	private fun bean(type: Class<*>) = context.getBean(type.name) as Methods

	fun request(key: String, mode: Mode): LockRequest {
		val request = LockRequest.of(LOCK_NAME, key).holdAtLeast(Duration.ofSeconds(mode.holdSeconds))
		return if (mode == Mode.SHARED) request.shared() else request.permits(mode.holders)
	}

	/** An in-memory store that can respond on another thread, as a server does. */
	class Store(time: Ticker) : DelegatingLockStore(InMemoryLockStore(time)) {

		@Volatile
		var remote = false

		override fun acquire(command: AcquireCommand) = respond(super.acquire(command))

		override fun release(key: LockKey, owner: String, token: Long) = respond(super.release(key, owner, token))

		/** A holder detects a revocation at once, and not with its next renewal. */
		override fun addLossListener(listener: StoreListener) = subscribe(object : StoreListener {
			override fun revoked(key: LockKey, owner: String) = listener.revoked(key, owner)
		})

		private fun <T> respond(result: CompletionStage<T>): CompletionStage<T> =
			if (remote) result.thenApplyAsync({ it }, THREADS) else result
	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(proxyTargetClass = true)
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	class Proxies {
		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		fun intercepted(): Advisor = DefaultPointcutAdvisor(
			AnnotationMatchingPointcut.forMethodAnnotation(Intercepted::class.java), MethodInterceptor { it.proceed() })
	}

	companion object {

		val THREADS: Executor = Executors.newCachedThreadPool { Thread(it, "program").apply { isDaemon = true } }

		fun run(
			time: Ticker,
			waitTime: String,
			threadManager: PlatformTransactionManager,
			reactiveManager: ReactiveTransactionManager,
			test: (Application) -> Unit,
		) {
			val runner = ApplicationContextRunner()
				.withPropertyValues(
					"distributed-lock.defaults.wait-time=$waitTime", "distributed-lock.defaults.lease-time=10h",
					"distributed-lock.command-timeout=1h", "distributed-lock.shutdown-timeout=0s",
					"distributed-lock.deadlock-detection=fail"
				)
				.withConfiguration(
					AutoConfigurations.of(
						DistributedLockAutoConfiguration::class.java, DistributedLockAopAutoConfiguration::class.java,
						LockTransactionAutoConfiguration::class.java, AopAutoConfiguration::class.java
					)
				)
				.withUserConfiguration(Proxies::class.java)
				.withBean(Ticker::class.java, Supplier { time })
				.withBean(LockStore::class.java, Supplier { Store(time) })
				.withBean("threadManager", PlatformTransactionManager::class.java, Supplier { threadManager })
				.withBean("reactiveManager", ReactiveTransactionManager::class.java, Supplier { reactiveManager })
			BEANS.flatten().fold(runner) { all, type -> all.withBean(type.name, type) }.run { context ->
				context.startupFailure?.let { throw AssertionError("Context did not start", it) }
				try {
					test(Application(context))
				} finally {
					(time as? ManualTime)?.skipsWaits = true
				}
			}
		}
	}
}
