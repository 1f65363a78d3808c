package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

@Service
public class Sales {

	private final JdbcClient jdbc;

	Sales(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Transactional
	@DistributedLock(name = "stock", key = "#product")
	public int sell(long product) {
		int left = this.jdbc.sql("select stock from product where id = ?").param(product).query(Integer.class).single() - 1;
		if (left < 0) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "Sold out");
		}
		this.jdbc.sql("update product set stock = ? where id = ?").params(left, product).update();
		return left;
	}

}
