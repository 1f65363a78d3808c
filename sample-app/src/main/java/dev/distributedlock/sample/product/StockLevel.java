package dev.distributedlock.sample.product;

/**
 * The stock of a product, compared with its sales.
 *
 * @param sku the product
 * @param name its name
 * @param initialStock the stock before the first sale
 * @param remaining the remaining stock, as written by the last purchase
 * @param sold the number of sales
 * @param oversold the number of sales that exceed the initial stock
 * @param lostUpdates the number of sales that are missing from the written stock
 */
public record StockLevel(String sku, String name, int initialStock, int remaining, int sold, int oversold,
		int lostUpdates) {

	static StockLevel of(Product product, int sold) {
		int initial = product.initialStock();
		return new StockLevel(product.sku(), product.name(), initial, product.stock(), sold,
				Math.max(0, sold - initial), Math.max(0, sold - (initial - product.stock())));
	}

}
