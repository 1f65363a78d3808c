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

import com.rabbitmq.stream.ConsumerBuilder;
import com.rabbitmq.stream.Message;
import com.rabbitmq.stream.MessageHandler;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Answers;
import org.mockito.ArgumentCaptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StreamTail}, without a server.
 */
class StreamTailTests {

	private final Follower follower = mock(Follower.class);

	@Test
	void foreignMessageWithoutBytesIsAnEmptyEntry() {
		ConsumerBuilder consumers = mock(ConsumerBuilder.class, Answers.RETURNS_SELF);
		new StreamTail(this.follower, mock(LeaderEpochs.class), null).open(consumers);
		ArgumentCaptor<MessageHandler> handler = ArgumentCaptor.forClass(MessageHandler.class);
		then(consumers).should().messageHandler(handler.capture());
		Message withoutBody = mock(Message.class);
		handler.getValue().handle(context(0), withoutBody);
		then(this.follower).should().apply(0, 0, 1, new byte[0]);
		Message withText = mock(Message.class);
		given(withText.getBodyAsBinary()).willThrow(new IllegalStateException("planned by test"));
		handler.getValue().handle(context(1), withText);
		then(this.follower).should().apply(1, 0, 1, new byte[0]);
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, 1, 3 })
	void nothingIsAppliedAfterAGapOrARepetition(long unexpected) {
		ConsumerBuilder consumers = mock(ConsumerBuilder.class, Answers.RETURNS_SELF);
		StreamTail tail = new StreamTail(this.follower, mock(LeaderEpochs.class), new Mark(0, 1));
		tail.open(consumers);
		ArgumentCaptor<MessageHandler> handler = ArgumentCaptor.forClass(MessageHandler.class);
		then(consumers).should().messageHandler(handler.capture());
		for (long offset : new long[] { 0, 1, unexpected, 2 }) {
			handler.getValue().handle(context(offset), mock(Message.class));
		}
		then(this.follower).should().apply(1, 0, 1, new byte[0]);
		then(this.follower).shouldHaveNoMoreInteractions();
		assertThat(tail.isEnded()).isTrue();
		assertThat(tail.unexpected()).isEqualTo(new Mark(unexpected, 1));
	}

	@Test
	void recreatedStreamWithAnEntryAtTheSameOffsetIsNotContinued() {
		ConsumerBuilder consumers = mock(ConsumerBuilder.class, Answers.RETURNS_SELF);
		StreamTail tail = new StreamTail(this.follower, mock(LeaderEpochs.class), new Mark(7, 0));
		tail.open(consumers);
		ArgumentCaptor<MessageHandler> handler = ArgumentCaptor.forClass(MessageHandler.class);
		then(consumers).should().messageHandler(handler.capture());
		handler.getValue().handle(context(7), mock(Message.class));
		handler.getValue().handle(context(8), mock(Message.class));
		then(this.follower).shouldHaveNoInteractions();
		assertThat(tail.unexpected()).isEqualTo(new Mark(7, 1));
	}

	@Test
	void entriesHaveTheEpochOfTheirLeader() {
		ConsumerBuilder consumers = mock(ConsumerBuilder.class, Answers.RETURNS_SELF);
		LeaderEpochs epochs = mock();
		given(epochs.current()).willReturn(4L, 5L);
		new StreamTail(this.follower, epochs, null).open(consumers);
		ArgumentCaptor<MessageHandler> handler = ArgumentCaptor.forClass(MessageHandler.class);
		then(consumers).should().messageHandler(handler.capture());
		handler.getValue().handle(context(0), mock(Message.class));
		handler.getValue().handle(context(1), mock(Message.class));
		then(this.follower).should().apply(0, 4, 1, new byte[0]);
		then(this.follower).should().apply(1, 5, 1, new byte[0]);
	}

	private static MessageHandler.Context context(long offset) {
		MessageHandler.Context context = mock(MessageHandler.Context.class);
		given(context.offset()).willReturn(offset);
		given(context.timestamp()).willReturn(1L);
		return context;
	}

}
