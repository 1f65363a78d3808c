package com.example.shop.recipes;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Donations {

	private final JdbcClient jdbc;

	Donations(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Transactional
	@Idempotent(name = "donations", key = "#key")
	public Thanks donate(String key, Donation donation) {
		this.jdbc.sql("insert into donation (cents) values (?)").param(donation.cents()).update();
		return new Thanks(this.jdbc.sql("select sum(cents) from donation").query(Long.class).single());
	}

	public record Donation(long cents) {
	}

	public record Thanks(long centsSoFar) {
	}

}
