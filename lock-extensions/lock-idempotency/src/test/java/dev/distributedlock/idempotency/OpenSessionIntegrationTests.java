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

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.idempotency.IdempotencyIntegrationTests.Database;
import dev.distributedlock.idempotency.Instance.Charges;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for duplicates whose request has loaded entities, which a rollback would detach.
 */
@Tag("merge")
class OpenSessionIntegrationTests {

	@ParameterizedTest
	@CsvSource({ "POSTGRESQL,READ_COMMITTED,true", "MYSQL,REPEATABLE_READ,true", "POSTGRESQL,REPEATABLE_READ,false" })
	void duplicateKeepsItsEntitiesOrIsBusy(Database database, String isolation, boolean succeeds) throws Exception {
		String key = UUID.randomUUID().toString();
		try (Instance first = new Instance(database);
				Instance second = new Instance(database, "spring.main.sources=" + Jpa.class.getName(),
						"spring.datasource.hikari.transaction-isolation=TRANSACTION_" + isolation)) {
			first.jdbc().execute("create table if not exists wallet (id varchar(36) primary key)");
			first.jdbc().update("insert into wallet values (?)", key);
			FutureTask<Boolean> duplicate = new FutureTask<>(() -> request(second, key));
			first.call(Charges::patient, key, () -> {
				new Thread(duplicate).start();
				// Longer than the timeout of one statement.
				Awaitility.await()
					.during(Duration.ofSeconds(2))
					.atMost(Duration.ofMinutes(1))
					.until(() -> second.connectionsInUse() > 0);
				return null;
			});
			if (succeeds) {
				assertThat(duplicate.get(1, TimeUnit.MINUTES)).as("managed").isTrue();
			}
			else {
				assertThat(duplicate).failsWithin(Duration.ofMinutes(1))
					.withThrowableThat()
					.withCauseInstanceOf(LockBusyException.class);
			}
		}
	}

	private static boolean request(Instance instance, String key) throws Exception {
		EntityManagerFactory factory = instance.bean(EntityManagerFactory.class);
		try (EntityManager session = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(session));
			Wallet wallet = session.find(Wallet.class, key);
			instance.call(Charges::patient, key, () -> null);
			return session.contains(wallet);
		}
	}

	@Entity(name = "wallet")
	static class Wallet {

		@Id
		String id;

	}

	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(source);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of(Wallet.class.getName()));
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

}
