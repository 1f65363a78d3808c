package com.example.shop.recipes;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Payouts {

	private final JdbcClient jdbc;

	Payouts(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// tag::listener[]
	@RabbitListener(queues = "payouts")
	@Transactional
	@Idempotent(name = "payouts", key = "#payout.id()", retention = "7d")
	public void pay(Payout payout) {
		this.jdbc.sql("insert into payout (reference, cents) values (?, ?)").params(payout.id(), payout.cents()).update();
	}
	// end::listener[]

	public record Payout(String id, long cents) {
	}

}
