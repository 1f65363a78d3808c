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
package dev.distributedlock.store.kubernetes;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.jspecify.annotations.Nullable;

/**
 * The stored format: the names, paths and content of the Leases of one prefix.
 *
 * @param namespace the namespace of the Leases
 * @param prefix separates the applications of a namespace
 */
record Leases(String namespace, String prefix) {

	/*-
	 * All instances must derive the same Lease name from a key, so any change to that
	 * breaks mutual exclusion during an upgrade. It cannot include the name of the lock:
	 * one key may be requested under several names, and the first part of a key is
	 * personal data if the lock is declared without a name. The name of the lock is
	 * therefore shown next to the holder, which is the only other field that "kubectl get
	 * leases" prints.
	 *
	 * Listing locks requires their keys, so a Lease stores its key in Base64, as a Secret
	 * stores its data. This keeps the key out of kubectl output, but it is not
	 * encryption.
	 */

	private static final String PREFIX = "distributedlock.dev/prefix";

	private static final String NAME = "distributedlock.dev/name";

	private static final String KEY = "distributedlock.dev/encoded-key";

	private static final String RECORD = "distributedlock.dev/record";

	/** Makes every write a change, because a no-op write does not advance the version. */
	private static final String PREVIOUS = "distributedlock.dev/previous-version";

	private static final int DIGEST_BYTES = 16;

	private static final int MAX_LABEL = 63;

	private static final int SHOWN_HOLDERS = 3;

	private static final int SHOWN_VERSION = 40;

	/** Returns the path of all Leases of the namespace. */
	String path() {
		return "/apis/coordination.k8s.io/v1/namespaces/" + this.namespace + "/leases";
	}

	String path(LockKey key) {
		return path() + '/' + name(key);
	}

	/** Returns the path and the query that select the Leases of the prefix. */
	String selection() {
		return path() + "?labelSelector=" + PREFIX + "%3D" + label(this.prefix);
	}

	String name(LockKey key) {
		// The first part of a key must not be blank, but the prefix may be.
		byte[] digest = Base64.getUrlDecoder().decode(LockKey.digest('/' + this.prefix, key));
		String word = label(this.prefix).toLowerCase(Locale.ROOT).replaceAll("[._]", "-");
		return (word.isEmpty() ? "" : word + '-') + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
	}

	/** Returns a string as a valid label value, which may be ambiguous. */
	private static String label(String text) {
		String label = text.replaceAll("[^\\w.-]+", "-");
		return label.substring(0, Math.min(label.length(), MAX_LABEL)).replaceAll("^[._-]+|[._-]+$", "");
	}

	/** Returns the body of the POST, PUT or DELETE that performs a write. */
	String body(Swap swap) {
		Stored seen = swap.seen();
		String[] tag = seen.tag().split(" ", 2);
		// Without the uid, a PUT recreates a deleted Lease, regardless of its version.
		Map<String, String> condition = Map.of("uid", tag[0], "resourceVersion", Long.toString(seen.version()));
		if (swap.next() == null) {
			return Json.write(Map.of("preconditions", condition));
		}
		String lock = (tag.length > 1 && !tag[1].isEmpty()) ? tag[1] : swap.name();
		String key = Base64.getEncoder().encodeToString(swap.key().value().getBytes(StandardCharsets.UTF_8));
		Map<String, Object> metadata = new HashMap<>(seen.exists() ? condition : Map.of());
		metadata.put("name", name(swap.key()));
		metadata.put("labels", Map.of(PREFIX, label(this.prefix), NAME, label(lock)));
		metadata.put("annotations",
				Map.of(NAME, lock, KEY, key, RECORD, swap.next(), PREVIOUS, Long.toString(seen.version())));
		return Json.write(Map.of("apiVersion", "coordination.k8s.io/v1", "kind", "Lease", "metadata", metadata, "spec",
				Map.of("holderIdentity", holderIdentity(swap.holders(), lock))));
	}

	private static String holderIdentity(List<String> holders, String lock) {
		int shown = Math.min(holders.size(), SHOWN_HOLDERS);
		return (String.join(",", holders.subList(0, shown))
				+ ((holders.size() > shown) ? " + " + (holders.size() - shown) + " more" : "")
				+ (lock.isEmpty() ? "" : " (" + lock + ')'))
			.strip();
	}

	/**
	 * Returns the key of a Lease, or {@code null} if the Lease has the label but does not
	 * belong to a lock with this prefix, such as a copy under another name.
	 */
	@Nullable LockKey key(Json lease) {
		try {
			byte[] text = Base64.getDecoder().decode(lease.text("metadata", "annotations", KEY));
			LockKey key = LockKey.parse(new String(text, StandardCharsets.UTF_8));
			return name(key).equals(lease.text("metadata", "name")) ? key : null;
		}
		catch (InvalidLockKeyException | IllegalArgumentException ex) {
			return null;
		}
	}

	/**
	 * Returns the record in a Lease. A Lease created by another program yields an empty
	 * record, which is in no known format and is therefore never replaced or removed. The
	 * tag contains the uid and the lock name, so that a writer that does not know the
	 * name can preserve it.
	 */
	static Stored stored(Json lease) {
		String uid = lease.text("metadata", "uid");
		if (uid.isEmpty()) {
			throw LockStoreException.nonRetryable("The Kubernetes API server returned no Lease with a uid");
		}
		return new Stored(version(lease.text("metadata", "resourceVersion")),
				lease.text("metadata", "annotations", RECORD), uid + ' ' + lease.text("metadata", "annotations", NAME));
	}

	/** Returns the number in a {@code resourceVersion}. */
	static long version(String text) {
		if (!text.matches("[1-9]\\d{0,18}") || Long.parseUnsignedLong(text) < 0) {
			throw LockStoreException.nonRetryable("The Kubernetes API server returned the resourceVersion '"
					+ text.substring(0, Math.min(text.length(), SHOWN_VERSION)) + "', which cannot be used for fencing "
					+ "tokens: they need a positive number below 2^63. Use another store");
		}
		return Long.parseLong(text);
	}

}
