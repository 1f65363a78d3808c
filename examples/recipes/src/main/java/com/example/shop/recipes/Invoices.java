package com.example.shop.recipes;

import java.time.Duration;
import java.util.Optional;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
public class Invoices {

	private final JdbcClient jdbc;

	private final LockOperations locks;

	Invoices(JdbcClient jdbc, LockOperations locks) {
		this.jdbc = jdbc;
		this.locks = locks;
	}

	/** Gapless numbering. The lock covers only the number, not the slow part. */
	public String write(long customer) {
		String text = render(customer);
		long number = this.locks.execute(LockRequest.of("invoice-numbers", customer), (lease) -> next(customer));
		return customer + "-" + number + ": " + text;
	}

	/** Empty if another instance is sending them right now. */
	public Optional<Integer> sendAll() {
		return this.locks.tryExecute(LockRequest.of("invoice-mails").waitTime(Duration.ZERO),
				(lease) -> this.jdbc.sql("update invoice set sent = true where not sent").update());
	}

	private long next(long customer) {
		long number = 1 + this.jdbc.sql("select count(*) from invoice where customer = ?")
			.param(customer)
			.query(Long.class)
			.single();
		this.jdbc.sql("insert into invoice (customer, number) values (?, ?)").params(customer, number).update();
		return number;
	}

	private static String render(long customer) {
		return "Dear " + customer;
	}

}
