package dev.distributedlock.transaction;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Formats the names of transactions for messages. Transactions that are started
 * programmatically, as with {@code TransactionTemplate} and Spring Batch, have no name.
 */
final class TransactionNames {

	private TransactionNames() {
	}

	static String quoted(@Nullable String name) {
		return StringUtils.hasText(name) ? "'" + name + "'" : "(unnamed)";
	}

}
