package com.example.shop.recipes;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Collaborators of the recipes.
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
