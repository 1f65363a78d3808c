package dev.distributedlock.internal;

import java.util.Collection;

/**
 * Provides the locks that are declared in the application.
 */
@FunctionalInterface
public interface LockDefinitions {

	/**
	 * Returns the declared locks known so far.
	 * @return the definitions
	 */
	Collection<LockDefinition> all();

}
