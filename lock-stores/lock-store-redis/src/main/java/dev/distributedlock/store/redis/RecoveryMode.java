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
package dev.distributedlock.store.redis;

import java.util.function.Consumer;

/**
 * Whether recovery is on. Where it cannot work, scripts are sent without the gate. Claims
 * are still recorded, so that it can be switched on again. Thread-safe.
 */
final class RecoveryMode {

	private final Consumer<String> changes;

	private final boolean enabled;

	private volatile State state;

	private String reason = "disabled";

	/**
	 * Creates the mode of a store that has sent no heartbeat yet.
	 * @param changes receives a description of each change, and must not block
	 */
	RecoveryMode(boolean enabled, Consumer<String> changes) {
		this.enabled = enabled;
		this.state = enabled ? State.ASSUMED : State.OFF;
		this.changes = changes;
	}

	boolean isEnabled() {
		return this.enabled;
	}

	boolean isOn() {
		return this.state.on;
	}

	synchronized String describe() {
		return isOn() ? "on" : "off: " + this.reason;
	}

	/** Processes the reply to a heartbeat. */
	void onHeartbeat() {
		enter(State.PROVED, "");
	}

	/**
	 * Processes the failure of a heartbeat or a reclaim. A server that has accepted them
	 * before has a fault, which is no reason to give up the gate, unless it has been
	 * sharded.
	 */
	void onFailure(Throwable failure) {
		if (RedisErrors.mayBePermanent(failure) && (this.state != State.PROVED || RedisErrors.isCrossSlot(failure))) {
			switchOff(String.valueOf(failure.getMessage()));
		}
	}

	void switchOff(String cause) {
		enter(State.OFF, cause);
	}

	void close() {
		enter(State.CLOSED, "the store is closed");
	}

	private void enter(State next, String cause) {
		boolean changed;
		synchronized (this) {
			if (!this.enabled || this.state == State.CLOSED) {
				return;
			}
			changed = this.state != next;
			this.state = next;
			this.reason = cause;
		}
		if (changed) {
			this.changes.accept(describe());
		}
	}

	private enum State {

		/** On, although the server has not accepted a heartbeat yet. */
		ASSUMED(true),

		/** On. */
		PROVED(true),

		/** Off by configuration, or until the server accepts a heartbeat. */
		OFF(false),

		/** Off for good. */
		CLOSED(false);

		final boolean on;

		State(boolean on) {
			this.on = on;
		}

	}

}
