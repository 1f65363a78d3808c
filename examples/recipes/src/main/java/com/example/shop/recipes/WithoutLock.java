package com.example.shop.recipes;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
public class WithoutLock {

	private final JdbcClient jdbc;

	WithoutLock(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	/** A counter. */
	public void like(String sku) {
		this.jdbc.sql("update product set likes = likes + 1 where sku = ?").param(sku).update();
	}

	/** One of something: a unique key refuses the second one. */
	public boolean subscribe(String email) {
		try {
			return this.jdbc.sql("insert into registration (email) values (?)").param(email).update() == 1;
		}
		catch (DuplicateKeyException ex) {
			return false;
		}
	}

	/** A change of state: only one of two callers finds the old one. */
	public boolean ship(long order) {
		return this.jdbc.sql("update delivery set shipped = true where order_id = ? and shipped = false")
			.param(order)
			.update() == 1;
	}

}
