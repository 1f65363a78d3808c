package com.example.shop.recipes;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration(proxyBeanMethods = false)
@Profile("dead-letters")
public class KafkaDeadLetters {

	// tag::handler[]
	@Bean
	DefaultErrorHandler deadLetterHandler(KafkaTemplate<?, ?> kafka) {
		DeadLetterPublishingRecoverer deadLetters = new DeadLetterPublishingRecoverer(kafka);
		return new DefaultErrorHandler((record, failure) -> {
			if (Failures.isTemporary(failure)) {
				throw new KafkaException("The record will be redelivered", failure);
			}
			deadLetters.accept(record, failure);
		}, new FixedBackOff(1_000, 2));
	}
	// end::handler[]

}
