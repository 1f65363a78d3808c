package dev.distributedlock.interceptor.validation;

/**
 * Checks all locks of an application after its beans have been created.
 */
@FunctionalInterface
interface StartupCheck {

	/**
	 * Logs warnings and collects the errors that make startup fail.
	 * @param mistakes the errors of all checks
	 */
	void check(DeclarationErrors mistakes);

}
