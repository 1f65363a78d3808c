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
package dev.distributedlock.benchmarks.interfaces;

/**
 * What the same calls cost each side.
 *
 * @param ours the cost with this library
 * @param peer the cost with the peer
 */
record Round(Cost ours, Cost peer) {

	static final Round NONE = new Round(Cost.NONE, Cost.NONE);

	Round plus(Round other) {
		return new Round(this.ours.plus(other.ours), this.peer.plus(other.peer));
	}

}
