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
package dev.distributedlock.store.tck;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.distributedlock.LockRequest;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;

/**
 * How a waiter asks for a lock, and how its rival keeps that lock busy.
 */
@SuppressWarnings("ImmutableEnumChecker")
enum Rivalry {

	EXCLUSIVE_CALLERS(UnaryOperator.identity(), UnaryOperator.identity()),

	FAIR_CALLERS((request) -> request.fair(true), (request) -> request.fair(true), StoreFeature.QUEUE),

	WRITERS_BESIDE_READERS(UnaryOperator.identity(), LockRequest::shared, StoreFeature.SHARED),

	READERS_BESIDE_WRITERS(LockRequest::shared, UnaryOperator.identity(), StoreFeature.SHARED),

	READERS_BESIDE_READERS(LockRequest::shared, LockRequest::shared, StoreFeature.SHARED),

	CALLERS_OF_A_FULL_SEMAPHORE((request) -> request.permits(3), (request) -> request.permits(3), StoreFeature.PERMITS);

	private final UnaryOperator<LockRequest> waiter;

	private final UnaryOperator<LockRequest> rival;

	private final Set<StoreFeature> features;

	Rivalry(UnaryOperator<LockRequest> waiter, UnaryOperator<LockRequest> rival, StoreFeature... features) {
		this.waiter = waiter;
		this.rival = rival;
		this.features = Set.of(features);
	}

	static List<Rivalry> supportedBy(StoreTraits traits) {
		return Stream.of(values()).filter((rivalry) -> rivalry.features.stream().allMatch(traits::has)).toList();
	}

	LockRequest ofWaiter(LockRequest request) {
		return this.waiter.apply(request);
	}

	LockRequest ofRival(LockRequest request) {
		return this.rival.apply(request);
	}

}
