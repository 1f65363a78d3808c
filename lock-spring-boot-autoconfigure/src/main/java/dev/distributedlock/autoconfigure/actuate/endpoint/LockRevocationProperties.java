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
package dev.distributedlock.autoconfigure.actuate.endpoint;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for revoking locks held by other instances.
 *
 * @param enabled Whether authorized users can revoke a lock held by any instance through
 * the locks endpoint. Also requires unrestricted access to the endpoint and, over HTTP, a
 * role in management.endpoint.locks.roles.
 */
@ConfigurationProperties("distributed-lock.revocation")
record LockRevocationProperties(boolean enabled) {

}
