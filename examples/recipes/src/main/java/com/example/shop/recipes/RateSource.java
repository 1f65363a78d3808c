package com.example.shop.recipes;

@FunctionalInterface
public interface RateSource {

	double ask(String currency);

}
