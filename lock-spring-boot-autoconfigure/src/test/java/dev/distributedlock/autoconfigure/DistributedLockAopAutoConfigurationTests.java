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
package dev.distributedlock.autoconfigure;

import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class DistributedLockAopAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class))
		.withUserConfiguration(Application.class);

	@Test
	void isRegisteredAsAutoConfiguration() {
		assertThat(ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader()))
			.contains(DistributedLockAopAutoConfiguration.class.getName());
	}

	@Test
	void locksAnnotatedMethods() {
		this.runner.run((context) -> {
			context.getBean(Service.class).run("1");
			assertThat(context.getBean(RecordingLockRegistry.class).events()).containsExactly("LOCK", "UNLOCK");
			assertThat(context).hasSingleBean(LockDefinitions.class);
			assertThat(context.getBean(DistributedLockAdvisor.class).getOrder())
				.isEqualTo(Ordered.LOWEST_PRECEDENCE - 1);
		});
	}

	@Test
	void orderIsConfigurable() {
		this.runner.withPropertyValues("distributed-lock.aop.order=7")
			.run((context) -> assertThat(context.getBean(DistributedLockAdvisor.class).getOrder()).isEqualTo(7));
	}

	@Test
	void worksWithoutBootAutoProxying() {
		this.runner.withPropertyValues("spring.aop.auto=false").run((context) -> {
			context.getBean(Service.class).run("1");
			assertThat(context.getBean(RecordingLockRegistry.class).events()).containsExactly("LOCK", "UNLOCK");
		});
	}

	@Test
	void registryIsCreatedOnceOnFirstCall() {
		AtomicInteger made = new AtomicInteger();
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class))
			.withBean(Service.class)
			.withBean(LockRegistry.class, () -> {
				made.incrementAndGet();
				return new RecordingLockRegistry();
			}, (definition) -> definition.setLazyInit(true))
			.run((context) -> {
				assertThat(made).hasValue(0);
				context.getBean(Service.class).run("1");
				context.getBean(Service.class).run("2");
				assertThat(made).hasValue(1);
			});
	}

	@Test
	void noBeanIsCreatedBeforeApplicationPostProcessors(CapturedOutput output) {
		this.runner.withUserConfiguration(PostProcessors.class, Properties.class).run((context) -> {
			context.getBean(Service.class).run("1");
			assertThat(context.getBean(RecordingLockRegistry.class).events()).containsExactly("LOCK", "UNLOCK");
			assertThat(output).doesNotContain("not eligible for getting processed by all BeanPostProcessors");
		});
	}

	@Test
	void outputCaptureDetectsEarlyBeans(CapturedOutput output) {
		this.runner.withUserConfiguration(EarlyBeans.class)
			.run((context) -> assertThat(output)
				.contains("not eligible for getting processed by all BeanPostProcessors"));
	}

	static class Service {

		@DistributedLock(key = "#id")
		public void run(String id) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

		@Bean
		RecordingLockRegistry lockRegistry() {
			return new RecordingLockRegistry();
		}

		@Bean
		Service service() {
			return new Service();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(DistributedLockProperties.class)
	static class Properties {

	}

	@Configuration(proxyBeanMethods = false)
	static class PostProcessors {

		@Bean
		static BeanPostProcessor first() {
			return new BeanPostProcessor() {
			};
		}

		@Bean
		static BeanPostProcessor second() {
			return new BeanPostProcessor() {
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class EarlyBeans {

		@Bean
		static BeanPostProcessor needsRegistry(LockRegistry registry) {
			return new BeanPostProcessor() {
			};
		}

	}

}
