package dev.distributedlock.sample.demo;

import java.net.URI;
import java.util.List;

import dev.distributedlock.sample.product.StockLevel;

/**
 * The result of a race.
 *
 * @param locked whether the purchases used the lock
 * @param purchases the number of attempted purchases
 * @param bought how many buyers were successful
 * @param refused how many buyers were told that the product is sold out
 * @param failed how many buyers got another response, or none
 * @param millis how long the race took
 * @param instances the instances that made sales
 * @param stock the stock in the database afterwards
 */
record Race(boolean locked, int purchases, long bought, long refused, long failed, long millis, List<URI> instances,
		StockLevel stock) {
}
