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
package dev.distributedlock.idempotency;

import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;

/**
 * Restores classes that only a builder or a factory method can create, such as those with
 * Lombok's {@code @Builder} or {@code @SuperBuilder}. As in Java serialization, no
 * constructor runs, and Jackson sets the fields.
 */
// Making all constructors visible would not help with one that takes a builder, and
// would change which one Jackson chooses in classes that it can already create.
final class BuiltTypesModule extends SimpleModule {

	private static final long serialVersionUID = 1L;

	@Override
	public void setupModule(SetupContext context) {
		context.addValueInstantiators(new ValueInstantiators.Base() {

			@Override
			public ValueInstantiator modifyValueInstantiator(DeserializationConfig config,
					BeanDescription.Supplier bean, ValueInstantiator found) {
				boolean creatable = found.canCreateUsingDefault() || found.canCreateFromObjectWith()
						|| found.canCreateUsingDelegate();
				return (!creatable && isBuilt(bean.getType())) ? new WithoutConstructor(found) : found;
			}

		});
	}

	private static boolean isBuilt(JavaType type) {
		Class<?> raw = type.getRawClass();
		return type.isConcrete() && !type.isContainerType() && !type.isEnumType() && !DataFields.isJdk(raw)
				&& (raw.getConstructors().length == 0 || ClassUtils.getStaticMethod(raw, "builder") != null);
	}

	private static final class WithoutConstructor extends ValueInstantiator.Delegating {

		private static final long serialVersionUID = 1L;

		private static final SpringObjenesis objenesis = new SpringObjenesis();

		WithoutConstructor(ValueInstantiator others) {
			super(others);
		}

		@Override
		public boolean canInstantiate() {
			return true;
		}

		@Override
		public boolean canCreateUsingDefault() {
			return true;
		}

		@Override
		public Object createUsingDefault(DeserializationContext context) {
			return objenesis.newInstance(getValueClass());
		}

	}

}
