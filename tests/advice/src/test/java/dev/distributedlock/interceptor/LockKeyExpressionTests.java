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

import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.annotation.DistributedLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the variables and results of key expressions.
 */
class LockKeyExpressionTests {

	@Test
	void argumentsAreReadByNameAndPosition() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			keys.byName("n");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("n"));
			keys.byPosition("x", "second");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("second"));
			keys.byArgument("first", "y");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("first"));
		});
	}

	@Test
	void rootDescribesTheCall() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			keys.root("v");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("root-root-v-true"));
			keys.targetClass();
			assertThat(locks.last().key()).isEqualTo(LockKey.of(Keys.class));
			keys.unqualifiedRoot();
			assertThat(locks.last().key()).isEqualTo(LockKey.of("unqualifiedRoot"));
		});
	}

	@Test
	void propertiesMethodsMapsAndRecordsAreRead() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			keys.bean(new JavaBean("b"));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("b"));
			keys.recordMethod(new Order("r", null));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("R"));
			keys.map(Map.of("id", 7));
			assertThat(locks.last().key()).isEqualTo(LockKey.of(7));
			keys.optional(Optional.of("o"));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("o"));
		});
	}

	@Test
	void templateJoinsItsParts() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			keys.template(new Order("1", Kind.BIG), 2);
			assertThat(locks.last().key()).isEqualTo(LockKey.of("order-1/BIG/2"));
		});
	}

	@Test
	void hashWithoutBraceIsNotATemplate() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			keys.concatenated("1");
			assertThat(locks.last().key()).isEqualTo(LockKey.of("order-1"));
		});
	}

	@Test
	void valuesOfManyTypesAreKeysEvenWhenCompiled() {
		UUID uuid = UUID.randomUUID();
		LockedBeans.with(Keys.class, (keys, locks) -> {
			for (int i = 0; i < 300; i++) {
				for (Object value : List.of("s" + i, i, uuid, Kind.SMALL, new StringBuilder("b"))) {
					keys.any(new Holder(value));
					assertThat(locks.last().key()).isEqualTo(LockKey.of(value));
				}
			}
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> keys.any(null));
			keys.any(new Holder("again"));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("again"));
		});
	}

	@Test
	void argumentOfAnotherClassIsReadAfterCompilation() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			for (int i = 0; i < 300; i++) {
				keys.object(new JavaBean("bean" + i));
				keys.object(new Order("record" + i, null));
				assertThat(locks.last().key()).isEqualTo(LockKey.of("record" + i));
			}
		});
	}

	@Test
	void invalidKeyIsRejectedWithMethodAndExpressionBeforeLocking() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			refuses(() -> keys.any(new Holder(null)), "#holder.value", "Keys.any(", "evaluated to null");
			refuses(() -> keys.any(new Holder(" ")), "#holder.value", "Keys.any(", "evaluated to a blank string");
			refuses(() -> keys.any(new Holder(List.of())), "#holder.value", "Keys.any(",
					"evaluated to an empty collection");
			refuses(() -> keys.any(new Holder(new long[0])), "#holder.value", "evaluated to an empty collection");
			refuses(() -> keys.any(new Holder(Arrays.asList("secret", null))), "#holder.value", "evaluated to null");
			refuses(() -> keys.any(new Holder(List.of(List.of("secret")))), "#holder.value",
					"evaluated to a java.util.");
			refuses(() -> keys.any(new Holder(new Date())), "#holder.value", "evaluated to a java.util.Date",
					"toInstant()");
			refuses(() -> keys.any(new Holder(new Order[0][])), "#holder.value", "evaluated to an empty collection");
			refuses(() -> keys.any(new Holder(new int[][] { {} })), "#holder.value", "evaluated to a int[]");
			refuses(() -> keys.template(new Order("secret@[B@1", Kind.BIG), 1), "order-#{", "identity hash");
			refuses(() -> keys.template(new Order("1", null), 1), "order-#{", "evaluated to null");
			refuses(() -> keys.any(new Holder(Map.of("secret", 1))), "#holder.value", "evaluated to a java.util.");
			refuses(() -> keys.any(new Holder(new Object())), "#holder.value", "evaluated to a java.lang.Object");
			refuses(() -> keys.any(new Holder(Optional.empty())), "#holder.value", "evaluated to null");
			refuses(() -> keys.any(new Holder("secret".repeat(100))), "#holder.value", "string of 600", "too long");
			refuses(() -> keys.any(new Holder("secret\uD800")), "#holder.value", "string of 7", "surrogate");
			refuses(() -> keys.template(new Order(null, Kind.BIG), 1), "order-#{", "evaluated to null");
			refuses(() -> keys.template(new Order("", Kind.BIG), 1), "order-#{", "evaluated to a blank string");
			assertThat(locks.requests()).isEmpty();
			assertThat(keys.calls()).isZero();
		});
	}

	@Test
	void bytesAreOneKeyAndEqualValuesAreToo() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			keys.any(new Holder(new byte[] { 1, 2, 3 }));
			assertThat(locks.keys()).containsExactly(LockKey.of("010203"));
			keys.any(new Holder(new byte[][] { { 2 }, { 1 } }));
			assertThat(locks.keys()).endsWith(LockKey.of("01"), LockKey.of("02"));
			keys.any(new Holder("x7".toCharArray()));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("x7"));
			keys.any(new Holder(Path.of("in", "1.csv")));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("in" + File.separator + "1.csv"));
			keys.any(new Holder(new BigDecimal("7.00")));
			assertThat(locks.last().key()).isEqualTo(LockKey.of(7));
			keys.part(new BigDecimal("7.00"));
			keys.part(new byte[] { 7 });
			keys.part(Optional.of(7));
			assertThat(locks.keys()).endsWith(LockKey.of("part-7"), LockKey.of("part-07"), LockKey.of("part-7"));
		});
	}

	@Test
	void valueHasTheSameStringInAKeyATemplateAndAConcatenation() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			for (Object value : List.of(new BigDecimal("7.00"), new byte[] { 7 }, Optional.of(7), Kind.BIG, 7L, 'c',
					UUID.randomUUID())) {
				keys.part(value);
				keys.sum(value);
				assertThat(locks.keys().get(locks.keys().size() - 2)).isEqualTo(locks.last().key());
			}
			keys.sum(List.of(1, 2));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("part-[1,2]"));
			keys.sum(List.of(new BigDecimal("7.00"), Kind.BIG));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("part-[7,BIG]"));
			keys.sum(new TreeSet<>(List.of(3, 1, 2)));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("part-[1,2,3]"));
			keys.length(new BigDecimal("7.00"));
			assertThat(locks.last().key()).isEqualTo(LockKey.of("true"));
			refuses(() -> keys.sum(new Date()), "'part-' + #part", "Keys.sum(", "toInstant()");
			refuses(() -> keys.sum(new Object()), "'part-' + #part", "toString()");
			refuses(() -> keys.sum(Set.of("secret", "b")), "'part-' + #part", "several values");
			refuses(() -> keys.sum(Map.of("secret", 1)), "'part-' + #part", "several values");
		});
	}

	/** The lower case of I is a different letter in Turkish. */
	@Test
	void caseConversionDoesNotDependOnTheLocale() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			Locale before = Locale.getDefault();
			Locale.setDefault(Locale.forLanguageTag("tr"));
			try {
				keys.withoutCase("INFO@example.org");
			}
			finally {
				Locale.setDefault(before);
			}
			assertThat(locks.last().key()).isEqualTo(LockKey.of("info@example.org"));
		});
	}

	@Test
	void evaluationExceptionIsWrapped() {
		LockedBeans.with(Keys.class, (keys, locks) -> {
			refuses(() -> keys.bean(null), "#bean.id", "Keys.bean(", "PROPERTY_OR_FIELD_NOT_READABLE_ON_NULL");
			assertThatIllegalStateException().isThrownBy(() -> keys.throwing(new Throwing()));
			assertThat(locks.requests()).isEmpty();
		});
	}

	private static void refuses(Runnable call, String... parts) {
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(call::run)
			.satisfies((ex) -> assertThat(ex.getMessage()).contains(parts).doesNotContain("secret"))
			.satisfies((ex) -> assertThat(String.valueOf(ex.getCause())).doesNotContain("secret"));
	}

	public enum Kind {

		BIG, SMALL;

		@Override
		public String toString() {
			return "kind";
		}

	}

	public record Order(@Nullable String id, @Nullable Kind kind) {
	}

	public record Holder(@Nullable Object value) {
	}

	public static class JavaBean {

		private final String id;

		JavaBean(String id) {
			this.id = id;
		}

		public String getId() {
			return this.id;
		}

	}

	public static class Throwing {

		public String getId() {
			throw new IllegalStateException("no id");
		}

	}

	static class Keys {

		private int calls;

		public int calls() {
			return this.calls;
		}

		@DistributedLock(key = "#name")
		public void byName(String name) {
		}

		@DistributedLock(key = "#p1")
		public void byPosition(String first, String second) {
		}

		@DistributedLock(key = "#a0")
		public void byArgument(String first, String second) {
		}

		@DistributedLock(
				key = "#root.methodName + '-' + #root.method.name + '-' + #root.args[0] + '-' + (#root.target != null)")
		public void root(String value) {
		}

		@DistributedLock(key = "#root.targetClass")
		public void targetClass() {
		}

		@DistributedLock(key = "methodName")
		public void unqualifiedRoot() {
		}

		@DistributedLock(key = "#bean.id")
		public void bean(@Nullable JavaBean bean) {
		}

		@DistributedLock(key = "#order.id().toUpperCase()")
		public void recordMethod(Order order) {
		}

		@DistributedLock(key = "#email.toLowerCase('en')")
		public void withoutCase(String email) {
		}

		@DistributedLock(key = "#map['id']")
		public void map(Map<String, Integer> map) {
		}

		@DistributedLock(key = "#optional")
		public void optional(Optional<String> optional) {
		}

		@DistributedLock(key = "order-#{#order.id}/#{#order.kind}/#{#number}")
		public void template(Order order, int number) {
			this.calls++;
		}

		@DistributedLock(key = "'order-' + #id")
		public void concatenated(String id) {
		}

		@DistributedLock(key = "#holder.value")
		public void any(@Nullable Holder holder) {
			this.calls++;
		}

		@DistributedLock(key = "part-#{#part}")
		public void part(Object part) {
		}

		@DistributedLock(key = "'part-' + #part")
		public void sum(Object part) {
		}

		@DistributedLock(key = "'x-7'.endsWith(#part)")
		public void length(Object part) {
		}

		@DistributedLock(key = "#object.id")
		public void object(Object object) {
		}

		@DistributedLock(key = "#throwing.id")
		public void throwing(Throwing throwing) {
		}

	}

}
