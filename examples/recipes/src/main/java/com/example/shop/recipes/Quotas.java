package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
public class Quotas {

	private final JdbcClient jdbc;

	private final RateSource rates;

	Quotas(JdbcClient jdbc, RateSource rates) {
		this.jdbc = jdbc;
		this.rates = rates;
	}

	/** A quota needs no lock: the statement checks and updates atomically. */
	public boolean use(String customer) {
		return this.jdbc.sql("update quota set used = used + 1 where customer = ? and used < allowed")
			.param(customer)
			.update() == 1;
	}

	/** A rate limit across all instances: at most three calls per second. */
	@DistributedLock(name = "rate-source", permits = 3, holdAtLeast = "1s", waitTime = "10s")
	public double rate(String currency) {
		return this.rates.ask(currency);
	}

}
