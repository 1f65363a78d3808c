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
package dev.distributedlock.store.rabbitmq;

/**
 * An entry that identifies a log: another log of the same name, or one that has lost its
 * end, has a different entry at this position.
 *
 * @param position the position of the entry
 * @param millis when the leader accepted it
 */
record Mark(long position, long millis) {

	/**
	 * Returns whether the two entries cannot belong to the same log: this one is at the
	 * same or a later position, but is older.
	 */
	boolean contradicts(Mark other) {
		return this.position >= other.position && this.millis < other.millis;
	}

}
