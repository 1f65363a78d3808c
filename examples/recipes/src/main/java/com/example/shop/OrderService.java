package com.example.shop;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.WhenBusy;

import org.springframework.stereotype.Service;

/**
 * Uses every attribute of the annotation.
 */
@Service
public class OrderService {

	@DistributedLock(name = "orders", key = "#order.id")
	public long pay(Order order) {
		return LockContext.current().token();
	}

	@DistributedLock("vat-#{#year}")
	public long closeYear(int year) {
		return LockContext.current().token();
	}

	@DistributedLock(name = "invoices", key = "@tenants.keyOf(#number)")
	public long invoice(String number) {
		return LockContext.current().token();
	}

	@DistributedLock(name = "orders", key = "#order.id", waitTime = "${shop.wait-time}")
	public void payWithConfiguredWaitTime(Order order) {
	}

	@DistributedLock(name = "orders", key = "#order.id", leaseTime = "10s")
	public void payWithShortLease(Order order, Work work) throws InterruptedException {
		work.run();
	}

	@DistributedLock(name = "orders", key = "#order.id", maxHold = "1m", maxWaiting = 20)
	public void payAtMostAMinute(Order order, Work work) throws InterruptedException {
		work.run();
	}

	@DistributedLock(name = "orders", key = "#order.id", waitTime = "0", whenBusy = WhenBusy.SKIP)
	public Optional<String> payUnlessBusy(Order order) {
		return Optional.of("paid");
	}

	@DistributedLock(name = "orders", key = "#order.id")
	@DistributedLock(name = "ledger")
	public List<String> book(Order order) {
		return LockContext.leases().stream().map((lease) -> lease.key().value()).toList();
	}

	@DistributedLock(name = "orders", key = "{#from.id, #to.id}")
	public List<String> merge(Order from, Order to) {
		return LockContext.leases().stream().map((lease) -> lease.key().value()).toList();
	}

	@DistributedLock(name = "orders", key = "#order.id")
	public CompletableFuture<String> payLater(Order order, CompletableFuture<String> gateway) {
		return gateway;
	}

	@DistributedLock(name = "orders", key = "#order.id", mode = LockMode.SHARED, waitTime = "0")
	public void print(Order order, Work work) throws InterruptedException {
		work.run();
	}

	@DistributedLock(mode = LockMode.SHARED, name = "orders", key = "#order.id", waitTime = "0")
	public void read(Order order, Work work) throws InterruptedException {
		work.run();
	}

	@DistributedLock(mode = LockMode.EXCLUSIVE, name = "orders", key = "#order.id", waitTime = "0")
	public void write(Order order, Work work) throws InterruptedException {
		work.run();
	}

	@DistributedLock(name = "desks", permits = 3)
	public void advise(Order order) {
	}

	@DistributedLock(name = "queue", fair = true)
	public long queueUp(Order order) {
		return LockContext.current().token();
	}

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#order.id")
	public Optional<String> tryPay(Order order) {
		return Optional.of("paid");
	}

	@OrderLock
	public long payByOwnAnnotation(Order order) {
		return LockContext.current().token();
	}

}
