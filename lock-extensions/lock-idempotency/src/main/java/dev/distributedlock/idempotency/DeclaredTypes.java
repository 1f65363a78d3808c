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

import java.lang.reflect.Field;
import java.util.List;

import org.springframework.core.ResolvableType;

/**
 * Resolves the declared types of the parts of a value, once for all elements of a
 * collection. Not thread-safe.
 */
/*-
 * The results are not cached by class. Spring also resolves the type variables of a raw type
 * against the enclosing declarations, so they depend on where a class is used, and so do the
 * stored digests.
 */
final class DeclaredTypes {

	private final Memo<ResolvableType, ResolvableType> components = new Memo<>(ResolvableType::getComponentType);

	private final Memo<ResolvableType, ResolvableType> elements = new Memo<>(
			(type) -> type.asCollection().getGeneric(0));

	private final Memo<ResolvableType, ResolvableType> maps = new Memo<>(ResolvableType::asMap);

	private final Memo<Class<?>, ResolvableType> undeclared = new Memo<>(ResolvableType::forClass);

	private final Memo<ResolvableType, List<DeclaredField>> fields = new Memo<>(DeclaredTypes::resolveFields);

	ResolvableType componentOf(ResolvableType array) {
		return this.components.get(array);
	}

	ResolvableType elementOf(ResolvableType collection) {
		return this.elements.get(collection);
	}

	ResolvableType asMap(ResolvableType map) {
		return this.maps.get(map);
	}

	/**
	 * Returns the data fields of a class, which may be a subclass of the declared one.
	 */
	List<DeclaredField> fieldsOf(ResolvableType declared, Class<?> actual) {
		return this.fields.get((declared.toClass() == actual) ? declared : this.undeclared.get(actual));
	}

	private static List<DeclaredField> resolveFields(ResolvableType owner) {
		return DataFields.of(owner.toClass())
			.fields()
			.stream()
			.map((field) -> new DeclaredField(field, ResolvableType.forField(field, owner),
					DataFields.mayCacheHashCode(field)))
			.toList();
	}

	record DeclaredField(Field field, ResolvableType type, boolean mayCacheHashCode) {
	}

}
