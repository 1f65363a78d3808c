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
package dev.distributedlock.test;

import java.util.Objects;

import reactor.core.publisher.Flux;

import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * Observes the subscribers of a publisher; each counts as inside from subscription to
 * termination. This is a separate class because Reactor may be absent.
 */
final class PublisherProbe {

	private PublisherProbe() {
	}

	static Object around(Object publisher, Sections sections, String who) {
		ReactiveAdapter adapter = Objects
			.requireNonNull(ReactiveAdapterRegistry.getSharedInstance().getAdapter(publisher.getClass()));
		Flux<?> observed = Flux.using(() -> {
			sections.enter(who);
			return who;
		}, (inside) -> adapter.toPublisher(publisher), sections::leave);
		return adapter.fromPublisher(observed);
	}

}
