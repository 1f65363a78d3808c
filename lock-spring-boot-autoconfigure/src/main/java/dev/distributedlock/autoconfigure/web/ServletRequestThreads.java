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
package dev.distributedlock.autoconfigure.web;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

import dev.distributedlock.internal.hook.RequestThreads;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import org.apache.catalina.Container;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.tomcat.util.threads.ResizableExecutor;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Finds the platform threads of a servlet container, and the size of their pool.
 */
final class ServletRequestThreads implements ServletRequestListener, RequestThreads.Lookup {

	/*-
	 * Only a real container calls a request listener, on its own thread and before all filters.
	 * A filter would also see MockMvc threads, and RequestContextHolder would also see executor threads to which a TaskDecorator has copied the request.
	 */

	/** The Tomcat and Jetty default, assumed if the pool size is unknown. */
	private static final int DEFAULT_SIZE = 200;

	private static final boolean TOMCAT = isPresent("org.apache.catalina.WebResourceRoot");

	private static final boolean JETTY = isPresent("org.eclipse.jetty.util.thread.ThreadPool");

	private final Map<Thread, RequestThreads> byThread = Collections.synchronizedMap(new WeakHashMap<>());

	private final Map<Executor, RequestThreads> byExecutor = new ConcurrentHashMap<>();

	/** The pools of other containers, by their size. */
	private final Map<Integer, RequestThreads> others = new ConcurrentHashMap<>();

	private final ContainerPoolSize otherSize;

	ServletRequestThreads(ContainerPoolSize otherSize) {
		this.otherSize = otherSize;
	}

	private static boolean isPresent(String type) {
		return ClassUtils.isPresent(type, ServletRequestThreads.class.getClassLoader());
	}

	@Override
	public @Nullable RequestThreads of(Thread thread) {
		return this.byThread.get(thread);
	}

	@Override
	public void requestInitialized(ServletRequestEvent event) {
		Thread thread = Thread.currentThread();
		if (!isVirtual(thread) && !this.byThread.containsKey(thread)) {
			this.byThread.put(thread, poolOf(event));
		}
	}

	/** Java 17 has no {@code Thread.isVirtual()}, and reflection needs a native hint. */
	private static boolean isVirtual(Thread thread) {
		String type = thread.getClass().getName();
		return type.startsWith("java.lang.") && type.endsWith("VirtualThread");
	}

	private RequestThreads poolOf(ServletRequestEvent event) {
		Executor executor = (TOMCAT) ? Tomcat.executor(event) : null;
		if (executor == null && event.getServletContext()
			.getAttribute("org.eclipse.jetty.server.Executor") instanceof Executor own) {
			executor = own;
		}
		if (executor != null) {
			return this.byExecutor.computeIfAbsent(executor, (key) -> new RequestThreads(size(key)));
		}
		int size = this.otherSize.ofCurrentThread();
		return this.others.computeIfAbsent((size > 0) ? size : DEFAULT_SIZE, RequestThreads::new);
	}

	private static int size(Executor executor) {
		int size = (executor instanceof ThreadPoolExecutor pool) ? pool.getMaximumPoolSize() : 0;
		if (size <= 0 && TOMCAT) {
			size = Tomcat.size(executor);
		}
		if (size <= 0 && JETTY) {
			size = Jetty.size(executor);
		}
		return (size > 0) ? size : DEFAULT_SIZE;
	}

	/** Loaded only if Tomcat is present. */
	private static final class Tomcat {

		static @Nullable Executor executor(ServletRequestEvent event) {
			Object resources = event.getServletContext().getAttribute("org.apache.catalina.resources");
			Service service = (resources instanceof WebResourceRoot root) ? Container.getService(root.getContext())
					: null;
			Connector connector = (service != null) ? connector(service, event.getServletRequest()) : null;
			return (connector != null) ? connector.getProtocolHandler().getExecutor() : null;
		}

		/** Falls back to the first one, because a proxy may report another port. */
		private static @Nullable Connector connector(Service service, ServletRequest request) {
			Connector[] connectors = service.findConnectors();
			for (Connector connector : connectors) {
				if (connector.getLocalPort() == request.getLocalPort()) {
					return connector;
				}
			}
			return (connectors.length > 0) ? connectors[0] : null;
		}

		static int size(Executor executor) {
			if (executor instanceof org.apache.tomcat.util.threads.ThreadPoolExecutor pool) {
				return pool.getMaximumPoolSize();
			}
			return (executor instanceof ResizableExecutor pool) ? pool.getMaxThreads() : 0;
		}

	}

	/** Loaded only if Jetty is present. */
	private static final class Jetty {

		static int size(Executor executor) {
			// Acceptors and selectors take their threads from the same pool.
			if (executor instanceof QueuedThreadPool pool) {
				return pool.getMaxThreads() - pool.getLeasedThreads();
			}
			return (executor instanceof ThreadPool.SizedThreadPool pool) ? pool.getMaxThreads() : 0;
		}

	}

}
