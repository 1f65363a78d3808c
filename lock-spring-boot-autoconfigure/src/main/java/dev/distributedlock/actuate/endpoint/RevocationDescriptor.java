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
package dev.distributedlock.actuate.endpoint;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Describes the outcome of a request to revoke a grant.
 *
 * @param name the name of the lock
 * @param key the identity of the lock or its fingerprint
 * @param token the fencing token of the grant
 * @param revoked whether the grant was revoked
 * @param holder the name of the instance that held the lock, {@code null} if the grant
 * was not revoked or the holder is unknown
 * @param reason why the grant was not revoked, {@code null} if it was
 */
record RevocationDescriptor(String name, String key, long token, boolean revoked, @Nullable String holder,
		@Nullable String reason) implements OperationResponseBody {
}
