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
package dev.distributedlock.live;

import java.util.Objects;
import java.util.Set;

import dev.distributedlock.actuate.endpoint.LocksEndpointWebExtension;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.lang.Nullable;

/**
 * {@link EndpointWebExtension @EndpointWebExtension} of the {@link LockEventsEndpoint}.
 * Shows keys to authorized users only.
 */
@EndpointWebExtension(endpoint = LockEventsEndpoint.class)
// Spring Boot 3 recognizes optional parameters only by Spring's deprecated @Nullable.
@SuppressWarnings("deprecation")
final class LockEventsEndpointWebExtension {

	private final LockEventsEndpoint delegate;

	private final Show showValues;

	private final Set<String> roles;

	/**
	 * Creates an extension.
	 * @param delegate the endpoint
	 * @param showValues when to show keys
	 * @param roles the roles that may see keys; empty to allow all authenticated users
	 */
	LockEventsEndpointWebExtension(LockEventsEndpoint delegate, Show showValues, Set<String> roles) {
		this.delegate = Objects.requireNonNull(delegate, "'delegate' must not be null");
		this.showValues = Objects.requireNonNull(showValues, "'showValues' must not be null");
		this.roles = Set.copyOf(roles);
	}

	/**
	 * Returns the events that follow the given sequence number.
	 * @param securityContext the security context of the caller
	 * @param after the sequence number of the last known event, {@code null} for all
	 * retained events
	 * @return the events
	 */
	@ReadOperation
	public LockEventsDescriptor events(SecurityContext securityContext, @Nullable Long after) {
		return this.delegate.events(after, showsKeys(securityContext));
	}

	private boolean showsKeys(SecurityContext caller) {
		return this.showValues.isShown(LocksEndpointWebExtension.isAuthorized(caller, this.roles));
	}

}
