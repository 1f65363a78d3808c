package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Savings {

	private final JdbcClient jdbc;

	Savings(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// tag::withdraw[]
	@Transactional
	@DistributedLock(name = "savings", key = "#account", inTransaction = true)
	public boolean withdraw(long account, long cents) {
		long balance = this.jdbc.sql("select cents from account where id = ?").param(account).query(Long.class).single();
		if (balance < cents) {
			return false;
		}
		this.jdbc.sql("update account set cents = ? where id = ?").params(balance - cents, account).update();
		return true;
	}
	// end::withdraw[]

}
