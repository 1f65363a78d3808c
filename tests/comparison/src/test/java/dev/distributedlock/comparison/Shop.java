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
package dev.distributedlock.comparison;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import lombok.Getter;
import lombok.Setter;

import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Window;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableAsync;

/** The data of the web application: one customer with 200 purchases. */
@EnableAsync
@EnableJpaRepositories(considerNestedRepositories = true)
class Shop {

	@Bean
	ApplicationRunner rows(JdbcTemplate jdbc) {
		return (arguments) -> jdbc.batchUpdate("insert into customer (id, name) values (1, 'Pat')",
				"insert into purchase (id, version, paid, customer_id) select x, 0, 0, 1 from system_range(1, 200)");
	}

	@Entity(name = "Customer")
	@Getter
	@Setter
	public static class Customer {

		@Id
		private Long id;

		private String name;

		@JsonIgnore
		@OneToMany(mappedBy = "customer")
		private List<Purchase> purchases = new ArrayList<>();

	}

	@Entity(name = "Purchase")
	@Getter
	@Setter
	public static class Purchase {

		@Id
		private Long id;

		@Version
		private Long version;

		private int paid;

		@ManyToOne(fetch = FetchType.LAZY)
		private Customer customer;

		@ElementCollection
		private Set<String> tags = new HashSet<>();

		void pay() {
			this.paid++;
		}

	}

	@Entity(name = "Payment")
	@Getter
	public static class Payment {

		@Id
		private UUID id = UUID.randomUUID();

	}

	public interface Paid {

		int getPaid();

	}

	public interface Customers extends JpaRepository<Customer, Long> {

		default Customer currentUser() {
			return findById(1L).orElseThrow();
		}

	}

	public interface Purchases extends JpaRepository<Purchase, Long> {

		Slice<Purchase> findByCustomerId(long id, Pageable page);

		Window<Purchase> findFirst5ByOrderById(ScrollPosition position);

		List<Paid> findPaidByIdLessThan(long id);

		default Purchase load(long id) {
			return findById(id).orElseThrow();
		}

	}

}
