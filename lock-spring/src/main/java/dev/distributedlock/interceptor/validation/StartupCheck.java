package dev.distributedlock.interceptor.validation;

/**
 * Checks all locks of an application after its beans have been created.
 */
@FunctionalInterface
interface StartupCheck {

	/**
	 * Logs warnings and collects the mistakes that make the application fail.
	 * @param mistakes the mistakes of all checks
	 */
	void check(DeclarationErrors mistakes);

}
