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

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;

/**
 * The calls through this library, which use only its public API.
 */
final class OurCalls implements Calls {

	private final OurOrders orders;

	private final LockOperations operations;

	private final OurCoroutines coroutines;

	private final Work work;

	OurCalls(OurOrders orders, LockOperations operations, OurCoroutines coroutines, Work work) {
		this.orders = orders;
		this.operations = operations;
		this.coroutines = coroutines;
		this.work = work;
	}

	@Override
	public Call of(Workload workload) {
		Inputs inputs = workload.inputs();
		int size = workload.size();
		return switch (workload.api()) {
			case ANNOTATION -> Calls.returningKey(inputs, (key, number) -> this.orders.exclusive(key));
			case OPERATIONS -> Calls.returningKey(inputs, (key, number) -> this.operations
				.execute(LockRequest.of("operations", key), (lease) -> this.work.echo(key)));
			case TRANSACTIONAL -> Calls.returning(1, inputs, (key, number) -> this.orders.transactional(key));
			case FENCING -> Calls.returning(1, inputs, (key, number) -> this.orders.fenced(key));
			case SHARED -> Calls.returningKey(inputs, (key, number) -> this.orders.shared(key));
			case FAIR -> Calls.returningKey(inputs, (key, number) -> this.orders.fair(key));
			case PERMITS -> (number, thread) -> {
				Object key = inputs.key(thread);
				Call.expect(key, this.orders.permit(key));
			};
			case FUTURE -> Calls.returningKey(inputs, (key, number) -> this.orders.future(key).get());
			case MONO -> Calls.returningKey(inputs, (key, number) -> this.orders.mono(key).block());
			case SUSPENDING -> Calls.returningKey(inputs, (key, number) -> this.coroutines.call(key));
			case WITH_LOCK -> Calls.returningKey(inputs, (key, number) -> this.coroutines.callWithLock(key));
			case IN_TRANSACTION -> Calls.returning(1, inputs, (key, number) -> this.orders.inTransaction(key));
			case KEYS -> (number, thread) -> Call.expect(size, this.orders.many(inputs.keys(number, size)));
			case FLUX ->
				Calls.returning((long) size, inputs, (key, number) -> this.orders.flux(key, size).count().block());
			case FLOW -> Calls.returning(size, inputs, (key, number) -> this.coroutines.count(key, size));
			case IDEMPOTENT -> Calls.paying(workload, this.orders::pay);
			case JOB -> (number, thread) -> Call.expect(true, this.orders.job());
		};
	}

}
