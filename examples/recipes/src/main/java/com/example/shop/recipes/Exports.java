package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;

@Service
public class Exports {

	// tag::export[]
	/** At most three at a time, across all instances. */
	@DistributedLock(name = "exports", permits = 3, waitTime = "1m")
	public String export(String report) {
		return report + ".csv";
	}
	// end::export[]

}
