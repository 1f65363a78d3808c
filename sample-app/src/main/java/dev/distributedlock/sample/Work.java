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
package dev.distributedlock.sample;

import java.time.Duration;
import java.util.concurrent.CancellationException;

import org.springframework.stereotype.Component;

/**
 * Simulates the work of a purchase between reading and writing, such as a price
 * calculation or a call to a payment provider. During this time, another buyer can
 * interfere.
 */
@Component
public final class Work {

	private final Duration usual;

	Work(ShopProperties properties) {
		this.usual = properties.workTime();
	}

	/** Works for the configured time. */
	public void perform() {
		perform(this.usual);
	}

	/**
	 * Works for a given time.
	 * @param time how long
	 * @throws CancellationException if the thread is interrupted; its interrupt flag
	 * stays set
	 */
	public void perform(Duration time) {
		try {
			Thread.sleep(time.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CancellationException("Interrupted while working");
		}
	}

}
