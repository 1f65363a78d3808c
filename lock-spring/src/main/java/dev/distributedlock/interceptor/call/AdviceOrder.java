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

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.aop.Advisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;

/**
 * Sorts the advice that has the same order as the lock advice, which Spring leaves in the
 * order of registration. Spring Retry and Resilience4j run outside the lock, and all
 * other advice runs inside it.
 */
// There is no unused order value between Spring Retry and the transaction advice.
public final class AdviceOrder implements SmartInstantiationAwareBeanPostProcessor, Ordered {

	private static final List<String> OUTSIDE = List.of("org.springframework.retry.", "io.github.resilience4j.");

	/**
	 * Directly after the post-processor that creates proxies, before others add advice.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE + 1;
	}

	@Override
	public Object getEarlyBeanReference(Object bean, String beanName) {
		return postProcessAfterInitialization(bean, beanName);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof Advised proxy && !proxy.isFrozen()) {
			Stream.of(proxy.getAdvisors())
				.filter(DistributedLockAdvisor.class::isInstance)
				.findFirst()
				.ifPresent((lock) -> sort(proxy, lock));
		}
		return bean;
	}

	private static void sort(Advised proxy, Advisor lock) {
		List<Advisor> tied = Stream.of(proxy.getAdvisors())
			.filter((advisor) -> AnnotationAwareOrderComparator.INSTANCE.compare(advisor, lock) == 0)
			.toList();
		List<Advisor> sorted = tied.stream().sorted(Comparator.comparingInt(AdviceOrder::rank)).toList();
		if (!sorted.equals(tied)) {
			int position = proxy.indexOf(tied.get(0));
			tied.forEach(proxy::removeAdvisor);
			for (Advisor advisor : sorted) {
				proxy.addAdvisor(position++, advisor);
			}
		}
	}

	private static int rank(Advisor advisor) {
		if (advisor instanceof DistributedLockAdvisor) {
			return 0;
		}
		Class<?> type = (advisor.getAdvice() instanceof AbstractAspectJAdvice aspect)
				? aspect.getAspectJAdviceMethod().getDeclaringClass() : advisor.getAdvice().getClass();
		return OUTSIDE.stream().anyMatch(type.getName()::startsWith) ? -1 : 1;
	}

}
