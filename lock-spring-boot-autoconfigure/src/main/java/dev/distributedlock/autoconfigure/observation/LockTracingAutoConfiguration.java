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
package dev.distributedlock.autoconfigure.observation;

import dev.distributedlock.observation.LockSpans;
import dev.distributedlock.store.LockStore;
import io.micrometer.tracing.Tracer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link AutoConfiguration Auto-configuration} for lock tracing, if Micrometer Tracing is
 * present.
 */
@AutoConfiguration
@ConditionalOnClass(Tracer.class)
public final class LockTracingAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(LockTracingAutoConfiguration.class);

	// The tracer is looked up when a lock is first used. Its exporter may need the meter
	// registry, whose binders need the lock registry.
	@Bean("dev.distributedlock.spans")
	LockSpans distributedLockSpans(ObjectProvider<Tracer> tracer, ObjectProvider<LockStore> store) {
		return new LockSpans(SingletonSupplier.of(() -> find(tracer)),
				SingletonSupplier.of(() -> store.getObject().name()));
	}

	/** A tracing problem must not fail the call that needs the lock. */
	private static Tracer find(ObjectProvider<Tracer> tracers) {
		try {
			return tracers.getIfAvailable(() -> Tracer.NOOP);
		}
		catch (NoUniqueBeanDefinitionException ex) {
			logger.warn("Locks are not traced because there are several Tracer beans: {}. Mark one as @Primary.",
					ex.getBeanNamesFound());
			return Tracer.NOOP;
		}
	}

}
