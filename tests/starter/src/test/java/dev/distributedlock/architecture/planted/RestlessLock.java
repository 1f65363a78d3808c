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
package dev.distributedlock.architecture.planted;

import java.time.Instant;
import java.util.function.LongSupplier;

import dev.distributedlock.architecture.planted.engine.OpenEngine;

/**
 * Planted: an API type that shows the engine, reads clocks and sleeps.
 */
public final class RestlessLock extends OpenEngine {

	private final LongSupplier clock = System::nanoTime;

	/**
	 * Planted.
	 * @return an internal type
	 */
	public OpenEngine engine() {
		return this;
	}

	Object use() throws InterruptedException {
		Thread.sleep(this.clock.getAsLong() - System.currentTimeMillis());
		return Instant.now().equals(Instant.EPOCH) ? this : new OpenEngine();
	}

}
