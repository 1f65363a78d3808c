package com.example.shop;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.annotation.ScheduledLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Locked methods and jobs in one bean.
 */
@Service
public class Ledger {

	private int closings;

	@DistributedLock(name = "ledger")
	public boolean book() {
		return LockContext.find().isPresent();
	}

	public boolean read() {
		return LockContext.find().isPresent();
	}

	@Scheduled(cron = "0 0 3 * * *")
	@ScheduledLock(name = "nightly-closing")
	public void close() {
		this.closings++;
	}

	@DistributedLock(name = "reminders", waitTime = "0", whenBusy = WhenBusy.SKIP, holdAtLeast = "1h")
	public boolean remind() {
		return true;
	}

	public int closings() {
		return this.closings;
	}

}
