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
package dev.distributedlock.interceptor;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which self-invocations fail at startup, cause a warning, or are accepted. */
@ExtendWith(OutputCaptureExtension.class)
class SelfInvocationVerdictTests {

	private static final String WARNING = "calls its own locked methods";

	@ParameterizedTest
	@ValueSource(classes = { SelfCallers.Direct.class, SelfCallers.InLambda.class, SelfCallers.ByReference.class,
			SelfCallers.InNestedLambda.class, SelfCallers.InAnonymousClass.class, SelfCallers.InPublisher.class,
			SelfCallers.ThroughPrivateMethods.class, SelfCallers.ThroughOwnRetry.class,
			SelfCallers.ThroughStaticMethod.class, SelfCallers.BesideItsProxy.class, SelfCallers.InCatchBlock.class,
			SelfCallers.Synchronized.class, SelfCallers.Recursive.class, SelfCallers.SharesAHelper.class,
			SelfCallers.ScheduledAndCalled.class, SelfCallers.ScheduledByACallback.class })
	void callWithoutAnyLockFailsAtStartup(Class<?> bean) {
		LockedBeans.startFails(LockedBeans.context(), bean, bean.getName(), "all() calls pay", "another bean",
				"LockOperations");
	}

	@Test
	void messageNamesTheMethodThatMakesTheCall() {
		LockedBeans.startFails(LockedBeans.context(), SelfCallers.ThroughPrivateMethods.class,
				"all() calls pay through second()");
	}

	@ParameterizedTest
	@ValueSource(classes = { SelfCallers.HandedToAnotherBean.class, SelfCallers.HandedOnByAHelper.class,
			SelfCallers.PublisherHandedToAnotherBean.class, SelfCallers.UnderAnotherKindOfLock.class,
			SelfCallers.UnderAnotherName.class, SelfCallers.AfterTheLock.class, SelfCallers.LeavesTheLock.class,
			SelfCallers.PublicHelper.class, SelfCallers.Initializing.class, SelfCallers.UsesItsOtherLock.class,
			SelfCallers.Fallback.class })
	void callThatMayBeCorrectCausesAWarning(Class<?> bean, CapturedOutput output) {
		LockedBeans.context().withBean(bean).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce(WARNING).contains("all() calls pay");
	}

	@ParameterizedTest
	@ValueSource(classes = { SelfCallers.InCode.class, SelfCallers.InCodeOfAHelper.class, SelfCallers.WithLease.class,
			SelfCallers.RequiresALock.class, SelfCallers.PrivateHelper.class, SelfCallers.ProtectedHelper.class,
			SelfCallers.LambdaUnderTheLock.class, SelfCallers.AllKeys.class, SelfCallers.BothKeys.class,
			SelfCallers.WarmUp.class, SelfCallers.ProxyIfThereIsOne.class })
	void correctCallIsAccepted(Class<?> bean, CapturedOutput output) {
		LockedBeans.context().withBean(bean).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void initMethodOfABeanDefinitionCausesAWarning(CapturedOutput output) {
		LockedBeans.context()
			.withUserConfiguration(WithInitMethod.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	void declaredTypeOfABeanIsNotJudgedIfItsClassReplacesTheCaller(CapturedOutput output) {
		LockedBeans.context()
			.withUserConfiguration(WithSubclass.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void beanIsJudgedBesideABeanOfItsSubclass() {
		LockedBeans.startFails(LockedBeans.context().withBean(Replacing.class), SelfCallers.Direct.class,
				"all() calls pay");
	}

	static class WithInitMethod {

		@Bean(initMethod = "all")
		SelfCallers.Direct orders() {
			return new SelfCallers.Direct();
		}

	}

	static class WithSubclass {

		@Bean
		SelfCallers.Direct orders() {
			return new Replacing();
		}

	}

	static class Replacing extends SelfCallers.Direct {

		@Override
		public void all() {
		}

	}

}
