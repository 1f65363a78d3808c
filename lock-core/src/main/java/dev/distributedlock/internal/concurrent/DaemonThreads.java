/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.internal.concurrent;

import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Creates the daemon threads of this library. They inherit nothing from the thread that
 * happens to need them first.
 */
public final class DaemonThreads implements ThreadFactory {

	private final String name;

	private final AtomicInteger count = new AtomicInteger();

	/**
	 * Creates a factory.
	 * @param name the name of the threads, numbered if it ends with a hyphen
	 */
	public DaemonThreads(String name) {
		this.name = name;
	}

	/**
	 * Returns a factory for threads that run potentially blocking code. They are virtual
	 * threads on Java 24 and later. In earlier versions, a virtual thread that blocks in
	 * a monitor can keep all others from running.
	 * @param name the name of the threads, to which their number is added
	 * @return the factory
	 */
	public static ThreadFactory forBlockingCode(String name) {
		DaemonThreads platform = new DaemonThreads(name);
		if (!areVirtualForBlockingCode()) {
			return platform;
		}
		try {
			// This library also runs on versions without these methods.
			Class<?> type = Class.forName("java.lang.Thread$Builder");
			Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
			type.getMethod("name", String.class, long.class).invoke(builder, name, 1);
			type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
			ThreadFactory virtual = (ThreadFactory) type.getMethod("factory").invoke(builder);
			return (task) -> withClassLoader(virtual.newThread(task));
		}
		// In a native image, for example.
		catch (ReflectiveOperationException ex) {
			return platform;
		}
	}

	/**
	 * Returns whether {@link #forBlockingCode(String)} uses virtual threads.
	 * @return whether this Java version is suitable for it
	 */
	public static boolean areVirtualForBlockingCode() {
		return Runtime.version().feature() >= 24;
	}

	@Override
	public Thread newThread(Runnable task) {
		int number = this.count.incrementAndGet();
		// Inherits no thread-locals, because a data source or a listener may choose the
		// user or tenant from one.
		Thread thread = new Thread(null, task, this.name.endsWith("-") ? this.name + number : this.name,
				/* stackSize= */ 0, /* inheritThreadLocals= */ false);
		thread.setDaemon(true);
		return withClassLoader(thread);
	}

	private static Thread withClassLoader(Thread thread) {
		// Otherwise, newer JDKs set the system class loader. In an executable jar, that
		// one
		// sees neither the application nor this library, and the common pool has it too.
		ClassLoader own = DaemonThreads.class.getClassLoader();
		ClassLoader inherited = Thread.currentThread().getContextClassLoader();
		boolean seesLibrary = Stream.iterate(inherited, Objects::nonNull, ClassLoader::getParent)
			.anyMatch((loader) -> loader.equals(own));
		thread.setContextClassLoader(seesLibrary ? inherited : own);
		return thread;
	}

	/**
	 * Returns whether a thread has called {@link System#exit}, which never returns.
	 * @param thread the thread
	 * @return {@code true} if the thread is exiting the JVM
	 */
	public static boolean isExiting(Thread thread) {
		return Stream.of(thread.getStackTrace())
			.anyMatch((frame) -> frame.getClassName().equals("java.lang.Runtime")
					&& frame.getMethodName().equals("exit"));
	}

}
