package dev.distributedlock.sample.report;

import java.util.stream.Collectors;

import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.sample.product.Inventory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Logs a summary of the sales every minute, on one of the instances.
 */
@Service
public class SalesReport {

	private static final Logger logger = LoggerFactory.getLogger(SalesReport.class);

	private final Inventory inventory;

	SalesReport(Inventory inventory) {
		this.inventory = inventory;
	}

	/** Writes the report. */
	@Scheduled(cron = "${shop.report.cron:0 * * * * *}")
	@ScheduledLock(name = "sales-report")
	public void write() {
		String lines = this.inventory.levels()
			.stream()
			.map((level) -> level.sku() + ": sold " + level.sold() + ", left " + level.remaining() + ", oversold "
					+ level.oversold())
			.collect(Collectors.joining("; "));
		logger.info("Sales report: {}", lines);
	}

}
