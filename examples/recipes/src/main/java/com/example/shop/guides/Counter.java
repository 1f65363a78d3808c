package com.example.shop.guides;

import com.example.shop.recipes.Sales;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.annotation.DistributedLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/**
 * Calls the locked methods of other beans.
 */
@Service
public class Counter {

	private final Shipping shipping;

	private final Sales sales;

	private final JdbcClient jdbc;

	Counter(Shipping shipping, Sales sales, JdbcClient jdbc) {
		this.shipping = shipping;
		this.sales = sales;
		this.jdbc = jdbc;
	}

	// tag::catch[]
	public String ship(long orderId) {
		try {
			return this.shipping.ship(orderId); // another bean, with @DistributedLock
		}
		catch (LockBusyException ex) {
			throw new OrderInUseException(ex); // or return a fallback
		}
	}
	// end::catch[]

	// tag::lookup[]
	public void buy(String sku) {
		long product = this.jdbc.sql("select id from product where sku = ?").param(sku).query(Long.class).single();
		this.sales.sell(product); // another bean, with @DistributedLock(name = "stock", key = "#product")
	}
	// end::lookup[]

	@SuppressWarnings("serial")
	static class OrderInUseException extends RuntimeException {

		OrderInUseException(Throwable cause) {
			super(cause);
		}

	}

}
