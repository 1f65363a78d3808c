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
package dev.distributedlock.transaction;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.function.Consumer;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for entities that a request has read before acquiring its lock, with Hibernate
 * and the interceptor that Spring Boot registers unless {@code spring.jpa.open-in-view}
 * is {@code false}.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("merge")
class OpenPersistenceContextTests {

	@Test
	void entityThatWasReadBeforeItsLockLosesNoUpdate(CapturedOutput output) {
		with((context) -> {
			CyclicBarrier bothRead = new CyclicBarrier(2);
			Runnable sale = () -> request(context, (shop) -> {
				assertThat(shop.read("a").remaining).isEqualTo(100);
				await(bothRead);
				shop.sell("a");
			});
			CompletableFuture<Void> other = CompletableFuture.runAsync(sale);
			sale.run();
			other.join();
			assertThat(context.getBean(Shop.class).read("a").remaining).isEqualTo(98);
			assertThat(output).doesNotContain("entities were read");
		});
	}

	@Test
	void entityThatTheKeyDoesNotIdentifyIsReported(CapturedOutput output) {
		with((context) -> {
			request(context, (shop) -> {
				shop.read("a");
				context.getBean(LockOperations.class).execute(LockRequest.of("stock", "all"), (lease) -> "done");
			});
			assertThat(output)
				.contains("LockOperations of lock 'stock' takes lock [stock] after these entities were read")
				.contains("spring.jpa.open-in-view=false")
				.contains("docs/reference/transactions.md#what-the-rules-do-not-reach");
		});
	}

	@Test
	void contextThatHoldsNothingYetIsHarmless(CapturedOutput output) {
		with((context) -> {
			request(context, (shop) -> {
				shop.sell("a");
				assertThat(shop.read("a").remaining).isEqualTo(99);
			});
			context.getBean(Shop.class).read("a");
			context.getBean(Shop.class).sell("a");
			assertThat(output).doesNotContain("entities were read");
		});
	}

	/** As an argument of a controller, which Spring has read before. */
	@Test
	void entitiesThatAreArgumentsAreReported(CapturedOutput output) {
		with((context) -> {
			Shop shop = context.getBean(Shop.class);
			shop.save(new Stock(null, 100));
			assertThat(output).doesNotContain("entities were read");
			shop.save(shop.read("a"));
			shop.saveAll(List.of(shop.read("a")));
			assertThat(output).containsOnlyOnce(
					"Shop.save(OpenPersistenceContextTests.Stock) takes lock [stock] after these entities were read: "
							+ Stock.class.getName())
				.containsOnlyOnce("Shop.saveAll(List) takes lock [stock] after these entities were read");
		});
	}

	/** This is what Spring binds to a thread that has used a StatelessSession. */
	@Test
	void callWithoutAPersistenceContextIsLocked() {
		with((context) -> {
			TransactionSynchronizationManager.bindResource(this, new EntityManagerHolder(null));
			try {
				context.getBean(Shop.class).sell("a");
			}
			finally {
				TransactionSynchronizationManager.unbindResource(this);
			}
			assertThat(context.getBean(Shop.class).read("a").remaining).isEqualTo(99);
		});
	}

	@Test
	void entitiesThatWereReadUnderTheLockAreNotReported(CapturedOutput output) {
		with((context) -> {
			request(context, (shop) -> context.getBean(Till.class).readAndSell("a"));
			assertThat(context.getBean(Shop.class).read("a").remaining).isEqualTo(99);
			assertThat(output).doesNotContain("entities were read");
		});
	}

	@Test
	void whatAnActiveTransactionHasReadIsReportedOnce(CapturedOutput output) {
		with((context) -> {
			request(context, (shop) -> context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				shop.read("a");
				shop.sell("a");
			}));
			assertThat(output).contains("inside transaction (unnamed)").doesNotContain("entities were read");
		});
	}

	/** Its own transaction has another persistence context. */
	@Test
	void listenerOfACommitReadsUnderItsLock(CapturedOutput output) {
		with((context) -> {
			request(context, (shop) -> context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				Stock sold = shop.read("a");
				((ApplicationEventPublisher) context).publishEvent(new Sold("a", sold));
			}));
			assertThat(context.getBean(Shop.class).read("a").remaining).isEqualTo(99);
			assertThat(output).doesNotContain("entities were read");
		});
	}

	private static void with(Consumer<BeanFactory> test) {
		Database.context(Stock.class)
			.withBean(Shop.class)
			.withBean(Till.class)
			.withBean(Listener.class)
			.run((context) -> {
				context.getBean(Shop.class).add("a");
				test.accept(context);
			});
	}

	private static void request(BeanFactory context, Consumer<Shop> request) {
		OpenEntityManagerInViewInterceptor openInView = new OpenEntityManagerInViewInterceptor();
		openInView.setEntityManagerFactory(context.getBean(EntityManagerFactory.class));
		ServletWebRequest web = new ServletWebRequest(new MockHttpServletRequest());
		openInView.preHandle(web);
		try {
			request.accept(context.getBean(Shop.class));
		}
		finally {
			openInView.afterCompletion(web, null);
		}
	}

	private static void await(CyclicBarrier barrier) {
		try {
			barrier.await();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	static class Shop {

		@PersistenceContext
		private EntityManager entities;

		public Stock read(String sku) {
			return this.entities.find(Stock.class, sku);
		}

		@Transactional
		@DistributedLock(name = "stock", key = "#sku")
		public void sell(String sku) {
			read(sku).remaining--;
		}

		@DistributedLock(name = "stock")
		public void save(Stock stock) {
		}

		@DistributedLock(name = "stock")
		public void saveAll(List<Stock> stocks) {
		}

		@Transactional
		public void add(String sku) {
			this.entities.persist(new Stock(sku, 100));
		}

	}

	static class Till {

		private final Shop shop;

		Till(Shop shop) {
			this.shop = shop;
		}

		@DistributedLock(name = "stock", key = "#sku")
		public void readAndSell(String sku) {
			this.shop.read(sku);
			this.shop.sell(sku);
		}

	}

	static class Listener {

		private final Shop shop;

		Listener(Shop shop) {
			this.shop = shop;
		}

		@TransactionalEventListener
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "stock", key = "#sold.sku")
		public void count(Sold sold) {
			Stock read = this.shop.read(sold.sku);
			assertThat(read).isNotSameAs(sold.stock);
			read.remaining--;
		}

	}

	record Sold(String sku, Stock stock) {

	}

	@Entity(name = "Stock")
	static class Stock {

		@Id
		private String sku;

		private int remaining;

		protected Stock() {
		}

		Stock(@Nullable String sku, int remaining) {
			this.sku = sku;
			this.remaining = remaining;
		}

	}

}
