package com.example.shop.recipes;

import java.util.UUID;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Registrations {

	private final JdbcClient jdbc;

	Registrations(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// tag::register[]
	/** Returns the new member's number. Resubmitting the form returns the same number. */
	@Transactional
	@Idempotent(name = "registrations", key = "#form")
	public long register(UUID form, String email) {
		this.jdbc.sql("insert into registration (email) values (?)").param(email).update();
		return this.jdbc.sql("select number from registration where email = ?").param(email).query(Long.class).single();
	}
	// end::register[]

}
