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
package dev.distributedlock.payments;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.payments.Bank.Wallet;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/** Races payments that are idempotent, locked and fenced on two instances. */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class WalletsIntegrationTests {

	private static final long WALLET = 7;

	private static final int PAYMENTS = 30;

	private static final int COPIES = 4;

	@Test
	void debitsEqualPayments(CapturedOutput output) throws Exception {
		ExecutorService clients = Executors.newFixedThreadPool(16);
		try (Instance one = start(); Instance two = start()) {
			JdbcTemplate jdbc = one.bean(JdbcTemplate.class);
			jdbc.update("insert into wallet (id, cents) values (?, 1000)", WALLET);
			String prefix = UUID.randomUUID().toString();
			List<Future<String>> balances = clients.invokeAll(
					IntStream.range(0, PAYMENTS * COPIES)
						.<Callable<String>>mapToObj((i) -> () -> ((i % 2 != 0) ? one : two)
							.post("wallet", prefix + i / COPIES, Instance.token())
							.expect(200)
							.body())
						.toList());
			for (int i = 0; i < balances.size(); i++) {
				assertThat(balances.get(i).get()).isEqualTo(balances.get(i - i % COPIES).get());
			}
			assertThat(jdbc.queryForObject("select cents from wallet where id = ?", Long.class, WALLET))
				.isEqualTo(1000 - PAYMENTS);
			assertThat(output).doesNotContain("after these entities were read");
		}
		finally {
			clients.shutdownNow();
		}
	}

	private static Instance start() {
		return new Instance(List.of(Wallets.class, WalletController.class), "distributed-lock.store=jdbc",
				"distributed-lock.fencing.jdbc.initialize-schema=always",
				"spring.datasource.hikari.maximum-pool-size=20");
	}

	@RestController
	static class WalletController {

		private final Wallets wallets;

		private final EntityManager entities;

		WalletController(Wallets wallets, EntityManager entities) {
			this.wallets = wallets;
			this.entities = entities;
		}

		/** Loads the wallet before its lock. */
		@PostMapping("/wallet")
		long pay(@RequestParam String key) {
			return this.wallets.pay(key, this.entities.find(Wallet.class, WALLET).id);
		}

	}

	static class Wallets {

		private final EntityManager entities;

		private final JdbcFencingGuard guard;

		Wallets(EntityManager entities, JdbcFencingGuard guard) {
			this.entities = entities;
			this.guard = guard;
		}

		@Transactional
		@Idempotent(name = "wallet-payments", key = "#key")
		@DistributedLock(name = "wallets", key = "#wallet", waitTime = "1m")
		public long pay(String key, long wallet) {
			this.guard.check();
			return --this.entities.find(Wallet.class, wallet).cents;
		}

	}

}
