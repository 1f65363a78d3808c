package com.example.shop.recipes;

import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

// tag::key[]
@Component
public class IdempotencyKey {

	public String current() {
		var attributes = (ServletRequestAttributes) RequestContextHolder.currentRequestAttributes();
		return attributes.getRequest().getHeader("Idempotency-Key");
	}

}
// end::key[]
