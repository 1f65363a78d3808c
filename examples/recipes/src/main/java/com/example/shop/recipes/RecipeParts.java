package com.example.shop.recipes;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * What the recipes talk to.
 */
@Configuration(proxyBeanMethods = false)
class RecipeParts {

	@Bean
	PaymentGateway paymentGateway() {
		return (order, cents) -> "receipt of " + order;
	}

	@Bean
	RateSource rateSource() {
		return (currency) -> 1.1;
	}

}
