package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;

@Service
public class Exports {

	/** Three at a time, on all instances together. */
	@DistributedLock(name = "exports", permits = 3, waitTime = "1m")
	public String export(String report) {
		return report + ".csv";
	}

}
