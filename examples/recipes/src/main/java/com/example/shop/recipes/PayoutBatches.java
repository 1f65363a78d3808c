package com.example.shop.recipes;

import java.util.List;

import com.example.shop.recipes.Payouts.Payout;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.ResultNotReplayableException;

import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.stereotype.Component;

@Component
@Profile("batches")
public class PayoutBatches {

	private final Payouts payouts;

	private final RabbitTemplate rabbit;

	PayoutBatches(Payouts payouts, RabbitTemplate rabbit) {
		this.payouts = payouts;
		this.rabbit = rabbit;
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
				this.payouts.pay(batch.get(i));
			}
			catch (RuntimeException ex) {
				throw new BatchListenerFailedException("The payout has failed", ex, i);
			}
		}
	}
	// end::kafka[]

}
