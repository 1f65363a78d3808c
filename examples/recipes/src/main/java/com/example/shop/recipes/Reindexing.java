package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.LockContext;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Reindexing {

	private final ReindexingStep step;

	Reindexing(ReindexingStep step) {
		this.step = step;
	}

	/** Resumes where the last run stopped, even if it ran on another instance. */
	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "reindexing", warnAfter = "5h")
	public boolean run() {
		while (this.step.next()) {
			LockContext.current().ensureValid();
		}
		return true;
	}

}

@Service
class ReindexingStep {

	private final JdbcClient jdbc;

	private final JdbcFencingGuard guard;

	ReindexingStep(JdbcClient jdbc, JdbcFencingGuard guard) {
		this.jdbc = jdbc;
		this.guard = guard;
	}

	/** One page of products and its checkpoint, in one transaction. */
	@Transactional
	public boolean next() {
		this.guard.check();
		String done = this.jdbc.sql("select sku from checkpoint").query(String.class).single();
		String last = this.jdbc.sql("""
				select max(sku) from (select sku from product where sku > ? order by sku limit 100)""")
			.param(done)
			.query(String.class)
			.optional()
			.orElse(null);
		if (last == null) {
			return false;
		}
		this.jdbc.sql("update product set indexed = true where sku > ? and sku <= ?").params(done, last).update();
		this.jdbc.sql("update checkpoint set sku = ?").param(last).update();
		return true;
	}

}
