package com.example.shop.guides;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Housekeeping {

	private final Warehouse warehouse;

	Housekeeping(Warehouse warehouse) {
		this.warehouse = warehouse;
	}

	// tag::interval[]
	@Scheduled(fixedDelayString = "5s")
	@ScheduledLock(name = "sync")
	public void sync() {
		this.warehouse.refresh();
	}
	// end::interval[]

	// tag::poller[]
	@Scheduled(fixedDelayString = "5s")
	@DistributedLock(name = "poller", waitTime = "0", whenBusy = WhenBusy.SKIP)
	public void poll() {
		this.warehouse.refresh();
	}
	// end::poller[]

	// tag::manual[]
	@Scheduled(cron = "0 0 4 * * *")
	@ScheduledLock(name = "inventory")
	public boolean takeInventory() {
		this.warehouse.refresh();
		return true; // a skipped call returns false
	}
	// end::manual[]

	// tag::future[]
	@Scheduled(cron = "0 0 5 * * *")
	@ScheduledLock(name = "samples")
	public void sendSamples() {
		this.warehouse.sendAsync(1).join(); // or block(), or runBlocking { }
	}
	// end::future[]

	// tag::startup[]
	@EventListener(ApplicationReadyEvent.class)
	@DistributedLock(name = "import", waitTime = "0", whenBusy = WhenBusy.SKIP, holdAtLeast = "10m")
	public void importData() {
		this.warehouse.refresh();
	}
	// end::startup[]

}
