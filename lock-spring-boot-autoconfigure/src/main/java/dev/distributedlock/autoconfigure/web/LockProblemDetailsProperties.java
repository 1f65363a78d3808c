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
package dev.distributedlock.autoconfigure.web;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the problem details of lock exceptions.
 *
 * @param enabled Whether lock exceptions are converted to RFC 9457 problem details,
 * unless an exception handler in the application explicitly handles them.
 * @param includeMessage Whether the problem detail includes the exception message. The
 * message contains the store, the name of the instance that holds the lock, and the
 * fingerprint of the key, or the key itself if 'distributed-lock.logging.keys' is
 * 'plain'.
 */
@ConfigurationProperties("distributed-lock.web.problem-details")
record LockProblemDetailsProperties(@DefaultValue("true") boolean enabled, boolean includeMessage) {

}
