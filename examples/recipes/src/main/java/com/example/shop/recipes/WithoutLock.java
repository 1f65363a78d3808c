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

	/** Uniqueness: a unique key rejects the duplicate. */
	public boolean subscribe(String email) {
		try {
			return this.jdbc.sql("insert into registration (email) values (?)").param(email).update() == 1;
		}
		catch (DuplicateKeyException ex) {
			return false;
		}
	}

	/** A state transition: only one of two callers sees the old state. */
	public boolean ship(long order) {
		return this.jdbc.sql("update delivery set shipped = true where order_id = ? and shipped = false")
			.param(order)
			.update() == 1;
	}

}
