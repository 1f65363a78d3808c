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
package dev.distributedlock.carts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.idempotency.ResultNotReplayableException;
import jakarta.persistence.Basic;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.hibernate.stat.Statistics;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An application whose requests report what Hibernate has done for them.
 */
@EnableAutoConfiguration
@Import({ Shop.Calls.class, Shop.Requests.class })
class Shop {

	private static final List<String> statements = new CopyOnWriteArrayList<>();

	@Bean
	HibernatePropertiesCustomizer recorder() {
		StatementInspector recorder = (sql) -> {
			statements.add(sql);
			return sql;
		};
		return (properties) -> properties.put(AvailableSettings.STATEMENT_INSPECTOR, recorder);
	}

	@Bean
	SecurityFilterChain open(HttpSecurity http) {
		return http.build();
	}

	@RestController
	static class Requests {

		private final Map<String, Integer> runs = new ConcurrentHashMap<>();

		private final EntityManager entities;

		private final JdbcTemplate jdbc;

		private final TransactionTemplate transactions;

		private final Calls calls;

		Requests(EntityManager entities, JdbcTemplate jdbc, TransactionTemplate transactions, Calls calls) {
			this.entities = entities;
			this.jdbc = jdbc;
			this.transactions = transactions;
			this.calls = calls;
		}

		/** Changes the cart, returns a part of it, and then deletes one of its items. */
		@GetMapping("/result")
		Report result(Part part, boolean inTransaction, String key) {
			return observe(inTransaction, key, () -> this.calls.call(key, "", () -> {
				Cart cart = work(key);
				cart.setState("ordered");
				return part.of(cart);
			}));
		}

		@GetMapping("/argument")
		Report argument(Part part, boolean inTransaction, String key) {
			return observe(inTransaction, key, () -> this.calls.call(key,
					this.transactions.execute((status) -> part.of(cart())), () -> work(key).getState()));
		}

		private Cart work(String key) {
			this.runs.merge(key, 1, Integer::sum);
			return cart();
		}

		private Cart cart() {
			return this.entities.find(Cart.class, 1L);
		}

		private Report observe(boolean inTransaction, String key, Supplier<Reply<?>> call) {
			this.jdbc.execute("""
					delete from item; delete from cart_tags; delete from cart_codes; delete from cart_notes;
					delete from cart; delete from wallet;
					insert into wallet (id, cents) values (1, 100);
					insert into cart (id, version, state, remark, total, wallet_id) values (1, 0, 'open', 'none', 5, 1);
					insert into cart_tags (cart_id, tags) values (1, 'gift');
					insert into cart_codes (cart_id, codes) values (1, 'sale');
					insert into cart_notes (cart_id, notes_key, notes) values (1, 'door', 'left');
					insert into item (id, cart_id) values (1, 1), (2, 1)""");
			Statistics statistics = this.entities.getEntityManagerFactory()
				.unwrap(SessionFactory.class)
				.getStatistics();
			statistics.clear();
			statements.clear();
			Supplier<String> request = () -> {
				String status = call.get().status();
				this.transactions.executeWithoutResult((transaction) -> {
					this.entities.remove(this.entities.find(Item.class, 1L));
					this.entities.find(Wallet.class, 1L).debit();
				});
				return status;
			};
			String outcome;
			try {
				outcome = inTransaction ? this.transactions.execute((status) -> request.get()) : request.get();
			}
			catch (ResultNotReplayableException ex) {
				outcome = "refused";
			}
			return new Report(outcome, this.runs.get(key), List.copyOf(statements),
					List.of(statistics.getPrepareStatementCount(), statistics.getFlushCount(),
							statistics.getEntityLoadCount(), statistics.getCollectionLoadCount()),
					this.jdbc.queryForList("select id from item order by id", Long.class));
		}

	}

	@Import(Methods.class)
	static class Calls {

		private final Methods methods;

		Calls(Methods methods) {
			this.methods = methods;
		}

		Reply<?> call(String key, Object argument, Supplier<Object> work) {
			return key.startsWith("plain") ? this.methods.plain(work) : this.methods.idempotent(key, argument, work);
		}

	}

	@Transactional
	static class Methods {

		Reply<?> plain(Supplier<Object> work) {
			return new Reply<>("ok", work.get());
		}

		@Idempotent(name = "carts", key = "#key", ignore = "work")
		Reply<?> idempotent(String key, Object argument, Supplier<Object> work) {
			return new Reply<>("ok", work.get());
		}

	}

	record Reply<T>(String status, T data) {
	}

	/**
	 * The effects of a request.
	 *
	 * @param outcome the status of the reply, or "refused"
	 * @param runs how often the method has run for the key
	 * @param statements what Hibernate has sent, in order
	 * @param counts Hibernate's counts of statements, flushes, entities and collections
	 * @param items the remaining items
	 */
	record Report(String outcome, int runs, List<String> statements, List<Long> counts, List<Long> items) {
	}

	@Entity(name = "cart")
	public static class Cart {

		@Id
		private long id;

		@Version
		private long version;

		private String state;

		/** Lazy only with bytecode enhancement. */
		@Basic(fetch = FetchType.LAZY)
		private String remark;

		private Price price;

		@ManyToOne(fetch = FetchType.LAZY)
		private Wallet wallet;

		@OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
		private List<Item> items = new ArrayList<>();

		@ElementCollection
		private List<String> tags;

		@ElementCollection
		private Set<String> codes;

		@ElementCollection
		private Map<String, String> notes;

		public String getState() {
			return this.state;
		}

		void setState(String state) {
			this.state = state;
		}

		public String getRemark() {
			return this.remark;
		}

		Price price() {
			return this.price;
		}

		public Wallet getWallet() {
			return this.wallet;
		}

		public List<Item> getItems() {
			return this.items;
		}

		List<String> tags() {
			return this.tags;
		}

		Set<String> codes() {
			return this.codes;
		}

		Map<String, String> notes() {
			return this.notes;
		}

		Object summary() {
			return new Object() {

				public int getSize() {
					return getItems().size();
				}

			};
		}

	}

	@Embeddable
	public static class Price {

		private long total;

		public long getTotal() {
			return this.total;
		}

	}

	@Entity(name = "item")
	public static class Item {

		@Id
		public long id;

		@JsonIgnore
		@ManyToOne(fetch = FetchType.LAZY)
		private Cart cart;

	}

	@Entity(name = "wallet")
	public static class Wallet {

		@Id
		private long id;

		private long cents;

		public long getCents() {
			return this.cents;
		}

		public void debit() {
			this.cents--;
		}

	}

}
