package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

@Service
public class FencedSales {

	private final JdbcClient jdbc;

	private final JdbcFencingGuard guard;

	FencedSales(JdbcClient jdbc, JdbcFencingGuard guard) {
		this.jdbc = jdbc;
		this.guard = guard;
	}

	// tag::sell[]
	@Transactional
	@DistributedLock(name = "stock", key = "#product")
	public int sell(long product) {
		this.guard.check(); // from here on, previous lock holders can no longer write
		int left = this.jdbc.sql("select stock from product where id = ?").param(product).query(Integer.class).single() - 1;
		if (left < 0) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "Sold out");
		}
		this.jdbc.sql("update product set stock = ? where id = ?").params(left, product).update();
		return left;
	}
	// end::sell[]

}
