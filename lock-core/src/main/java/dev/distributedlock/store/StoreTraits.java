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
package dev.distributedlock.store;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The features and limits of a store. They are constant.
 *
 * @param features the supported features
 * @param minLease the shortest lease that can be acquired
 * @param maxLease the longest lease that can be acquired or renewed
 * @param defaultLease the lease of locks that specify none, {@code null} for the library
 * default
 * @param commandTimeout the maximum time the store needs to respond, {@code null} if it
 * specifies none; the application may override it
 */
public record StoreTraits(Set<StoreFeature> features, Duration minLease, Duration maxLease,
		@Nullable Duration defaultLease, @Nullable Duration commandTimeout) {

	/** Longer than any other duration. */
	public static final Duration UNLIMITED = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);

	/** A store that supports leases for each lock, without further features. */
	public static final StoreTraits PLAIN = of();

	public StoreTraits {
		features = features.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(features));
		if (minLease.isNegative() || minLease.isZero() || minLease.compareTo(maxLease) > 0) {
			throw new IllegalArgumentException("The minimum lease must be positive and at most the maximum but was "
					+ minLease + " with a maximum lease of " + maxLease);
		}
		if (commandTimeout != null && (commandTimeout.isNegative() || commandTimeout.isZero())) {
			throw new IllegalArgumentException("'commandTimeout' must be positive but was " + commandTimeout);
		}
		if (features.contains(StoreFeature.PERMITS) && !features.contains(StoreFeature.SHARED)) {
			throw new IllegalArgumentException("A store with PERMITS must also have SHARED");
		}
	}

	/**
	 * Returns the traits of a store with leases of any length.
	 * @param features the supported features
	 * @return the traits
	 */
	public static StoreTraits of(StoreFeature... features) {
		return builder().with(features).build();
	}

	/**
	 * Returns the traits of a composite store: the features that all parts support, and
	 * the narrowest limits.
	 * @param parts the stores, at least one
	 * @param features the features that the composite store can support
	 * @return the traits
	 */
	public static StoreTraits common(Collection<? extends LockStore> parts, StoreFeature... features) {
		Builder common = builder().with(features);
		for (LockStore part : parts) {
			StoreTraits its = part.traits();
			common.features.retainAll(its.features);
			common.minLease = max(common.minLease, its.minLease);
			common.maxLease = (its.maxLease.compareTo(common.maxLease) < 0) ? its.maxLease : common.maxLease;
			if (its.commandTimeout != null) {
				common.commandTimeout = (common.commandTimeout != null) ? max(common.commandTimeout, its.commandTimeout)
						: its.commandTimeout;
			}
		}
		return common.build();
	}

	private static Duration max(Duration one, Duration other) {
		return (one.compareTo(other) < 0) ? other : one;
	}

	/**
	 * Returns a builder that starts without features, with leases of any length.
	 * @return the builder
	 */
	public static Builder builder() {
		return new Builder();
	}

	/**
	 * Returns whether the store supports a feature.
	 * @param feature the feature
	 * @return whether it is supported
	 */
	public boolean has(StoreFeature feature) {
		return this.features.contains(feature);
	}

	/** Builds {@link StoreTraits}. */
	public static final class Builder {

		private final Set<StoreFeature> features = EnumSet.noneOf(StoreFeature.class);

		private Duration minLease = Duration.ofMillis(1);

		private Duration maxLease = UNLIMITED;

		private @Nullable Duration defaultLease;

		private @Nullable Duration commandTimeout;

		private Builder() {
		}

		/**
		 * Adds features.
		 * @param features the features
		 * @return this
		 */
		public Builder with(StoreFeature... features) {
			Collections.addAll(this.features, features);
			return this;
		}

		/**
		 * Sets the range of leases that the store supports. The default is any length.
		 * @param shortest the minimum lease time
		 * @param longest the maximum lease time
		 * @return this
		 */
		public Builder leases(Duration shortest, Duration longest) {
			this.minLease = shortest;
			this.maxLease = longest;
			return this;
		}

		/**
		 * Sets the lease of locks for which the application specifies none. The default
		 * is 30 s.
		 * @param defaultLease the lease
		 * @return this
		 */
		public Builder defaultLease(Duration defaultLease) {
			this.defaultLease = defaultLease;
			return this;
		}

		/**
		 * Sets how long to wait for a response unless the application specifies another
		 * time.
		 * @param commandTimeout the time
		 * @return this
		 */
		public Builder commandTimeout(Duration commandTimeout) {
			this.commandTimeout = commandTimeout;
			return this;
		}

		/**
		 * Builds the traits.
		 * @return the traits
		 */
		public StoreTraits build() {
			return new StoreTraits(this.features, this.minLease, this.maxLease, this.defaultLease, this.commandTimeout);
		}

	}

}
