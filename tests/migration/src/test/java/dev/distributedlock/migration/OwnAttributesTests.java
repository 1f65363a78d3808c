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
package dev.distributedlock.migration;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.annotation.AliasFor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the guide's advice on the attributes that custom annotations commonly have.
 */
@ExtendWith(OutputCaptureExtension.class)
class OwnAttributesTests {

	private static final String TWO_FORMS = "do NOT exclude each other";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(PropertyPlaceholderAutoConfiguration.class,
				InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
				DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=in-memory", "shop.lock.wait-millis=7");

	@ParameterizedTest
	@CsvSource({ "user:,#id,,user:#{#id}", "user_,#id,,user_#{#id}", "user-,#id,,user-#{#id}", "user,#id,,user_#{#id}",
			"user,#id,,user#{#id}", "user,#id,,user.#{#id}", "user:,#id,user,#id", "user,:#{#id},user,#id",
			"lock:user:,#id,lock,user:#{#id}" })
	void formsThatAnAspectWouldJoinFailAtStartup(String name, String key, String otherName, String otherKey) {
		withForms(name, key, otherName, otherKey).run((context) -> assertThat(context).getFailure()
			.message()
			.containsOnlyOnce(TWO_FORMS)
			.contains("without a separator"));
	}

	@ParameterizedTest
	@CsvSource({ "import,orders-#{#id},import-orders,#id", "order,item_#{#id},order_item,#id" })
	void namesThatMayBeUnrelatedCauseOnlyAWarning(String name, String key, String otherName, String otherKey,
			CapturedOutput output) {
		withForms(name, key, otherName, otherKey).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce(TWO_FORMS);
	}

	@ParameterizedTest
	@CsvSource({ "user,#id,user,#id", "user:,#id,user:,#id", "user,#id,users,#id", "user,#id,user-profile,#id",
			"shop,user:#{#id},shop,user_#{#id}" })
	void sameFormAndDifferentLocksAreNotReported(String name, String key, String otherName, String otherKey,
			CapturedOutput output) {
		withForms(name, key, otherName, otherKey).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain(TWO_FORMS);
	}

	private ApplicationContextRunner withForms(String name, String key, String otherName, String otherKey) {
		return this.runner.withBean(Named.class)
			.withUserConfiguration((otherName != null) ? OtherNamed.class : Unnamed.class)
			.withPropertyValues("one.name=" + name, "one.key=" + key, "two.name=" + otherName, "two.key=" + otherKey);
	}

	@ParameterizedTest
	@ValueSource(classes = { ArrayWithoutAlias.class, MirroredArray.class, ByBean.class })
	void expressionThatTheLockWouldIgnoreFailsAtStartup(Class<?> bean) {
		this.runner.withBean(bean)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("#convert-an-array-of-keys"));
	}

	@Test
	void springRejectsAnArrayAsAnAlias() {
		this.runner.withBean(ArrayWithAlias.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("attribute 'keys'"));
	}

	@Test
	void otherAttributesAreAccepted() {
		this.runner.withBean(WithMessages.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void templateIsOneLockAndAListIsSeveral() {
		this.runner.withBean(Accounts.class).run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			LockMonitor locks = context.getBean(LockMonitor.class);
			accounts.deposit("eu", 1, () -> assertThat(locks.held()).map(LockMonitor.Held::key)
				.containsExactly(LockKey.of("account", "eu/1")));
			accounts.transfer(1, 2, () -> assertThat(locks.held()).map(LockMonitor.Held::key)
				.containsExactlyInAnyOrder(LockKey.of("account", 1), LockKey.of("account", 2)));
		});
	}

