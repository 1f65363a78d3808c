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
package dev.distributedlock.engine;

/**
 * The load of an engine.
 *
 * @param sections the sections that are in use, or lost and not closed yet
 * @param lines the locks with a waiter or a grant
 * @param watched the sections whose lease is monitored
 * @param pendingReleases the owner ids whose release the store has not confirmed
 */
record Diagnostics(int sections, int lines, int watched, int pendingReleases) {

	/** An engine with nothing to do. */
	static final Diagnostics IDLE = new Diagnostics(0, 0, 0, 0);

	static Diagnostics of(DefaultLockRegistry registry) {
		return of(registry.engine());
	}

	static Diagnostics of(Engine engine) {
		int sections = 0;
		int lines = 0;
		int watched = 0;
		int pendingReleases = engine.pendingReleases().size();
		for (LocalLock lock : engine.locks().all()) {
			synchronized (lock) {
				sections += lock.sections().size();
				watched += (lock.section != null) ? 1 : 0;
				lines += (lock.section != null || lock.releasing != null || !lock.waiters.isEmpty()) ? 1 : 0;
			}
		}
		return new Diagnostics(sections, lines, watched, pendingReleases);
	}

}
