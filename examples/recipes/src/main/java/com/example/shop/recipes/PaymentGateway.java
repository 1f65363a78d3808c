package com.example.shop.recipes;

@FunctionalInterface
public interface PaymentGateway {

	/** Charges an order. A second call for the same order has no effect. */
	String charge(long order, long cents);

}
