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

import java.util.EnumSet;
import java.util.Set;

/**
 * The result of {@link LockStore#withKeyPrefix} for a store without a native prefix. It
 * has {@link StoreFeature#KEY_PREFIX}, so that no second prefix is added to its keys.
 */
final class ExplicitPrefixLockStore extends DelegatingLockStore {

	private final LockStore unprefixed;

	private final StoreTraits traits;

	ExplicitPrefixLockStore(LockStore store, String keyPrefix) {
		// The default prefix is not stored, so a store without one has the same keys.
		super(keyPrefix.equals(DEFAULT_KEY_PREFIX) ? store : new PrefixedLockStore(store, keyPrefix));
		this.unprefixed = store;
		StoreTraits its = store.traits();
		Set<StoreFeature> features = EnumSet.of(StoreFeature.KEY_PREFIX);
		features.addAll(its.features());
		this.traits = new StoreTraits(features, its.minLease(), its.maxLease(), its.defaultLease(),
				its.commandTimeout());
	}

	@Override
	public StoreTraits traits() {
		return this.traits;
	}

	@Override
	public LockStore withKeyPrefix(String keyPrefix) {
		return new ExplicitPrefixLockStore(this.unprefixed, keyPrefix);
	}

}
