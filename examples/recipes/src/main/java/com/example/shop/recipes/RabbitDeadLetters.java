package com.example.shop.recipes;

import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
public class RabbitDeadLetters {

	// tag::queues[]
	@Bean
	Declarables payoutQueues() {
		return new Declarables(
				QueueBuilder.durable("payouts").deadLetterExchange("").deadLetterRoutingKey("payouts.dlq").build(),
				QueueBuilder.durable("payouts.dlq").build());
	}
	// end::queues[]

}
