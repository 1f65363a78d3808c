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
package dev.distributedlock;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Lock options by lock name. Options configured for a lock's name take precedence over
 * those in the code, which take precedence over the defaults, so that operators can tune
 * a lock without rebuilding the application.
 * <p>
 * Immutable.
 */
public final class LockSettings {

	private static final Duration WARN_AFTER = Duration.ofMinutes(5);

	private static final Duration WARN_AFTER_FOR_LONG_HOLDS = Duration.ofHours(2);

	private static final LockOptions BUILT_IN = LockOptions.builder()
		.waitTime(Duration.ofSeconds(5))
		.leaseTime(Duration.ofSeconds(30))
		.renew(true)
		.maxHold(Duration.ZERO)
		.maxKeys(100)
		.warnAfter(WARN_AFTER)
		.build();

	private final LockOptions given;

	private final LockOptions defaults;

	private final Map<String, LockOptions> overrides;

	private final Map<String, LockOptions> byCanonicalName = new HashMap<>();

	private final Map<String, Integer> permits;

	/**
	 * Creates settings.
	 * @param defaults the options of locks that specify none; values missing here default
	 * to a wait time of 5 s, the lease time of the store (usually 30 s) with renewal, 100
	 * keys per call, and a warning after 5 minutes (2 hours for jobs, and for locks whose
	 * own lease time or maximum hold time exceeds 5 minutes, but at least those times)
	 * @param overrides options by lock name; names that differ only in case and
	 * separators are treated as equal, and the first one takes precedence
	 */
	public LockSettings(LockOptions defaults, Map<String, LockOptions> overrides) {
		this(defaults, overrides, Map.of());
	}

	private LockSettings(LockOptions defaults, Map<String, LockOptions> overrides, Map<String, Integer> permits) {
		this.permits = permits;
		this.given = Objects.requireNonNull(defaults, "'defaults' must not be null");
		this.defaults = defaults.orElse(BUILT_IN);
		this.overrides = Collections.unmodifiableMap(new LinkedHashMap<>(overrides));
		overrides
			.forEach((name, options) -> this.byCanonicalName.merge(canonicalName(name), options, LockOptions::orElse));
	}

	/**
	 * Returns a copy with additional defaults, such as the default lease time of a store.
	 * @param fallback supplies the values that these settings and the code do not specify
	 * @return the copy
	 */
	public LockSettings orElse(LockOptions fallback) {
		return new LockSettings(this.given.orElse(fallback), this.overrides, this.permits);
	}

	/**
	 * Returns a copy that overrides the number of permits of a semaphore. Exclusive and
	 * shared requests with that name stay as they are, because their code relies on it.
	 * @param name the lock's name; as with options, the first value for a name takes
	 * precedence
	 * @param permits the number, at least one
	 * @return the copy
	 */
	public LockSettings withPermits(String name, int permits) {
		if (permits < 1) {
			throw new IllegalArgumentException("'permits' must be at least 1 but was " + permits);
		}
		Map<String, Integer> all = new HashMap<>(this.permits);
		all.putIfAbsent(canonicalName(name), permits);
		return new LockSettings(this.given, this.overrides, all);
	}

	/**
	 * Returns the configured number of permits.
	 * @param name the lock's name
	 * @return the number, {@code null} if there is none
	 */
	public @Nullable Integer permits(String name) {
		return this.permits.get(canonicalName(name));
	}

	/**
	 * Returns the effective {@link LockRequest#maxHolders()} of a request.
	 * @param name the lock's name
	 * @param requested the number in the code
	 * @return the configured number if the request is for a semaphore, and otherwise the
	 * requested one
	 */
	public int maxHolders(String name, int requested) {
		return (requested == 1 || requested == LockRequest.SHARED) ? requested
				: Objects.requireNonNullElse(permits(name), requested);
	}

	/**
	 * Returns the canonical form of a lock name, which is the same for all property
	 * sources. Environment variables preserve neither case nor separators.
	 * @param lockName the name of a lock
	 * @return its letters and digits in lower case
	 */
	public static String canonicalName(String lockName) {
		StringBuilder letters = new StringBuilder(lockName.length());
		for (char c : lockName.toLowerCase(Locale.ROOT).toCharArray()) {
			if (Character.isLetterOrDigit(c)) {
				letters.append(c);
			}
		}
		return letters.toString();
	}

	/**
	 * Returns the effective options of a request.
	 * @param name the lock's name
	 * @param requested the options specified in the code
	 * @return options in which every required value is set
	 * @throws IllegalArgumentException if the durations contradict each other
	 */
	public LockOptions resolve(String name, LockOptions requested) {
		LockOptions asked = configured(name).orElse(requested);
		return asked.orElse(defaultsFor(asked)).consistent();
	}

	private LockOptions defaultsFor(LockOptions asked) {
		DeclaringMethod method = asked.declaredBy();
		Duration hold = asked.declaredHold();
		boolean isLong = (method != null && method.scheduled()) || hold.compareTo(WARN_AFTER) > 0;
		if (!isLong || this.given.warnAfter() != null) {
			return this.defaults;
		}
		Duration warnAfter = (hold.compareTo(WARN_AFTER_FOR_LONG_HOLDS) > 0) ? hold : WARN_AFTER_FOR_LONG_HOLDS;
		return LockOptions.builder().warnAfter(warnAfter).build().orElse(this.defaults);
	}

	/**
	 * Returns the options configured by name.
	 * @return the overrides
	 */
	public Map<String, LockOptions> overrides() {
		return this.overrides;
	}

	/**
	 * Returns the configured options of one lock.
	 * @param name the lock's name
	 * @return its options; values that are not configured for the name are {@code null}
	 */
	public LockOptions configured(String name) {
		return (this.byCanonicalName.isEmpty()) ? LockOptions.NONE
				: this.byCanonicalName.getOrDefault(canonicalName(name), LockOptions.NONE);
	}

}
