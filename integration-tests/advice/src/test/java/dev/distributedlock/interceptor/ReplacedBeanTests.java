package dev.distributedlock.interceptor;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.bean.override.convention.TestBean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application starts if a test replaces a locked bean. The replacement,
 * like a mock, has no proxy.
 */
@SpringBootTest(webEnvironment = WebEnvironment.NONE, properties = "distributed-lock.store=in-memory")
class ReplacedBeanTests {

	@TestBean
	private Payments payments;

	static Payments payments() {
		return new Payments();
	}

	@Test
	void replacementOfALockedBeanIsAccepted(@Autowired Payments injected) {
		assertThat(injected).isSameAs(this.payments).isExactlyInstanceOf(Payments.class);
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Payments.class)
	@ImportAutoConfiguration({ InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
			DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class })
	static class Application {

	}

	static class Payments {

		@DistributedLock(name = "payments")
		public String pay() {
			return "paid";
		}

	}

}
