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

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The code that runs under the lock, which is the same on both sides.
 */
final class Work {

	static final int ACCOUNTS = 1000;

	private final JdbcTemplate jdbc;

	private volatile Runnable observer = () -> {
	};

	Work(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	/** Replaces the code that is notified whenever work runs. */
	void observe(Runnable observer) {
		this.observer = observer;
	}

	void run() {
		this.observer.run();
	}

	<T> T echo(T value) {
		run();
		return value;
	}

	/** Updates an account, and returns the number of updated rows. */
	int write(Object key) {
		run();
		return this.jdbc.update("update account set cents = cents + 1 where id = ?",
				Math.floorMod(key.hashCode(), ACCOUNTS));
	}

	Mono<Object> mono(Object key) {
		return Mono.fromSupplier(() -> echo(key));
	}

	Flux<Integer> flux(int elements) {
		return Flux.defer(() -> Flux.range(0, echo(elements)));
	}

}
