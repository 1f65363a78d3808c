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
				throw new KafkaException("The record will be redelivered", failure);
			}
			logger.error("Discarded " + KafkaUtils.format(record), failure);
		});
		// Limited, so that the code above decides again: a batch may later fail for another reason.
		BackOff everySecond = new FixedBackOff(1_000, 9);
		handler.setBackOffFunction((record, failure) -> Failures.isTemporary(failure) ? everySecond : null);
		// Another kind of failure gets its own attempts.
		handler.setResetStateOnExceptionChange(true);
		return handler;
	}
	// end::handler[]

}
