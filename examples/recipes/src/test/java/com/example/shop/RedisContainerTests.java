package com.example.shop;

import dev.distributedlock.test.LockRace;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@Testcontainers(disabledWithoutDocker = true)
@DirtiesContext // closes the context before the container stops
class RedisContainerTests {

	@Container
	@ServiceConnection(name = "redis")
	static GenericContainer<?> redis = new GenericContainer<>("redis:7").withExposedPorts(6379);

	@Autowired
	OrderService orders;

	@Test
	void oneCallerAtATimePays() {
		LockRace.on(orders).run(8, (orders) -> orders.pay(new Order("42", 100))).assertAllReturned().assertNoOverlap();
	}

}
