package com.example.shop.guides;

import java.util.List;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The ways to combine a lock with a transaction.
 */
@Service
public class Dispatch {

	private final Warehouse warehouse;

	private final JdbcClient jdbc;

	private final TransactionTemplate transactions;

	Dispatch(Warehouse warehouse, JdbcClient jdbc, TransactionTemplate transactions) {
		this.warehouse = warehouse;
		this.jdbc = jdbc;
		this.transactions = transactions;
	}

	// tag::both[]
	@Transactional
	@DistributedLock(name = "orders", key = "#orderId")
	public void ship(long orderId) {
		markAsShipped(orderId);
	}
	// end::both[]

	// tag::all[]
	@Transactional
	@DistributedLock(name = "orders", key = "#orderIds") // all or none, in a consistent order
	public void shipAll(List<Long> orderIds) {
		orderIds.forEach(this::markAsShipped);
	}
	// end::all[]

	// tag::template[]
	@DistributedLock(name = "orders", key = "#orderId")
	public void sendAndShip(long orderId) {
		this.warehouse.send(orderId); // locked, but without a connection
		this.transactions.executeWithoutResult((status) -> markAsShipped(orderId));
	}
	// end::template[]

	// tag::own[]
	@Transactional(propagation = Propagation.REQUIRES_NEW)
	@DistributedLock(name = "orders", key = "#orderId")
	public void shipSeparately(long orderId) {
		markAsShipped(orderId);
	}
	// end::own[]

	private void markAsShipped(long orderId) {
		this.jdbc.sql("update delivery set shipped = true where order_id = ?").param(orderId).update();
	}

}
