package com.example.shop.recipes;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Payments {

	private final JdbcClient jdbc;

	private final PaymentGateway gateway;

	Payments(JdbcClient jdbc, PaymentGateway gateway) {
		this.jdbc = jdbc;
		this.gateway = gateway;
	}

	@Transactional
	@Idempotent(name = "payments", key = "#order", retention = "30d")
	public String pay(long order, long cents) {
		String receipt = this.gateway.charge(order, cents);
		this.jdbc.sql("insert into payment (order_id, receipt) values (?, ?)").params(order, receipt).update();
		return receipt;
	}

}
