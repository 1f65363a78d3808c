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
package dev.distributedlock.store.redis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extracts the eviction policy, and the server details shown to operators, from the INFO
 * output. If the user lacks the permission, INFO is requested only once, because each
 * rejection adds an entry to the server's ACL log.
 */
final class ServerInfo {

	private static final Logger logger = LoggerFactory.getLogger(ServerInfo.class);

	private static final Map<String, String> SHOWN = Map.of("redis_version", "version", "valkey_version",
			"valkeyVersion", "redis_mode", "mode", "role", "role");

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile boolean wanted = true;

	private volatile Copies copies = Copies.UNKNOWN;

	boolean wanted() {
		return this.wanted;
	}

	Copies copies() {
		return this.copies;
	}

	Map<String, Object> read(List<Object> texts) {
		if (texts.isEmpty()) {
			this.wanted = false;
			adopt(Copies.NEEDED);
			return Map.of();
		}
		Map<String, Object> details = new LinkedHashMap<>();
		String policy = "";
		boolean bounded = false;
		for (Object text : texts) {
			for (String line : ((String) text).split("\r?\n")) {
				int colon = line.indexOf(':');
				String name = line.substring(0, Math.max(0, colon));
				String value = line.substring(colon + 1).trim();
				String shown = SHOWN.get(name);
				if (shown != null) {
					details.put(shown, value);
				}
				else if (name.equals("maxmemory_policy")) {
					policy = value;
				}
				else if (name.equals("maxmemory")) {
					bounded = !value.equals("0");
				}
			}
		}
		if (!policy.isEmpty() && !policy.equals("noeviction")) {
			details.put("maxmemoryPolicy", policy);
		}
		boolean evictsAnyKey = policy.startsWith("allkeys");
		adopt((evictsAnyKey || policy.equals("noeviction")) ? Copies.USELESS : Copies.NEEDED);
		if (evictsAnyKey && bounded) {
			warn(policy);
		}
		return details;
	}

	private synchronized void adopt(Copies found) {
		if (this.copies != Copies.NEEDED) {
			this.copies = found;
		}
	}

	private void warn(String policy) {
		if (this.warned.compareAndSet(false, true)) {
			logger.warn("Redis may remove held locks when its memory is full (maxmemory-policy is '{}'): "
					+ "set it to 'noeviction' or 'volatile-lru', or use a separate server for locks", policy);
		}
	}

	/** Whether copies without an expiry protect the locks from eviction. */
	enum Copies {

		/** The server has not responded yet. */
		UNKNOWN,

		/** The server evicts nothing, or would evict the copies too. */
		USELESS,

		/**
		 * A server has had a volatile policy, or does not tell. This is final: the copies
		 * that exist must be deleted with their locks.
		 */
		NEEDED

	}

}
