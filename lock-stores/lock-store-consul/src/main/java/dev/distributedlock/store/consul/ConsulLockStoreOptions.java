package dev.distributedlock.store.consul;

import java.time.Duration;
import java.util.regex.Pattern;

import dev.distributedlock.store.record.StoredNames;

/**
 * Options of a {@link ConsulLockStore}.
 *
 * @param prefix the prefix of all keys, without {@code '/'} at its ends
 * @param commandTimeout how long to wait for an answer
 * @param tokenOffset an offset added to each fencing token, so that tokens keep rising
 * after a migration from another store or a restore from a snapshot
 */
public record ConsulLockStoreOptions(String prefix, Duration commandTimeout, long tokenOffset) {

	/** Needs no escaping in addresses and in JSON. */
	private static final Pattern PREFIX = Pattern.compile("[\\w,=-][\\w.,=-]*(/[\\w,=-][\\w.,=-]*)*");

	public ConsulLockStoreOptions {
		if (!PREFIX.matcher(prefix).matches()) {
			throw new IllegalArgumentException(
					"'prefix' must consist of ASCII letters, digits and '_ . , = -', with '/' "
							+ "between its parts, but was '" + prefix + "'");
		}
	}

	/**
	 * Escapes a text for a key. Some versions of Consul read only keys without {@code :}
	 * and {@code %}.
	 * @param text the text
	 * @return a part of a key, which is unique for the text
	 */
	public static String escaped(String text) {
		return StoredNames.escape(text).replace(':', ',').replace('%', '=');
	}

	/**
	 * Returns the default options: the prefix {@code distributed-lock} and 2 s for an
	 * answer.
	 * @return the options
	 */
	public static ConsulLockStoreOptions defaults() {
		return new ConsulLockStoreOptions("distributed-lock", Duration.ofSeconds(2), 0);
	}

}
