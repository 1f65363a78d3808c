package dev.distributedlock.architecture.planted.engine;

import java.util.List;

import dev.distributedlock.architecture.planted.RestlessLock;
import dev.distributedlock.architecture.planted.interceptor.NosyInterceptor;

/**
 * Planted: an internal part of the engine that is public, depends on the advice, and
 * closes a cycle through the root.
 */
public class OpenEngine {

	/**
	 * Planted: users of a subclass see an internal type.
	 * @return this engine
	 */
	public List<OpenEngine> parts() {
		return List.of(this);
	}

	Object use() {
		return new Object[] { new RestlessLock(), new NosyInterceptor() };
	}

}
