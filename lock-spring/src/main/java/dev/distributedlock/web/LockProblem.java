package dev.distributedlock.web;

import dev.distributedlock.DistributedLockException;

import org.springframework.http.HttpStatus;

/**
 * The HTTP response for an exception of this library. Declare a bean of this type to add
 * a response for an additional exception.
 *
 * @param exception the exception, or a supertype
 * @param status the response status
 * @param type the suffix of the problem type
 * @param title the problem title
 * @param detail what happened to the request, and what the client can do; contains
 * neither names nor keys
 */
public record LockProblem(Class<? extends DistributedLockException> exception, HttpStatus status, String type,
		String title, String detail) {

}
