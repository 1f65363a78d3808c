package dev.distributedlock.autoconfigure.web;

import java.util.Map;
import java.util.stream.Stream;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.ModelAndView;

/**
 * The application's error pages. Abstracts over its {@code ErrorViewResolver} beans,
 * whose type differs between Spring Boot 3 and 4.
 */
@FunctionalInterface
public interface ErrorPages {

	/**
	 * Resolves the pages for an error, lazily and in the order of their resolvers.
	 * @param request the failed request
	 * @param status the status of the response
	 * @param model the attributes of the error
	 * @return the pages, of which the first is shown
	 */
	Stream<ModelAndView> resolve(HttpServletRequest request, HttpStatus status, Map<String, Object> model);

}
