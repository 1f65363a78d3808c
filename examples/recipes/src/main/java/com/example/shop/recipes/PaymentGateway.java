package com.example.shop.recipes;

@FunctionalInterface
public interface PaymentGateway {

	/** Charges an order. A second call with the same order charges nothing more. */
	String charge(long order, long cents);

}
