package com.example.shop.recipes;

import java.util.concurrent.locks.Lock;

import dev.distributedlock.support.LockAdapter;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

import org.springframework.stereotype.Component;

@Component
public class Printer {

	private final Lock lock;

	Printer(LockRegistry locks) {
		this.lock = new LockAdapter(locks, LockRequest.of("printer"));
	}

	public String print(String text) {
		this.lock.lock();
		try {
			return "printed " + text;
		}
		finally {
			this.lock.unlock();
		}
	}

}
