package com.example;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;

@SpringBootApplication
public class Till {

	public static void main(String[] arguments) {
		try (var context = new SpringApplicationBuilder(Till.class).properties("distributed-lock.store=in-memory").run()) {
			System.out.println(context.getBean(Till.class).pay(4711));
		}
	}

	@DistributedLock(name = "orders", key = "#order")
	public String pay(long order) {
		return "Paid " + order;
	}

}
