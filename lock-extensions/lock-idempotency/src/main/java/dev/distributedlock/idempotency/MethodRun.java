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
package dev.distributedlock.idempotency;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Runs the method of a call that has acquired its row, and records its result before
 * other advice can change it. Thread-safe, because that advice may use another thread.
 */
final class MethodRun implements MethodInterceptor {

	private final IdempotentMethod method;

	private final ResultJson json;

	private final Runnable beginning;

	private final AtomicReference<State> state = new AtomicReference<>(State.EXPECTED);

	private volatile @Nullable String result;

	/**
	 * Creates a run.
	 * @param beginning is notified before the method runs
	 */
	MethodRun(IdempotentMethod method, ResultJson json, Runnable beginning) {
		this.method = method;
		this.json = json;
		this.beginning = beginning;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		if (this.state.compareAndExchange(State.EXPECTED, State.BEGUN) == State.SKIPPED) {
			throw new IllegalStateException("The call to '" + this.method.name() + "' did not run, because an aspect "
					+ "continued it after its transaction had ended. Put @Order(0) on that aspect");
		}
		this.beginning.run();
		Object returned = call.proceed();
		this.result = this.json.writeExactly(this.method, returned).orElse(ResultJson.NOT_STORED);
		return returned;
	}

	/**
	 * Prevents the method from beginning, now that the advice around it has returned.
	 * @return {@code false} if it has begun
	 */
	boolean skip() {
		return this.state.compareAndExchange(State.EXPECTED, State.SKIPPED) != State.BEGUN;
	}

	/**
	 * Returns the stored form of the result: {@link ResultJson#NOT_STORED} if it has no
	 * exact copy, and empty unless the method has returned.
	 */
	Optional<String> result() {
		return Optional.ofNullable(this.result);
	}

	private enum State {

		EXPECTED, BEGUN, SKIPPED

	}

}
