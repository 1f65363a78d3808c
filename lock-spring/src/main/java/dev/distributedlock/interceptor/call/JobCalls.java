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

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.job.Job;
import dev.distributedlock.job.JobCall;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.job.JobRun;
import dev.distributedlock.support.LockTemplate;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Handles calls to scheduled jobs. As a post-processor, registers them and adds the
 * advice that distinguishes scheduled runs from manual calls.
 */
// That advice must be the outermost one: behind @Async, both kinds of calls look the
// same. This post-processor has no order, so it runs after those that add @Async and
// @Retryable. It is defined after NestedProxies.
public final class JobCalls implements BeanPostProcessor {

	private static final String RUN = JobRun.class.getName();

	private final LockedMethodSource operations;

	/**
	 * Creates the post-processor.
	 * @param operations determines which methods are jobs
	 */
	public JobCalls(LockedMethodSource operations) {
		this.operations = operations;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		List<Advised> proxies = NestedProxies.locking(bean);
		for (Advised proxy : proxies) {
			List<LockedMethod> jobs = jobsOf(proxy);
			if (jobs.isEmpty()) {
				continue;
			}
			if (proxies.size() > 1) {
				throw site(jobs.get(0)).invalid(
						"is behind two proxies with the lock advice, so each run would be skipped for its own claim",
						"Remove the second proxy creator, or its 'frozen' property.");
			}
			// An inner proxy may be that of another bean.
			if (Arrays.stream(proxy.getAdvisors()).noneMatch(CallerAdvisor.class::isInstance)) {
				addJobs(proxy, jobs, NestedProxies.lockAdvisor(proxy).orElseThrow());
			}
		}
		return bean;
	}

	private List<LockedMethod> jobsOf(Advised proxy) {
		Class<?> type = proxy.getTargetClass();
		return (type != null) ? this.operations.of(type).values().stream().filter(LockedMethod::job).toList()
				: List.of();
	}

	private void addJobs(Advised advised, List<LockedMethod> jobs, DistributedLockAdvisor locks) {
		jobs.forEach((operation) -> register(locks.jobs(), this.operations, operation).beanCreated());
		if (!advised.isFrozen()) {
			advised.addAdvisor(0,
					new CallerAdvisor(this.operations, (invocation) -> noteCaller(locks.jobs(), invocation)));
		}
	}

	private @Nullable Object noteCaller(JobLocks jobs, MethodInvocation invocation) throws Throwable {
		try (JobRun run = jobs.begin(register(jobs, this.operations, this.operations.of(invocation)))) {
			((ProxyMethodInvocation) invocation).setUserAttribute(RUN, run);
			return invocation.proceed();
		}
	}

	static @Nullable Object run(LockRegistry registry, LockTemplate template, JobLocks jobs,
			LockedMethodSource operations, LockedMethod operation, MethodInvocation invocation) throws Throwable {
		JobCall call = new JobCall(operation.requestsFor(invocation).get(0).key(),
				(request) -> template.acquire(operation.location(), List.of(request), invocation.getArguments()),
				(key) -> (registry instanceof LockMonitor monitor) ? monitor.findHolder(key) : Optional.empty(),
				() -> BlockingCall.proceed(operation, invocation), operation.whenBusy().value());
		if (((ProxyMethodInvocation) invocation).getUserAttribute(RUN) instanceof JobRun noted) {
			return noted.proceed(call);
		}
		try (JobRun run = jobs.begin(register(jobs, operations, operation))) {
			return run.proceed(call);
		}
	}

	private static Job register(JobLocks jobs, LockedMethodSource operations, LockedMethod job) {
		DeclaredLock lock = job.locks().get(0);
		return jobs.register(site(job), lock.request(), () -> operations.isSharedByJobs(lock.definition().name()));
	}

	private static DeclarationSite site(LockedMethod operation) {
		return operation.locks().get(0).declaration();
	}

	private static final class CallerAdvisor extends StaticMethodMatcherPointcutAdvisor {

		private static final long serialVersionUID = 1L;

		private final transient LockedMethodSource operations;

		CallerAdvisor(LockedMethodSource operations, MethodInterceptor advice) {
			super(advice);
			this.operations = operations;
		}

		@Override
		public boolean matches(Method method, Class<?> targetClass) {
			return this.operations.find(method, targetClass).filter(LockedMethod::job).isPresent();
		}

	}

}
