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
package dev.distributedlock.comparison;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.google.common.collect.Lists;
import com.google.protobuf.StringValue;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.data.domain.PageRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/** The search for entities in the arguments must have no effect on them. */
class ArgumentTests extends Comparison {

	@Test
	void iteratorIsNotConsumed() {
		Iterator<Integer> iterator = List.of(1).iterator();
		pass(iterator);
		assertThat(iterator).hasNext();
	}

	@Test
	void streamIsNotConsumed() {
		Stream<Integer> stream = Stream.of(1);
		pass(stream);
		assertThat(stream).containsExactly(1);
	}

	@Test
	void oneShotIterableIsNotConsumed() {
		Iterable<Integer> iterable = Stream.of(1)::iterator;
		pass(iterable);
		assertThat(iterable.iterator()).hasNext();
	}

	@Test
	void inputStreamIsNotRead() {
		InputStream stream = new ByteArrayInputStream(new byte[3]);
		pass(stream);
		assertThat(stream).hasBinaryContent(new byte[3]);
	}

	@Test
	void queuesAreNotDrained() {
		List<Queue<Integer>> queues = List.of(new LinkedBlockingQueue<>(List.of(1)), new ArrayDeque<>(List.of(1)));
		queues.forEach(this::pass);
		assertThat(queues).extracting(Queue::peek).containsExactly(1, 1);
	}

	@Test
	void methodsOfAnArgumentAreNotCalled() {
		Observed argument = new Observed();
		pass(argument);
		assertThat(argument.calls).isEmpty();
	}

	@Test
	void mockHasNoInteractions() {
		Object list = mock(List.class);
		pass(list);
		then(list).shouldHaveNoInteractions();
	}

	@Test
	void guavaTransformationIsNotEvaluated() {
		AtomicInteger evaluations = new AtomicInteger();
		pass(Lists.transform(List.of(1), evaluations::addAndGet));
		assertThat(evaluations).hasValue(0);
	}

	@Test
	void infiniteVavrStreamIsAccepted() {
		pass(io.vavr.collection.Stream.from(1));
	}

	@Test
	void protobufMessageJsonNodeAndPageableAreAccepted() {
		pass(List.of(StringValue.of("a"), JSON.readTree("[1]"), PageRequest.of(0, 5)));
	}

	@Test
	void servletRequestIsAccepted() {
		shared(Requests.class)
			.run(() -> pass(((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest()));
	}

	private void pass(Object argument) {
		assertThat(shared(Receiver.class).receive(argument)).isEqualTo("received");
	}

	static class Receiver {

		@DistributedLock(name = "receiver")
		String receive(Object argument) {
			HeldLocks.assertAny();
			return "received";
		}

	}

	public static class Observed {

		private final List<String> calls = new ArrayList<>();

		private final Object part = List.of();

		public Object getPart() {
			this.calls.add("getPart");
			return this.part;
		}

		@Override
		public boolean equals(Object other) {
			this.calls.add("equals");
			return this == other;
		}

		@Override
		public int hashCode() {
			this.calls.add("hashCode");
			return 0;
		}

		@Override
		public String toString() {
			this.calls.add("toString");
			return "";
		}

	}

}
