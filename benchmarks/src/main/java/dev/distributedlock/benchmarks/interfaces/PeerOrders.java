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
package dev.distributedlock.benchmarks.interfaces;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.json.JsonMapper;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * The annotated methods of an application that does not use this library.
 */
class PeerOrders {

	private final JsonMapper json = JsonMapper.shared();

	private final Work work;

	private final JdbcTemplate jdbc;

	PeerOrders(Work work, JdbcTemplate jdbc) {
		this.work = work;
		this.jdbc = jdbc;
	}

	@RLockAspect.Locked("#key")
	public Object exclusive(Object key) {
		return this.work.echo(key);
	}

	@Transactional
	@RLockAspect.Locked("#key")
	public int transactional(Object key) {
		return this.work.write(key);
	}

	@RLockAspect.Locked("#key")
	public CompletableFuture<Object> future(Object key) {
		return CompletableFuture.completedFuture(this.work.echo(key));
	}

	@Transactional
	public int inTransaction(Object key) {
		if (key instanceof Long) {
			this.jdbc.queryForList("select pg_advisory_xact_lock(?)", key);
		}
		else {
			this.jdbc.queryForList("select pg_advisory_xact_lock(hashtextextended(?, 0))", key.toString());
		}
		return this.work.write(key);
	}

	@Transactional
	public Order.Receipt pay(String key, Order order) throws NoSuchAlgorithmException {
		String request = HexFormat.of()
			.formatHex(MessageDigest.getInstance("SHA-256").digest(this.json.writeValueAsBytes(order)));
		if (this.jdbc.update("insert into payment values (?, ?, null) on conflict do nothing", key, request) == 0) {
			String stored = this.jdbc.queryForObject("select result from payment where id = ? and request = ?",
					String.class, key, request);
			return this.json.readValue(stored, Order.Receipt.class);
		}
		Order.Receipt receipt = this.work.echo(order.receipt(key));
		this.jdbc.update("update payment set result = ? where id = ?", this.json.writeValueAsString(receipt), key);
		return receipt;
	}

}
