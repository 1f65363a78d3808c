package com.example.shop.guides;

import dev.distributedlock.LockBusyException;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

@RestControllerAdvice
class LockErrors {

	@ExceptionHandler(LockBusyException.class)
	ResponseEntity<ApiError> busy() {
		return ResponseEntity.status(429).body(new ApiError("BUSY", "Please try again"));
	}

	record ApiError(String code, String message) {
	}

}
