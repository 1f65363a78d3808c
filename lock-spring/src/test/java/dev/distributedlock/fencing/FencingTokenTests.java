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
package dev.distributedlock.fencing;

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.testsupport.FixedLease;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class FencingTokenTests {

	private final FencingToken token = FencingToken.of(FixedLease.of("stock", "tea", 7));

	@Test
	void withoutLockThereIsNoToken() {
		assertThatIllegalStateException().isThrownBy(FencingToken::current)
			.withMessageContaining("holds no distributed lock");
		assertThat(FencingToken.find()).isEmpty();
	}

	@Test
	void currentTokenIsThatOfTheInnermostLock() {
		try (var outer = LockContext.attach(FixedLease.of("stock", "tea", 7));
				var inner = LockContext.attach(FixedLease.of("ledger", "2026", 3))) {
			assertThat(FencingToken.current()).isEqualTo(new FencingToken("ledger", LockKey.of("ledger", "2026"), 3));
			assertThat(FencingToken.current("stock")).isEqualTo(this.token);
			assertThatIllegalStateException().isThrownBy(() -> FencingToken.current("orders"))
				.withMessageContaining("named 'orders'")
				.withMessageContaining("[ledger, stock]");
		}
	}

	@Test
	void allTokensComeInTheOrderOfTheirKeysAndOncePerKey() {
		try (var first = LockContext.attach(FixedLease.of("stock", "tea", 7));
				var second = LockContext.attach(FixedLease.of("ledger", "2026", 3));
				var again = LockContext.attach(FixedLease.of("stock", "tea", 7))) {
			assertThat(FencingToken.all()).extracting(FencingToken::value).containsExactly(3L, 7L);
		}
	}

	@Test
	void conditionalStatementThatWroteNothingIsRejected() {
		assertThatNoException().isThrownBy(() -> this.token.ensureWritten(1));
		assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> this.token.ensureWritten(0))
			.withMessageContaining("sha256/d4e45f2c")
			.satisfies((ex) -> assertThat(ex.presentedToken()).isEqualTo(7))
			.satisfies((ex) -> assertThat(ex.seenToken()).isEmpty())
			.satisfies((ex) -> assertThat(ex.lockName()).contains("stock"));
	}

	@Test
	void rejectionShowsTheKeyFingerprint() {
		assertThat(this.token.rejectedBy("the table", 8)).hasMessageContaining("sha256/d4e45f2c")
			.hasMessageNotContaining("tea");
	}

	@Test
	void tokensArePositive() {
		assertThatIllegalArgumentException().isThrownBy(() -> new FencingToken("stock", LockKey.of("stock", "tea"), 0))
			.withMessageContaining("'value' must be positive but was 0");
	}

	@Test
	void guardChecksAPresentedTokenUnlessNoStoreCouldHaveIssuedIt() {
		List<FencingToken> checked = new ArrayList<>();
		FencingGuard guard = checked::add;
		guard.check(LockRequest.of("stock", "tea"), 7);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> guard.check(LockRequest.of("stock", "tea"), Long.MAX_VALUE));
		assertThat(checked).containsExactly(this.token);
	}

	@Test
	void remoteTokenOfALargeVersionIsAcceptedButATimeInNanosecondsIsNot() {
		List<Long> checked = new ArrayList<>();
		FencingGuard guard = (token) -> checked.add(token.value());
		guard.check(LockRequest.of("stock", "tea"), 4_101_591_209_400_008_704L);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> guard.check(LockRequest.of("stock", "tea"), 1_798_000_000_000_000_000L));
		assertThat(checked).containsExactly(4_101_591_209_400_008_704L);
	}

	@Test
	void guardChecksAllTokensOfTheThread() {
		List<FencingToken> checked = new ArrayList<>();
		FencingGuard guard = checked::add;
		assertThatIllegalStateException().isThrownBy(guard::checkAll);
		try (var outer = LockContext.attach(FixedLease.of("stock", "tea", 7));
				var inner = LockContext.attach(FixedLease.of("ledger", "2026", 3))) {
			guard.checkAll();
		}
		assertThat(checked).extracting(FencingToken::value).containsExactly(3L, 7L);
	}

}
