package com.example.shop.recipes;

import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.rabbit.retry.MessageRecoverer;
import org.springframework.amqp.rabbit.retry.RejectAndDontRequeueRecoverer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
public class RabbitRedelivery {

	// tag::recoverer[]
	@Bean
	MessageRecoverer rabbitRecoverer() {
		MessageRecoverer reject = new RejectAndDontRequeueRecoverer();
		return (message, failure) -> {
			if (Failures.isTemporary(failure)) {
				throw new ImmediateRequeueAmqpException(failure);
			}
			reject.recover(message, failure);
		};
	}
	// end::recoverer[]

}
