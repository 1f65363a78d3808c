package dev.distributedlock.autoconfigure.store;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Reports why a store could not be used and what to check.
 */
// Runs before Spring Boot's analyzers, one of which would report only the cause (several
// beans of one type) and suggest @Qualifier.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StoreStartupFailureAnalyzer extends AbstractFailureAnalyzer<StoreStartupException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, StoreStartupException cause) {
		return new FailureAnalysis(String.valueOf(cause.getMessage()), cause.action(), cause);
	}

}
