package com.example.shop.recipes;

import java.util.List;

import com.example.shop.recipes.Payouts.Payout;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.ResultNotReplayableException;

import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.stereotype.Component;

@Component
@Profile("batches")
public class PayoutBatches {

	private final Payouts payouts;

	private final RabbitTemplate rabbit;

	private final KafkaTemplate<?, ?> kafka;

	public PayoutBatches(Payouts payouts, RabbitTemplate rabbit, KafkaTemplate<?, ?> kafka) {
		this.payouts = payouts;
		this.rabbit = rabbit;
		this.kafka = kafka;
	}

	// tag::rabbit[]
	@RabbitListener(queues = "payout-batches", containerFactory = "batches")
	public void fromRabbit(List<Payout> batch) {
		for (Payout payout : batch) {
			try {
				this.payouts.pay(payout);
			}
			catch (IdempotencyMismatchException | ResultNotReplayableException ex) {
				this.rabbit.convertAndSend("payouts.dlq", payout);
			}
		}
	}
	// end::rabbit[]

	// tag::kafka[]
	@KafkaListener(topics = "payout-batches", batch = "true")
	public void fromKafka(List<Payout> batch) {
		for (int i = 0; i < batch.size(); i++) {
			try {
				payOrDeadLetter(batch.get(i));
			}
			catch (RuntimeException ex) {
				throw new BatchListenerFailedException("The payout has failed", ex, i);
			}
		}
	}

	private void payOrDeadLetter(Payout payout) {
		try {
			this.payouts.pay(payout);
		}
		catch (IdempotencyMismatchException | ResultNotReplayableException ex) {
			this.kafka.send(MessageBuilder.withPayload(payout).setHeader(KafkaHeaders.TOPIC, "payout-batches-dlt").build()).join();
		}
	}
	// end::kafka[]

}
