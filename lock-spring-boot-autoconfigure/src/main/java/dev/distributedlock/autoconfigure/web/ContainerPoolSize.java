package dev.distributedlock.autoconfigure.web;

/**
 * Reads the size of the thread pool of a servlet container other than Tomcat and Jetty.
 */
@FunctionalInterface
public interface ContainerPoolSize {

	/**
	 * Returns the size of the pool of the current thread, which is serving a request.
	 * @return the maximum number of threads, 0 if it is unknown
	 */
	int ofCurrentThread();

}
