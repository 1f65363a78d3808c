package dev.distributedlock.transaction;

import java.lang.reflect.Method;

import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;

/**
 * Observes whether a locked method with {@code REQUIRES_NEW} or {@code NOT_SUPPORTED} has
 * suspended the caller's transaction, which then does not keep its locks.
 */
// Has the same order as the transaction advice. Among advisors with equal order, the one
// defined first runs first, and this one is defined after the transaction advisor.
public final class OwnTransactionAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	private final transient LockedMethodSource operations;

	private final transient OwnTransactions own = new OwnTransactions();

	/**
	 * Creates an advisor.
	 * @param operations which methods are locked
	 */
	public OwnTransactionAdvisor(LockedMethodSource operations) {
		this.operations = operations;
		setOrder(Ordered.LOWEST_PRECEDENCE);
		setClassFilter((type) -> !operations.of(type).isEmpty());
		setAdvice((MethodInterceptor) (invocation) -> {
			OwnTransactions.entered(invocation);
			return invocation.proceed();
		});
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass).isPresent() && this.own.areDeclared(method, targetClass);
	}

}
