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
package dev.distributedlock.entities;

import org.hibernate.bytecode.enhance.spi.DefaultEnhancementContext;
import org.hibernate.bytecode.enhance.spi.Enhancer;
import org.hibernate.bytecode.internal.bytebuddy.BytecodeProviderImpl;

import org.springframework.core.OverridingClassLoader;

/**
 * Loads the {@link Mappings} with Hibernate's bytecode enhancement.
 */
final class EnhancingClassLoader extends OverridingClassLoader {

	private final Enhancer enhancer = new BytecodeProviderImpl().getEnhancer(new DefaultEnhancementContext());

	EnhancingClassLoader() {
		super(Mappings.class.getClassLoader());
	}

	@Override
	protected boolean isEligibleForOverriding(String name) {
		return name.startsWith(Mappings.class.getName());
	}

	@Override
	protected byte[] transformIfNecessary(String name, byte[] bytes) {
		byte[] enhanced = this.enhancer.enhance(name, bytes);
		return (enhanced != null) ? enhanced : bytes;
	}

}
