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
package dev.distributedlock.store.kubernetes;

import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ApiResponse}.
 */
class ApiResponseTests {

	private static final Json STATUS = Json
		.parse("{\"kind\":\"Status\",\"message\":\"leases lock-0123456789abcdef0123456789abcdef is forbidden\"}");

	@ParameterizedTest
	@CsvSource({ "401,false,false", "401,true,true", "403,false,false", "403,true,true", "404,false,false",
			"404,true,true", "422,true,false", "500,false,true", "504,false,true" })
	void failureIsRetryableIfWaitingMayHelp(int status, boolean authorizedBefore, boolean retryable) {
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(new ApiResponse(status, STATUS, authorizedBefore)::body)
			.withMessageContainingAll(String.valueOf(status), "is forbidden")
			.withMessageNotContaining("0123456789")
			.satisfies((ex) -> assertThat(ex.isRetryable()).isEqualTo(retryable));
	}

	/** A gateway that routes to several clusters reports a missing one as a Status. */
	@ParameterizedTest
	@CsvSource({ "leases,true", "namespaces,true", "clusters,false", "'',false" })
	void onlyAStatusThatNamesTheLeaseOrItsNamespaceMeansThatItIsMissing(String resource, boolean missing) {
		ApiResponse response = new ApiResponse(404,
				Json.parse("{\"kind\":\"Status\",\"details\":{\"kind\":\"" + resource + "\"}}"), true);
		assertThat(response.is(ApiResponse.NOT_FOUND)).isEqualTo(missing);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(response::body)
			.satisfies((ex) -> assertThat(ex.isRetryable()).isEqualTo(!missing));
	}

	@Test
	void responseOfAProxyIsNeitherAMissingLeaseNorASuccessAndIsNotQuoted() {
		Json page = Json.parse("{\"message\":\"Authorization: Bearer secret\"}");
		assertThat(new ApiResponse(404, page, true).is(ApiResponse.NOT_FOUND)).isFalse();
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(new ApiResponse(200, page, true)::body)
			.withMessageNotContaining("secret");
	}

}
