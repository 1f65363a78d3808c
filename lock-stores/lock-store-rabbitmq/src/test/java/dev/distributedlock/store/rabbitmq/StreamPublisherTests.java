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

import java.time.Duration;

import com.rabbitmq.stream.ConfirmationHandler;
import com.rabbitmq.stream.ConfirmationStatus;
import com.rabbitmq.stream.Constants;
import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.MessageBuilder;
import com.rabbitmq.stream.Producer;
import com.rabbitmq.stream.ProducerBuilder;
import com.rabbitmq.stream.Resource;
import dev.distributedlock.store.rabbitmq.StreamPublisher.Outgoing;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StreamPublisher}, without a server.
 */
class StreamPublisherTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final Environment environment = mock(Environment.class);

	private final StreamPublisher publisher = new StreamPublisher(this.environment, Duration.ofMillis(50));

	private final Outgoing message = new Outgoing("locks", new byte[1]);

	private final Producer useless = producer();

	private final Producer working = producer();

	/** An Error terminates the thread of a producer. */
	@Test
	void producerThatReportsNothingIsReplaced() {
		createProducers(Resource.State.OPEN);
		assertThat(this.publisher.send(this.message).toCompletableFuture()).failsWithin(PATIENCE);
		assertThat(this.publisher.send(this.message).toCompletableFuture()).succeedsWithin(PATIENCE);
		then(this.useless).should().close();
	}

	/** The client abandons its search after an unexpected response. */
	@Test
	void producerThatFindsNoLeaderIsReplaced() {
		createProducers(Resource.State.RECOVERING);
		for (int i = 0; i < StreamPublisher.MAX_WAITS; i++) {
			assertThat(this.publisher.send(this.message).toCompletableFuture()).failsWithin(PATIENCE);
		}
		assertThat(this.publisher.send(this.message).toCompletableFuture()).succeedsWithin(PATIENCE);
		then(this.useless).should().close();
	}

	private static Producer producer() {
		Producer producer = mock(Producer.class);
		MessageBuilder messages = mock(MessageBuilder.class, Answers.RETURNS_SELF);
		given(producer.messageBuilder()).willReturn(messages);
		return producer;
	}

	/**
	 * Lets the client create first the useless producer, in the given state, and then the
	 * working one.
	 */
	private void createProducers(Resource.State first) {
		willAnswer((call) -> {
			call.<ConfirmationHandler>getArgument(1)
				.handle(new ConfirmationStatus(null, /* confirmed= */ true, Constants.RESPONSE_CODE_OK));
			return null;
		}).given(this.working).send(any(), any());
		Resource.Context context = mock(Resource.Context.class);
		given(context.currentState()).willReturn(first, Resource.State.OPEN);
		ProducerBuilder builder = mock(ProducerBuilder.class, Answers.RETURNS_SELF);
		given(builder.listeners(any(Resource.StateListener.class))).willAnswer((call) -> {
			call.<Resource.StateListener>getArgument(0).handle(context);
			return builder;
		});
		given(builder.build()).willReturn(this.useless, this.working);
		given(this.environment.producerBuilder()).willReturn(builder);
	}

}
