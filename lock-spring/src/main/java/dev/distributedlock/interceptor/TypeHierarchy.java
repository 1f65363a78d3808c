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

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The type hierarchy of a class: the class itself, its superclasses and all interfaces.
 * This includes the interfaces that other interfaces extend, which
 * {@link org.springframework.util.ClassUtils} leaves out.
 */
public final class TypeHierarchy {

	private TypeHierarchy() {
	}

	/**
	 * Returns the type hierarchy of a class.
	 * @param type the class
	 * @return the class, its superclasses, then the interfaces
	 */
	public static Set<Class<?>> of(Class<?> type) {
		Set<Class<?>> types = new LinkedHashSet<>();
		for (Class<?> above = type; above != null && above != Object.class; above = above.getSuperclass()) {
			types.add(above);
		}
		List.copyOf(types).forEach((above) -> addInterfaces(above, types));
		return types;
	}

	private static void addInterfaces(Class<?> type, Set<Class<?>> types) {
		for (Class<?> contract : type.getInterfaces()) {
			if (types.add(contract)) {
				addInterfaces(contract, types);
			}
		}
	}

}
