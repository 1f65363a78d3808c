package dev.distributedlock.store.rabbitmq;

import com.rabbitmq.stream.ConsumerBuilder;
import com.rabbitmq.stream.Message;
import com.rabbitmq.stream.MessageHandler;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;
import org.mockito.ArgumentCaptor;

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

	private static MessageHandler.Context context(long offset) {
		MessageHandler.Context context = mock(MessageHandler.Context.class);
		given(context.offset()).willReturn(offset);
		given(context.timestamp()).willReturn(1L);
		return context;
	}

}
