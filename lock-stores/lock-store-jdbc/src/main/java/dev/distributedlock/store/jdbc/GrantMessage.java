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
package dev.distributedlock.store.jdbc;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.state.RecordDecision.Granted;

/**
 * The messages between instances, as ASCII text. The first line is the type of the
 * message. Keys are encoded, because the database may not support their characters.
 */
final class GrantMessage {

	private static final String GRANTED = "granted";

	private static final String REVOKED = "revoked";

	private GrantMessage() {
	}

	static String granted(LockKey key, Granted granted) {
		return grantedFormat(key).formatted(granted.holder().owner(), granted.holder().first(), granted.holder().last(),
				granted.contested(), granted.lease().toNanos());
	}

	/**
	 * Returns the message of a grant as a format string for Java and PostgreSQL.
	 * Arguments: owner, first token, last token, whether others are waiting, and lease in
	 * ns.
	 */
	static String grantedFormat(LockKey key) {
		return String.join("\n", GRANTED, encode(key), "%s", "%s", "%s", "%s", "%s");
	}

	static String revoked(LockKey key, String owner) {
		return String.join("\n", REVOKED, encode(key), owner);
	}

	/**
	 * Parses a message. Anything that newer versions add is ignored, and so are strings
	 * that are not messages, because any database role can send them.
	 */
	static Consumer<StoreListener> read(String text) {
		try {
			return parse(text.split("\n", -1));
		}
		// Lines are missing or malformed.
		catch (RuntimeException ex) {
			return (listener) -> {
			};
		}
	}

	private static Consumer<StoreListener> parse(String[] lines) {
		if (lines[0].equals(REVOKED)) {
			LockKey key = decode(lines[1]);
			String owner = lines[2];
			return (listener) -> listener.revoked(key, owner);
		}
		if (lines[0].equals(GRANTED)) {
			Acquired acquired = new Acquired(Long.parseLong(lines[3]), Long.parseLong(lines[4]),
					Boolean.parseBoolean(lines[5]));
			Grant grant = new Grant(decode(lines[1]), lines[2], acquired, Duration.ofNanos(Long.parseLong(lines[6])));
			return (listener) -> listener.granted(grant);
		}
		return (listener) -> {
		};
	}

	private static String encode(LockKey key) {
		return Base64.getEncoder().encodeToString(key.value().getBytes(StandardCharsets.UTF_8));
	}

	private static LockKey decode(String text) {
		return LockKey.parse(new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
	}

}
