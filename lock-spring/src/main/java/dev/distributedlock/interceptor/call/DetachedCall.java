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
package dev.distributedlock.interceptor.call;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

/**
 * A call that continues on another thread after its proxy has returned.
 */
// Provides the context that a pool thread lacks. One part is the application class
// loader: common pool threads have the system class loader, which does not see the jars
// inside an executable jar. The other part is the current invocation, which inner AspectJ
// advice looks up.
final class DetachedCall {

	private final MethodInvocation invocation;

	private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

	/**
	 * Detaches a call from the current thread.
	 * @param invocation the call
	 */
	DetachedCall(MethodInvocation invocation) {
		this.invocation = copy(invocation);
	}

	MethodInvocation invocation() {
		return this.invocation;
	}

	/** Calls the method. May be used more than once. */
	@Nullable Object proceed() throws Throwable {
		return ExposeInvocationInterceptor.INSTANCE.invoke(copy(this.invocation));
	}

	/** Calls the method with a different last argument. */
	@Nullable Object proceed(Object lastArgument) throws Throwable {
		MethodInvocation call = copy(this.invocation);
		@Nullable Object[] arguments = call.getArguments();
		arguments[arguments.length - 1] = lastArgument;
		return ExposeInvocationInterceptor.INSTANCE.invoke(call);
	}

	/** Runs a part of the call on the current thread. */
	void run(Runnable part) {
		Thread thread = Thread.currentThread();
		ClassLoader before = thread.getContextClassLoader();
		thread.setContextClassLoader(this.classLoader);
		try {
			part.run();
		}
		finally {
			thread.setContextClassLoader(before);
		}
	}

	private static MethodInvocation copy(MethodInvocation invocation) {
		return (invocation instanceof ProxyMethodInvocation call) ? call.invocableClone() : invocation;
	}

}
