package com.example.shop.recipes;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.distributedlock.idempotency.Idempotent;

import org.springframework.core.annotation.AliasFor;
import org.springframework.transaction.annotation.Transactional;

// tag::annotation[]
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Transactional
@Idempotent(name = "", key = "@idempotencyKey.current()")
public @interface NoRepeatSubmit {

	@AliasFor(annotation = Idempotent.class, attribute = "name")
	String value();

}
// end::annotation[]
