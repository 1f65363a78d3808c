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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * The callers inside the guarded section. A caller that enters stays for a moment, which
 * gives another caller time to enter, no matter how short the section is.
 */
final class Sections {

	private final Duration linger;

	@GuardedBy("this")
	private final List<String> inside = new ArrayList<>();

	@GuardedBy("this")
	private List<String> largest = List.of();

	@GuardedBy("this")
	private int entered;

	Sections(Duration linger) {
		this.linger = linger;
	}

	/**
	 * Enters the section.
	 * @param who the name of the caller
	 * @throws InterruptedException if interrupted; in that case the caller has not
	 * entered
	 */
	void enter(String who) throws InterruptedException {
		entering(who);
		try {
			TimeUnit.NANOSECONDS.sleep(this.linger.toNanos());
		}
		catch (InterruptedException ex) {
			leave(who);
			throw ex;
		}
	}

	private synchronized void entering(String who) {
		this.entered++;
		this.inside.add(who);
		if (this.inside.size() > this.largest.size()) {
			this.largest = List.copyOf(this.inside);
		}
	}

	synchronized void leave(String who) {
		this.inside.remove(who);
	}

	/** Returns how many times a caller entered. */
	synchronized int entered() {
		return this.entered;
	}

	/** Returns the largest group of callers that were inside together. */
	synchronized List<String> largest() {
		return this.largest;
	}

}
