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

import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Internal;
import org.redisson.config.Config;

/**
 * The prefix and suffix that an application's {@code NameMapper} adds on a thread without
 * thread-local values. Redisson calls a mapper on the thread that sends a command, which
 * for one lock may be the caller's, the heartbeat's or Netty's. A mapper that reads a
 * tenant from the thread would give that lock several keys, and thus several holders.
 *
 * @hidden
 */
@Internal
public final class RedissonFrozenNameMapper {

	private final String prefix;

	private final String suffix;

	private RedissonFrozenNameMapper(String prefix, String suffix) {
		this.prefix = prefix;
		this.suffix = suffix;
	}

	/**
	 * Evaluates the mapper of a configuration once.
	 * @param config the application's configuration
	 * @param keyPrefix the prefix of the lock keys
	 * @return a mapper that returns the same name on every thread
	 * @throws IllegalStateException if the mapper fails, or does more than add a constant
	 * prefix and suffix
	 */
	public static RedissonFrozenNameMapper of(Config config, String keyPrefix) {
		RedissonNameMapper mapper = RedissonApi.nameMapper(config);
		if (mapper.isDirect()) {
			return new RedissonFrozenNameMapper("", "");
		}
		RedisKeys keys = new RedisKeys(keyPrefix);
		List<String> names = Stream
			.concat(keys.all(LockKey.of("Sample", 1)).stream(),
					Stream.of(keys.lock(LockKey.of("other", "A b")), keys.channel("id"), keys.locks(null)))
			.toList();
		String first = RedissonNameMapping.mapWithoutThreadLocals(mapper, names.get(0));
		int start = first.indexOf(names.get(0));
		RedissonFrozenNameMapper frozen = (start < 0) ? new RedissonFrozenNameMapper("", "")
				: new RedissonFrozenNameMapper(first.substring(0, start),
						first.substring(start + names.get(0).length()));
		for (String name : names) {
			String mapped = RedissonNameMapping.mapWithoutThreadLocals(mapper, name);
			if (!mapped.equals(frozen.map(name))) {
				throw new IllegalStateException(
						"The NameMapper " + mapper.name() + " does more than add a constant prefix or suffix: it maps '"
								+ name + "' to '" + mapped + "'");
			}
		}
		return frozen;
	}

	/**
	 * Adds the prefix and the suffix.
	 * @param name the name of a key or channel
	 * @return its name in Redis
	 */
	public String map(String name) {
		return this.prefix + name + this.suffix;
	}

	String unmap(String name) {
		boolean mapped = name.startsWith(this.prefix) && name.substring(this.prefix.length()).endsWith(this.suffix);
		return mapped ? name.substring(this.prefix.length(), name.length() - this.suffix.length()) : name;
	}

}
