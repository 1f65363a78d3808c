package com.example.shop.recipes;

import java.time.LocalDate;

import dev.distributedlock.annotation.ScheduledLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class NightlyReport {

	private final JdbcClient jdbc;

	NightlyReport(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// tag::job[]
	@Scheduled(cron = "0 0 3 * * *")
	@ScheduledLock(name = "report")
	public void write() {
		this.jdbc.sql("insert into report (on_day, payments) select ?, count(*) from payment")
			.param(LocalDate.now())
			.update();
	}
	// end::job[]

}
