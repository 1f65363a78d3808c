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
package dev.distributedlock.interceptor;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.interceptor.call.TransactionLocking;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Each attribute of the annotations takes effect. A row is a method that is named after
 * its attribute.
 */
class AttributeEffectsTests {

	static Stream<Arguments> attributes() {
		return Map.of(DistributedLock.class, Locks.class, ScheduledLock.class, Jobs.class)
			.entrySet()
			.stream()
			.flatMap((table) -> Stream.of(table.getKey().getDeclaredMethods())
				.map((attribute) -> Arguments.of(table.getValue(), attribute.getName())));
	}

	@ParameterizedTest
	@MethodSource("attributes")
	void attributeTakesEffect(Class<?> table, String attribute) throws NoSuchMethodException {
		Method row = table.getMethod(attribute);
		List<LockKey> inTransaction = new ArrayList<>();
		LockedBeans.engine()
			.withBean(table)
			.withBean(Requested.class)
			.withBean(TransactionLocking.class, () -> (keys, wait) -> inTransaction.addAll(keys))
			.run((context) -> {
				Object bean = context.getBean(table);
				Object first = row.invoke(bean);
				Requests expected = row.getAnnotation(Requests.class);
				if (expected != null) {
					assertThat(new DirectFieldAccessor(context.getBean(Requested.class).last)
						.getPropertyValue(expected.path())).hasToString(expected.value());
				}
				else if (attribute.equals("inTransaction")) {
					assertThat(inTransaction).containsExactly(LockKey.of("row"));
				}
				else {
					assertThat(List.of(first, row.invoke(bean))).as("the second call is skipped")
						.containsExactly(true, false);
				}
			});
	}

	@Test
	void placeholdersComeFromTheSameSourcesAsThoseOfValue() {
		PropertySourcesPlaceholderConfigurer file = new PropertySourcesPlaceholderConfigurer();
		file.setLocation(new ByteArrayResource("shop.lock=from-file".getBytes(StandardCharsets.UTF_8)));
		LockedBeans.with(LockedBeans.context().withBean(PropertySourcesPlaceholderConfigurer.class, () -> file),
				Keys.class, Keys.class, (bean, locks) -> {
					bean.placeholder();
					assertThat(locks.last().name()).isEqualTo("from-file");
				});
	}

	@Test
	void failureOfTheApplicationInAKeyIsPassedOn() {
		RuntimeException outage = new DataAccessResourceFailureException("unavailable");
		LockedBeans.with(Keys.class, (bean, locks) -> {
			assertThatException().isThrownBy(() -> bean.method(new Order(outage))).isSameAs(outage);
			assertThatException().isThrownBy(() -> bean.property(new Order(outage))).isSameAs(outage);
			assertThatException().isThrownBy(() -> bean.method(new Order(new SQLException())))
				.isNotInstanceOf(DistributedLockException.class)
				.withRootCauseInstanceOf(SQLException.class);
			assertThatExceptionOfType(InvalidLockKeyException.class)
				.isThrownBy(() -> bean.property(new Order(new NumberFormatException())));
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> bean.property(null));
		});
	}

	/** The expected value of a field of the request that reaches the engine. */
	@Retention(RetentionPolicy.RUNTIME)
	@interface Requests {

		String path();

		String value();

	}

	static class Requested implements LockListener {

		Object last;

		@Override
		public void acquired(LockLease lease, Duration waited) {
			this.last = ReflectionTestUtils.invokeMethod(ReflectionTestUtils.getField(lease, "section"), "request");
		}

	}

	static class Locks {

		@DistributedLock("7")
		@Requests(path = "key", value = "7")
		public void value() {
		}

		@DistributedLock(key = "7")
		@Requests(path = "key", value = "7")
		public void key() {
		}

		@DistributedLock(name = "orders")
		@Requests(path = "key", value = "orders")
		public void name() {
		}

		@DistributedLock(name = "prices", mode = LockMode.SHARED)
		@Requests(path = "maxHolders", value = "2147483647")
		public void mode() {
		}

		@DistributedLock(permits = 7)
		@Requests(path = "maxHolders", value = "7")
		public void permits() {
		}

		@DistributedLock(fair = true)
		@Requests(path = "fair", value = "true")
		public void fair() {
		}

		@DistributedLock(waitTime = "7m")
		@Requests(path = "options.waitTime", value = "PT7M")
		public void waitTime() {
		}

		@DistributedLock(leaseTime = "7m")
		@Requests(path = "options.leaseTime", value = "PT7M")
		public void leaseTime() {
		}

		@DistributedLock(maxHold = "7m")
		@Requests(path = "options.maxHold", value = "PT7M")
		public void maxHold() {
		}

		@DistributedLock(warnAfter = "7m")
		@Requests(path = "options.warnAfter", value = "PT7M")
		public void warnAfter() {
		}

		@DistributedLock(holdAtLeast = "7m")
		@Requests(path = "options.holdAtLeast", value = "PT7M")
		public void holdAtLeast() {
		}

		@DistributedLock(maxWaiting = 0)
		@Requests(path = "options.maxWaiting", value = "0")
		public void maxWaiting() {
		}

		@DistributedLock(name = "row", inTransaction = true)
		public void inTransaction() {
		}

		@DistributedLock(whenBusy = WhenBusy.SKIP, waitTime = "0", holdAtLeast = "7m")
		public boolean whenBusy() {
			return true;
		}

	}

	static class Jobs {

		@Scheduled(cron = "0 0 3 * * *")
		@ScheduledLock(name = "report")
		@Requests(path = "key", value = "report")
		public void name() {
		}

		@Scheduled(cron = "0 0 3 * * *")
		@ScheduledLock(leaseTime = "7m")
		@Requests(path = "options.leaseTime", value = "PT7M")
		public void leaseTime() {
		}

		@Scheduled(cron = "0 0 3 * * *")
		@ScheduledLock(maxHold = "7m")
		@Requests(path = "options.maxHold", value = "PT7M")
		public void maxHold() {
		}

		@Scheduled(cron = "0 0 3 * * *")
		@ScheduledLock(warnAfter = "7m")
		@Requests(path = "options.warnAfter", value = "PT7M")
		public void warnAfter() {
		}

		@ScheduledLock(holdAtLeast = "7m")
		public boolean holdAtLeast() {
			return true;
		}

	}

	public record Order(Exception failure) {

		public long getOwner() throws Exception {
			throw this.failure;
		}

	}

	static class Keys {

		@DistributedLock(name = "${shop.lock:default}")
		public void placeholder() {
		}

		@DistributedLock(name = "owners", key = "#order.getOwner()")
		public void method(Order order) {
		}

		@DistributedLock(name = "owners", key = "#order.owner")
		public void property(Order order) {
		}

	}

}
