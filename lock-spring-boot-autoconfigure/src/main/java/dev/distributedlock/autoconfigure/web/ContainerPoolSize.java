package dev.distributedlock.autoconfigure.web;

/**
 * Reads the thread pool size of a servlet container other than Tomcat and Jetty.
 */
@FunctionalInterface
public interface ContainerPoolSize {

	/**
	 * Returns the size of the pool that the current request thread belongs to.
	 * @return the maximum number of threads, 0 if it is unknown
	 */
	int ofCurrentThread();

}
