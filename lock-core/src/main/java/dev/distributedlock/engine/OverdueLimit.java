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

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.DeclaringMethod;
import dev.distributedlock.LockOptions;
import org.jspecify.annotations.Nullable;

/**
 * The time after which a hold is overdue. A job, or a lock with a limit of its own,
 * passes its limit on to the locks that are acquired under it, which may be held for all
 * its work.
 *
 * @param time the limit of this hold, zero for never
 * @param nested the least limit of nested holds that have none of their own, if any
 */
record OverdueLimit(Duration time, @Nullable Duration nested) {

	/**
	 * Returns the limit of a hold.
	 * @param options its resolved options
	 * @param explicit whether the limit was set for this lock, in code or by its name
	 * @param enclosing the limit of the innermost lock that the caller holds, if any
	 */
	static OverdueLimit of(LockOptions options, boolean explicit, @Nullable OverdueLimit enclosing) {
		Duration own = Objects.requireNonNull(options.warnAfter());
		Duration inherited = (enclosing != null) ? enclosing.nested() : null;
		Duration later = (inherited != null) ? later(own, inherited) : own;
		DeclaringMethod method = options.declaredBy();
		// A leader is never overdue, which says nothing about the length of its tasks.
		boolean passesOn = (method != null && method.scheduled()) || (explicit && !own.isZero());
		return new OverdueLimit(explicit ? own : later, passesOn ? later : inherited);
	}

	private static Duration later(Duration one, Duration other) {
		if (one.isZero() || other.isZero()) {
			return Duration.ZERO;
		}
		return (one.compareTo(other) > 0) ? one : other;
	}

}
