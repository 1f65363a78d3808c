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
package dev.distributedlock.benchmarks.harness;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The section that a lock guards, with a check of the exclusion: each thread stores its
 * number at the entry and must find it at the exit.
 */
final class Section {

	private static final long NOBODY = 0;

	private final AtomicLong occupant = new AtomicLong(NOBODY);

	/**
	 * Enters the section.
	 * @param who the number of this thread, not 0
	 * @return whether no other thread was inside
	 */
	boolean enter(long who) {
		return this.occupant.getAndSet(who) == NOBODY;
	}

	/**
	 * Leaves the section.
	 * @param who the number of this thread
	 * @return whether no other thread had entered meanwhile
	 */
	boolean leave(long who) {
		return this.occupant.compareAndSet(who, NOBODY);
	}

}
