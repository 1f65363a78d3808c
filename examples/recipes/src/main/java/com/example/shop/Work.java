package com.example.shop;

/**
 * The body of a locked method. Tests supply their own.
 */
@FunctionalInterface
public interface Work {

	Work NONE = () -> {
	};

	void run() throws InterruptedException;

}
