package com.example.shop.recipes;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

@Configuration(proxyBeanMethods = false)
@Profile("dead-letters")
public class KafkaDeadLetters {

	// tag::handler[]
	@Bean
	DefaultErrorHandler deadLetterHandler(KafkaTemplate<?, ?> kafka) {
		DeadLetterPublishingRecoverer deadLetters = new DeadLetterPublishingRecoverer(kafka);
		DefaultErrorHandler handler = new DefaultErrorHandler((record, failure) -> {
			if (Failures.isTemporary(failure)) {
				throw new KafkaException("The record will be redelivered", failure);
			}
			deadLetters.accept(record, failure);
		});
		BackOff everySecond = new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS);
		handler.setBackOffFunction((record, failure) -> Failures.isTemporary(failure) ? everySecond : null);
		return handler;
	}
	// end::handler[]

}
