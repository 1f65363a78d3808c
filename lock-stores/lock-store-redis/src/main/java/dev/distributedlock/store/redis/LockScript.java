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

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;

import dev.distributedlock.store.AcquireCommand;

/**
 * The Redis operations: one atomic script for each SPI command. The scripts are resources
 * next to this class; each begins with its keys, its arguments and its result. Shared
 * functions are in separate files. A line {@code -- include name} includes them where
 * they are first needed, because each definition costs time in every call, and not again
 * where they are already defined. The scripts are constant, so the SHA-1 is computed
 * once.
 * <p>
 * Every script may be repeated with the same owner. A grant is an argument of two lines,
 * owner and first token, each with a line terminator; the record of an exclusive lock
 * begins in the same way. An argument with the owner's line only means any grant of that
 * owner. RENEW and RELEASE use no command that Redis rejects when its memory is full,
 * unless they have freed some memory first, so that holders can keep and release their
 * locks in that state.
 * <p>
 * <strong>Records.</strong> An exclusive lock is a string of lines: owner, first token,
 * last token, since (µs), the channel for revocation requests or nothing, instance,
 * format. A lock that several owners may hold is a hash. It has a field for each owner,
 * with the lines end of its lease (µs), first token, last token, since (µs), limit,
 * instance; and a field without a name, with the lines number of holders for each limit,
 * a time (µs) before which no lease ends, the owner last seen first in the queue or
 * nothing, when (µs), and the format. A place in the queue is also a string of lines:
 * owner, channel, lease (ms), number of tokens, 1 if the channel also receives revocation
 * requests, limit, instance; its score is the server's time (µs) of the first attempt.
 * The notes are a hash that maps each channel to the time (µs) of the last attempt by one
 * of its places. A sharded channel has an exclamation mark before its name.
 * {@code copying.lua} describes the copies that protect these records from eviction.
 * <p>
 * The format is 1. An instance that finds another format rejects the command.
 */
enum LockScript {

	TAKE("acquire a lock"),

	ACQUIRE("acquire a lock"),

	MANY("acquire or release locks"),

	RENEW("renew a lock"),

	RELEASE("release a lock"),

	SHORTEN("shorten a lease"),

	HEARTBEAT("register this instance"),

	RECLAIM("reclaim locks"),

	RAISE("raise the tokens of a lock"),

	HOLDER("look up the holder of a lock"),

	DESCRIBE("list the locks"),

	REVOKE("revoke a grant"),

	COLOCATION("check that all locks are on one server"),

	COPIED("list the locks"),

	POLICY("look up the eviction policy"),

	MARK("write a probe key"),

	PROBE("check that locks can be granted");

	private static final String INCLUDE = "-- include ";

	private final String action;

	private final String text;

	private final String sha1;

	LockScript(String action) {
		this.action = action;
		this.text = read(name().toLowerCase(Locale.ROOT), Set.of());
		this.sha1 = sha1(this.text);
	}

	String text() {
		return this.text;
	}

	String sha1() {
		return this.sha1;
	}

	/**
	 * Returns the action, for messages.
	 * @return the words after "Redis could not"
	 */
	String action() {
		return this.action;
	}

	/** Returns the instance of a command as one line of a record. */
	static String instance(AcquireCommand command) {
		return command.instance().replace('\n', ' ');
	}

	/**
	 * Returns the source of a script file and its includes, without comments.
	 * @param defined the files that the enclosing script has already included
	 */
	private static String read(String name, Set<String> defined) {
		Set<String> known = new HashSet<>(defined);
		StringBuilder text = new StringBuilder();
		resource(name).lines().map(String::strip).forEach((line) -> {
			String included = line.startsWith(INCLUDE) ? line.substring(INCLUDE.length()) : "";
			if (!included.isEmpty()) {
				text.append(known.contains(included) ? "" : read(included, known));
				known.add(included);
			}
			else if (!line.isEmpty() && !line.startsWith("--")) {
				text.append(line).append('\n');
			}
		});
		return text.toString();
	}

	private static String resource(String name) {
		String file = name + ".lua";
		try (InputStream content = LockScript.class.getResourceAsStream(file)) {
			if (content == null) {
				throw new IllegalStateException("The resource '" + file + "' is missing next to " + LockScript.class
						+ ": was the jar repackaged without its resources?");
			}
			return new String(content.readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static String sha1(String text) {
		try {
			byte[] digest = MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8));
			return HexFormat.of().formatHex(digest);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every Java platform has SHA-1", ex);
		}
	}

}
