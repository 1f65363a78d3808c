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
package dev.distributedlock.autoconfigure.store;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Holder for the client that is used for locks. The bean has this type instead of the
 * client's, so that the client is never injected into other beans of the application.
 *
 * @param <C> the type of the client
 */
public final class LockClient<C> implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(LockClient.class);

	private static final long CLOSE_MILLIS = 5_000;

	private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final C client;

	private final String target;

	private final Runnable end;

	/**
	 * Creates an instance.
	 * @param client the client
	 * @param target the connection target to show in messages, without secrets
	 * @param end closes the client together with the application context, unless it
	 * belongs to the application
	 */
	public LockClient(C client, String target, Runnable end) {
		this.client = client;
		this.target = target;
		this.end = end;
	}

	/**
	 * Returns the client.
	 * @return the client
	 */
	public C client() {
		return this.client;
	}

	/**
	 * Returns the connection target to show in messages.
	 * @return the target, without secrets
	 */
	public String target() {
		return this.target;
	}

	/**
	 * Returns the action that closes the client.
	 * @return the action, which does nothing if the client belongs to the application
	 */
	public Runnable end() {
		return this.end;
	}

	/**
	 * Returns the application's own client.
	 * @param <C> the type of the client
	 * @param clients the beans of that type
	 * @param target the connection target to show in messages
	 * @return the client, {@code null} if there is none
	 */
	public static <C> @Nullable LockClient<C> ofTheApplication(ObjectProvider<C> clients, String target) {
		Runnable staysOpen = () -> {
		};
		C client = findBean(clients);
		return (client != null) ? new LockClient<>(client, target, staysOpen) : null;
	}

	/**
	 * Returns the only or primary bean of a client or store type.
	 * @param <B> the type of the bean
	 * @param beans the beans of that type
	 * @return the bean, {@code null} if there is none
	 * @throws StoreStartupException if there are several and none is primary
	 */
	public static <B> @Nullable B findBean(ObjectProvider<B> beans) {
		try {
			return beans.getIfAvailable();
		}
		catch (NoUniqueBeanDefinitionException ex) {
			throw StoreStartupException.ambiguous(ex);
		}
	}

	/**
	 * Logs a warning if a lock store address is configured even though the application's
	 * own client is used. Another application with the same address would keep its locks
	 * in a different place.
	 * @param property the property with the address
	 * @param environment the configuration
	 * @param target the target of the application's client
	 */
	public static void warnIfReplaced(String property, Environment environment, String target) {
		if (Binder.get(environment).bind(property, Bindable.listOf(String.class)).isBound()) {
			logger.warn("'{}' has no effect, because locks are in {}. Next step: remove the property, or define a "
					+ "LockStore bean for that address", property, target);
		}
	}

	/**
	 * Closes a client, but waits for a limited time only. Redis clients wait for their
	 * threads to terminate, and one of those may be calling a listener that never
	 * returns. If the calling thread holds locks, as in a locked method that closes the
	 * application, the client is closed after they are released.
	 * @param end closes the client
	 */
	public static void closeInTime(Runnable end) {
		List<LockLease> held = LockContext.leases();
		Thread closing = new DaemonThreads("distributed-lock-client-close").newThread(() -> {
			awaitRelease(held);
			end.run();
		});
		closing.start();
		if (!held.isEmpty()) {
			return;
		}
		try {
			closing.join(CLOSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** The leases are no longer renewed, so this wait ends when the last one does. */
	private static void awaitRelease(List<LockLease> held) {
		boolean valid = !held.isEmpty();
		while (valid) {
			valid = held.stream().anyMatch(LockLease::isValid);
			// Wait once more at the end: the release is sent just after a lease was
			// closed.
			LockSupport.parkNanos(POLL_INTERVAL_NANOS);
		}
	}

	@Override
	public void close() {
		this.end.run();
	}

}
