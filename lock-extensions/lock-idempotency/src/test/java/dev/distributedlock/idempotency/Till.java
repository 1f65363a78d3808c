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
package dev.distributedlock.idempotency;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application that takes payments. Its locks are all in transactions, so it has no
 * store for leases.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Till.Course.class, Till.Payments.class, Till.PaymentController.class })
class Till {

	/** Pays, and ends the process between the write and the commit. */
	public static void main(String[] arguments) throws Exception {
		ConfigurableApplicationContext till = SpringApplication.run(Till.class, arguments);
		Payments payments = till.getBean(Payments.class);
		till.getBean(Course.class).meanwhile = () -> {
			System.out.println("written " + payments.count("crash"));
			Runtime.getRuntime().halt(9);
			return null;
		};
		payments.pay(new Payment("crash", 5));
	}

	record Payment(String order, long cents) {
	}

	record Receipt(String order, int run) {
	}

	interface Shape {

	}

	record Circle(int radius) implements Shape {
	}

	record Drawing(Shape shape) {
	}

	/** Lets tests observe and control calls. */
	static final class Course {

		final AtomicInteger runs = new AtomicInteger();

		/** What happens after the payment is written and before it is committed. */
		volatile Callable<?> meanwhile = () -> null;

	}

	static class Payments {

		private final Course course;

		private final JdbcTemplate jdbc;

		Payments(Course course, JdbcTemplate jdbc) {
			this.course = course;
			this.jdbc = jdbc;
			jdbc.execute("create table if not exists payment (order_id varchar(50) not null, cents bigint not null)");
		}

		public int count(String order) {
			Integer rows = this.jdbc.queryForObject("select count(*) from payment where order_id = ?", Integer.class,
					order);
			return (rows != null) ? rows : 0;
		}

		private Receipt write(Payment payment) throws Exception {
			int run = this.course.runs.incrementAndGet();
			this.jdbc.update("insert into payment values (?, ?)", payment.order(), payment.cents());
			this.course.meanwhile.call();
			return new Receipt(payment.order(), run);
		}

		@Transactional
		@Idempotent(name = "payments", key = "#payment.order", waitTime = "1m")
		public Receipt pay(Payment payment) throws Exception {
			return write(payment);
		}

		@Transactional
		@Idempotent(name = "online-payments", key = "#key", waitTime = "200ms")
		public Receipt payOnline(String key, Payment payment) throws Exception {
			return write(payment);
		}

		@Transactional(isolation = Isolation.REPEATABLE_READ)
		@Idempotent(name = "snapshots", key = "#payment.order", waitTime = "1m")
		public Receipt payBySnapshot(Payment payment) throws Exception {
			return write(payment);
		}

		/** Records the attempt, whatever happens. */
		@Transactional(noRollbackFor = IllegalStateException.class)
		@Idempotent(name = "attempts", key = "#payment.order")
		public Receipt attempt(Payment payment) throws Exception {
			return write(payment);
		}

		@Transactional(isolation = Isolation.REPEATABLE_READ)
		@Idempotent(name = "raises", key = "#payment.order", waitTime = "1m")
		public int raise(Payment payment) {
			return this.jdbc.update("update payment set cents = cents + 1 where order_id = ?", payment.order());
		}

		@Transactional
		@Idempotent(name = "nothing", key = "#id")
		public void nothing(String id) {
			this.course.runs.incrementAndGet();
		}

		@Transactional
		@Idempotent(name = "perhaps", key = "#id")
		public Optional<Receipt> perhaps(String id, boolean there) {
			int run = this.course.runs.incrementAndGet();
			return there ? Optional.of(new Receipt(id, run)) : Optional.empty();
		}

		@Transactional
		@Idempotent(name = "many", key = "#id")
		public Map<String, List<Receipt>> many(String id) {
			return Map.of("all", List.of(new Receipt(id, this.course.runs.incrementAndGet())));
		}

		@Transactional
		@Idempotent(name = "unreadable", key = "#id")
		public Drawing unreadable(String id) throws Exception {
			write(new Payment(id, 1));
			return new Drawing(new Circle(3));
		}

		@Transactional
		@Idempotent(name = "large", key = "#id")
		public String large(String id, int characters) throws Exception {
			write(new Payment(id, 1));
			return "'".repeat(characters);
		}

	}

	@RestController
	static class PaymentController {

		private final Payments payments;

		PaymentController(Payments payments) {
			this.payments = payments;
		}

		@PostMapping("/payments")
		Receipt pay(@RequestHeader("Idempotency-Key") String key, @RequestBody Payment payment) throws Exception {
			return this.payments.payOnline(key, payment);
		}

	}

}
