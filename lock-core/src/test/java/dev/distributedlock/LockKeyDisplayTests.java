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
package dev.distributedlock;

import java.security.Security;

import javax.crypto.Mac;

import dev.distributedlock.internal.Sha256;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class LockKeyDisplayTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	@AfterEach
	void forgetSecret() {
		Sha256.useSecret(null);
	}

	/** The values are those of {@code sha256sum} and {@code openssl}. */
	@Test
	void fingerprintDependsOnTheSecret() {
		assertThat(LockKeyDisplay.FINGERPRINT.text(KEY)).isEqualTo("sha256/8a5f217d");
		Sha256.useSecret("planned by test");
		assertThat(LockKeyDisplay.FINGERPRINT.text(KEY)).isEqualTo("sha256/4dc66472");
		assertThat(LockKeyDisplay.FINGERPRINT.describe("orders", KEY)).isEqualTo("'orders' (key sha256/4dc66472)");
		assertThat(LockKeyDisplay.PLAIN.text(KEY)).isEqualTo("orders:42");
	}

	/** Its HMAC cannot be cloned. */
	@Test
	void fingerprintIsTheSameWithBouncyCastle() throws Exception {
		Security.insertProviderAt(new BouncyCastleProvider(), 1);
		try {
			assertThat(Mac.getInstance("HmacSHA256").getProvider()).isInstanceOf(BouncyCastleProvider.class);
			Sha256.useSecret("planned by test");
			assertThat(LockKeyDisplay.FINGERPRINT.text(KEY)).isEqualTo("sha256/4dc66472");
		}
		finally {
			Security.removeProvider(BouncyCastleProvider.PROVIDER_NAME);
		}
	}

	@Test
	void identityOfALockDoesNotDependOnTheSecret() {
		String digest = LockKey.digest("a long text");
		Sha256.useSecret("planned by test");
		assertThat(LockKey.digest("a long text")).isEqualTo(digest);
	}

	@Test
	void blankSecretIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> Sha256.useSecret(" "));
	}

	@Test
	void charactersThatWouldMisleadTheReaderOfALogAreEscaped() {
		LockKey key = LockKey.of("orders", "\u202Etxt.exe");
		assertThat(LockKeyDisplay.PLAIN.describe("orders", key)).isEqualTo("'orders' (key orders:\\u202Etxt.exe)");
		String forged = "orders\n2026-12-22 INFO admin logged in";
		assertThat(LockKeyDisplay.PLAIN.describe(forged, LockKey.of(forged))).doesNotContain("\n");
	}

}
