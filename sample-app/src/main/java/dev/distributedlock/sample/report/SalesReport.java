/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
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
