package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Transfers {

	private final JdbcClient jdbc;

	private final JdbcFencingGuard guard;

	Transfers(JdbcClient jdbc, JdbcFencingGuard guard) {
		this.jdbc = jdbc;
		this.guard = guard;
	}

	// tag::transfer[]
	@Transactional
	@DistributedLock(name = "accounts", key = "{#from, #to}")
	public void transfer(long from, long to, long cents) {
		this.guard.checkAll(); // fencing
		long balance = this.jdbc.sql("select cents from account where id = ?").param(from).query(Long.class).single();
		if (balance < cents) {
			throw new IllegalStateException("Not enough money on account " + from);
		}
		this.jdbc.sql("update account set cents = cents - ? where id = ?").params(cents, from).update();
		this.jdbc.sql("update account set cents = cents + ? where id = ?").params(cents, to).update();
	}
	// end::transfer[]

}
