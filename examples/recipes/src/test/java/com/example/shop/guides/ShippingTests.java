package com.example.shop.guides;

import dev.distributedlock.test.AutoConfigureTestLocks;
import dev.distributedlock.test.TestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@AutoConfigureTestLocks
class ShippingTests {

	@Autowired
	Shipping shipping;

	@Autowired
	TestLocks locks;

	@Test
	void orderIsShippedUnderItsLock() {
		shipping.ship(42);
		assertThat(locks).acquired("orders", "42").once().released();
	}

}
