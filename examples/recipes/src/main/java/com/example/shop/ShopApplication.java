package com.example.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class ShopApplication {

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@Bean
	Tenants tenants() {
		return (number) -> "tenant-7/" + number;
	}

	/** Keys that the application computes. */
	@FunctionalInterface
	public interface Tenants {

		String keyOf(String number);

	}

}