	@Test
	void positionMethodNameAndModeHaveAReplacement() {
		this.runner.withBean(Accounts.class).run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			assertThat(accounts.close(7)).isEqualTo(LockKey.of("close/7"));
			accounts.read(7, () -> assertThat(elsewhere(() -> accounts.read(7, OwnAttributesTests::nothing)))
				.succeedsWithin(Deployment.PATIENCE));
		});
	}

	@Test
	void lockInCodeMakesTheMethodBusyForItsDefaultWaitTime() {
		this.runner.withBean(Accounts.class).run((context) -> {
			try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("account", 7))) {
				assertThat(elsewhere(() -> context.getBean(Accounts.class).read(7, OwnAttributesTests::nothing)))
					.failsWithin(Deployment.PATIENCE)
					.withThrowableThat()
					.havingCause()
					.isInstanceOfSatisfying(LockBusyException.class,
							(busy) -> assertThat(busy.waitTime().orElseThrow()).hasMillis(7));
				lease.ensureValid();
			}
		});
	}

	@Test
	void monitorReplacesIsLockedAndForceUnlock() {
		this.runner.withBean(Accounts.class).run((context) -> {
			Administration administration = new Administration(context.getBean(LockMonitor.class));
			Consumer<Boolean> isLocked = (locked) -> assertThat(administration.isLocked(7)).isEqualTo(locked);
			isLocked.accept(false);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> context.getBean(Accounts.class).transfer(7, 8, () -> {
					isLocked.accept(true);
					administration.forceUnlock(7);
					isLocked.accept(false);
				}));
		});
	}

	private static CompletableFuture<Void> elsewhere(Runnable call) {
		return CompletableFuture.runAsync(call, (task) -> new Thread(task).start());
	}

	private static void nothing() {
	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface ShopLock {

		@AliasFor(annotation = DistributedLock.class, attribute = "name")
		String prefix() default "";

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String key() default "";

		@AliasFor(annotation = DistributedLock.class, attribute = "waitTime")
		String waitTime() default "${shop.lock.wait-millis}ms";

		@AliasFor(annotation = DistributedLock.class, attribute = "mode")
		LockMode type() default LockMode.EXCLUSIVE;

		String message() default "Busy. Write to support@example.com, and quote #1";

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Joined {

		String[] keys();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Aliased {

		@AliasFor(annotation = DistributedLock.class, attribute = "key")
		String[] keys();

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface Mirrored {

		@AliasFor("parts")
		String[] keys() default {};

		@AliasFor("keys")
		String[] parts() default {};

	}

	record Administration(LockMonitor monitor) {

		// tag::administration[]
		boolean isLocked(long id) {
			return this.monitor.findHolder(LockKey.of("account", id)).isPresent();
		}

		void forceUnlock(long id) {
			LockKey key = LockKey.of("account", id);
			this.monitor.findHolder(key).ifPresent((holder) -> this.monitor.revokeGrant(key, holder.token()));
		}
		// end::administration[]

	}

	static class Accounts {

		@ShopLock(prefix = "account", key = "#{#region}/#{#id}")
		public void deposit(String region, long id, Runnable work) {
			work.run();
		}

		@ShopLock(prefix = "account", key = "{#from, #to}")
		public void transfer(long from, long to, Runnable work) {
			work.run();
		}

		@ShopLock(key = "#{#root.methodName}/#{#p0}")
		public LockKey close(long id) {
			return LockContext.current().key();
		}

		@ShopLock(prefix = "account", key = "#id", type = LockMode.SHARED)
		public void read(long id, Runnable work) {
			work.run();
		}

	}

	static class Named {

		@ShopLock(prefix = "${one.name}", key = "${one.key}")
		public void rename(long id) {
		}

	}

	static class OtherNamed {

		@ShopLock(prefix = "${two.name}", key = "${two.key}")
		public void delete(long id) {
		}

	}

	static class Unnamed {

		@ShopLock(key = "${two.key}")
		public void delete(long id) {
		}

	}

	static class WithMessages {

		@ShopLock
		public void report() {
		}

		@ShopLock(key = "#id", message = "Order #{#id} is busy")
		public void pay(long id) {
		}

	}

	static class ArrayWithoutAlias {

		@Joined(keys = { "'account'", "#id" })
		public void deposit(long id) {
		}

	}

	static class ArrayWithAlias {

		@Aliased(keys = { "'account'", "#id" })
		public void deposit(long id) {
		}

	}

	static class MirroredArray {

		@Mirrored(keys = "#id")
		public void deposit(long id) {
		}

	}

	static class ByBean {

		@Joined(keys = "@tenants.current()")
		public void deposit() {
		}

	}

}
