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
package dev.distributedlock.entities;

import java.time.Instant;
import java.util.Collection;

/**
 * An entity with two counters. Each of the {@link Mappings} stores the points in another
 * way. Tests use this interface, because enhanced classes have their own class loader.
 */
public interface Account {

	/** Initializes a new entity, and returns its ID. */
	Object open(long number);

	long get(Counter counter);

	void add(Counter counter, long amount);

	/** Returns a lazy collection of strings. */
	Collection<String> tags();

	Instant due();

	void due(Instant time);

	/** The two counters. */
	enum Counter {

		CENTS, POINTS

	}

}
