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
package dev.distributedlock.carts;

import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.distributedlock.carts.Shop.Cart;

import org.springframework.data.domain.PageImpl;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The parts of a cart that an application may pass or return.
 */
enum Part {

	ENTITY((cart) -> cart),

	PROXY(Cart::getWallet),

	ENTITY_IN_CONTAINERS((cart) -> Map.of("page", new PageImpl<>(List.of(Optional.of(new Cart[] { cart }))))),

	PROJECTION((cart) -> new SpelAwareProxyProjectionFactory().createProjection(Projection.class, cart)),

	LAZY_ENTITIES(Cart::getItems),

	LAZY_VALUES((cart) -> new Tags(cart.tags())),

	UNMODIFIABLE_LIST((cart) -> Collections.unmodifiableList(cart.getItems())),

	UNMODIFIABLE_SET((cart) -> Collections.unmodifiableSet(cart.codes())),

	UNMODIFIABLE_MAP((cart) -> Collections.unmodifiableMap(cart.notes())),

	NESTED_VIEWS((cart) -> new Tags(Collections
		.unmodifiableList(Collections.synchronizedList(Collections.checkedList(cart.tags(), String.class))))),

	REVERSED_LIST((cart) -> reversed(cart.getItems())),

	VIEW_OF_A_LIBRARY((cart) -> Collections.unmodifiableList(Lists.transform(cart.tags(), String::strip))),

	KEYS_OF_A_VIEW((cart) -> Maps.transformValues(cart.notes(), String::strip).values()),

	VIEW_THAT_READS_ENTITIES((cart) -> Lists.transform(List.of(cart), (each) -> each.getItems().size())),

	PLAIN_VIEW_OF_A_LIBRARY((cart) -> Lists.reverse(cart.tags())),

	OWN_LIST((cart) -> new OwnList(cart.tags())),

	CACHING_GETTER(CachedSize::new),

	CACHED_HASH_CODE((cart) -> new HashedCodes(cart)),

	TRANSIENT_ENTITY(TransientCart::new),

	INNER_CLASS_OF_AN_ENTITY(Cart::summary),

	LAMBDA((cart) -> new Counter(() -> cart.getItems().size())),

	DTO((cart) -> Map.of("state", cart.getState())),

	EMBEDDABLE(Cart::price),

	COPIED_VALUES((cart) -> new Tags(List.copyOf(cart.tags()))),

	LOADED_VALUES((cart) -> cart.tags().isEmpty() ? List.of() : Collections.unmodifiableList(cart.tags()));

	@SuppressWarnings("ImmutableEnumChecker")
	private final Function<Cart, Object> part;

	Part(Function<Cart, Object> part) {
		this.part = part;
	}

	Object of(Cart cart) {
		return this.part.apply(cart);
	}

	boolean isPlainData() {
		return compareTo(DTO) >= 0;
	}

	/** The JDK has such a view since version 21. */
	private static Object reversed(List<?> list) {
		return Optional.ofNullable(ClassUtils.getMethodIfAvailable(List.class, "reversed"))
			.map((method) -> ReflectionUtils.invokeMethod(method, list))
			.orElseGet(() -> Lists.reverse(list));
	}

	public interface Projection {

		List<Shop.Item> getItems();

	}

	record Tags(List<String> tags) {
	}

	record Counter(IntSupplier size) {

		public int getCount() {
			return this.size.getAsInt();
		}

	}

	static final class OwnList extends AbstractList<String> {

		private final List<String> elements;

		OwnList(List<String> elements) {
			this.elements = elements;
		}

		@Override
		public String get(int index) {
			return this.elements.get(index);
		}

		@Override
		public int size() {
			return this.elements.size();
		}

	}

	static final class CachedSize {

		private final Cart cart;

		private Integer size;

		CachedSize(Cart cart) {
			this.cart = cart;
		}

		public Integer getSize() {
			this.size = (this.size != null) ? this.size : this.cart.getItems().size();
			return this.size;
		}

	}

	static final class HashedCodes {

		private final Object codes;

		private int hash;

		HashedCodes(Cart cart) {
			this.codes = cart.codes();
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof HashedCodes that && this.codes.equals(that.codes);
		}

		@Override
		public int hashCode() {
			this.hash = (this.hash != 0) ? this.hash : this.codes.hashCode();
			return this.hash;
		}

	}

	static final class TransientCart {

		private final transient Cart cart;

		TransientCart(Cart cart) {
			this.cart = cart;
		}

		public int getSize() {
			return this.cart.getItems().size();
		}

	}

}
