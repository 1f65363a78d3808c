package com.example.shop.recipes;

import java.util.concurrent.TimeUnit;

import dev.distributedlock.leader.LeaderElection;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class PriceFeed {

	private final LeaderElection leader;

	private int prices;

	PriceFeed(@Qualifier("price-feed") LeaderElection leader) {
		this.leader = leader;
	}

	@Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
	public void read() {
		this.leader.attach().ifPresent((step) -> {
			try (step) {
				this.prices++;
			}
		});
	}

	public int prices() {
		return this.prices;
	}

}
