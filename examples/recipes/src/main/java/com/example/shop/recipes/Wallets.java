package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.idempotency.Idempotent;

import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

@Service
public class Wallets {

	private final JdbcClient jdbc;

	private final JdbcFencingGuard guard;

	Wallets(JdbcClient jdbc, JdbcFencingGuard guard) {
		this.jdbc = jdbc;
		this.guard = guard;
	}

	// tag::pay[]
	/** Returns the balance after the payment. */
	@Transactional
	@Idempotent(name = "wallet-payments", key = "#key")
	@DistributedLock(name = "wallets", key = "#wallet")
	public long pay(String key, long wallet, long cents) {
		this.guard.check();
		long left = this.jdbc.sql("select cents from account where id = ?").param(wallet).query(Long.class).single() - cents;
		if (left < 0) {
			throw new ResponseStatusException(HttpStatus.PAYMENT_REQUIRED, "Insufficient funds");
		}
		this.jdbc.sql("update account set cents = ? where id = ?").params(left, wallet).update();
		return left;
	}
	// end::pay[]

}
