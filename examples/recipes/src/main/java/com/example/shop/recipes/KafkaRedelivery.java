package com.example.shop.recipes;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

@Configuration(proxyBeanMethods = false)
public class KafkaRedelivery {

	private static final Log logger = LogFactory.getLog(KafkaRedelivery.class);

	// tag::handler[]
	@Bean
	DefaultErrorHandler kafkaErrorHandler() {
		DefaultErrorHandler handler = new DefaultErrorHandler((record, failure) -> {
			if (Failures.isTemporary(failure)) {
				// Spring Kafka 4.0.0 gets here with a batch, for which it ignores the back-off function.
				throw new KafkaException("The record will be redelivered", failure);
			}
			logger.error("Discarded " + KafkaUtils.format(record), failure);
		});
		BackOff everySecond = new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS);
		handler.setBackOffFunction((record, failure) -> Failures.isTemporary(failure) ? everySecond : null);
		// Otherwise a batch keeps its unlimited attempts when it later fails for another reason.
		handler.setResetStateOnExceptionChange(true);
		return handler;
	}
	// end::handler[]

}
