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
package dev.distributedlock.sample;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.awaitility.Awaitility;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Operations that a test invokes on one particular instance. The instances find this
 * class because they are started with the class path of the tests.
 */
@RestController
@RequestMapping("/rehearsal")
final class Rehearsal implements DisposableBean {

	static final String NAME = "rehearsal";

	static final String LAST_WORDS = "A lock was granted while beans were destroyed";

	private static final Duration LONGEST = Duration.ofMinutes(1);

	private final LockRegistry locks;

	private final LockMonitor monitor;

	private final LockStore store;

	Rehearsal(LockRegistry locks, LockMonitor monitor, LockStore store) {
		this.locks = locks;
		this.monitor = monitor;
		this.store = store;
	}

	@GetMapping("/features")
	Set<StoreFeature> features() {
		return this.store.traits().features();
	}

	/** Holds a lock until it is lost, and returns why. */
	@PostMapping("/loss")
	String loss(@RequestParam String key) throws Exception {
		CompletableFuture<Reason> reason = new CompletableFuture<>();
		try (LockLease lease = this.locks.acquire(LockRequest.of(NAME, key))) {
			lease.onLost((event) -> reason.complete(event.reason()));
			return reason.get(LONGEST.toSeconds(), TimeUnit.SECONDS).name();
		}
		catch (LockLostException ex) {
			return reason.join().name();
		}
	}

	/** Revokes a lock. */
	@DeleteMapping
	boolean revoke(@RequestParam String key, @RequestParam long token) {
		return this.monitor.revokeGrant(LockKey.of(NAME, key), token);
	}

	/** Acquires a lock, and another one under it as soon as somebody holds that. */
	@PostMapping("/crossing")
	String cross(@RequestParam String first, @RequestParam String second) {
		try (LockLease outer = this.locks.acquire(LockRequest.of(NAME, first))) {
			Awaitility.await("the other caller")
				.atMost(LONGEST)
				.until(() -> this.monitor.findHolder(LockKey.of(NAME, second)).isPresent());
			try (LockLease inner = this.locks.acquire(LockRequest.of(NAME, second))) {
				return inner.name();
			}
			catch (LockDeadlockException ex) {
				return String.valueOf(ex.getMessage());
			}
		}
	}

	@Override
	public void destroy() {
		try (LockLease lease = this.locks.acquire(LockRequest.of(NAME, "last").waitTime(Duration.ofSeconds(5)))) {
			lease.extend(LONGEST.dividedBy(3));
		}
		System.out.println(LAST_WORDS);
	}

	/** A database for the locks alone. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty("rehearsal.database")
	static class LockDatabase {

		@Bean(defaultCandidate = false)
		DataSource lockDatabase(Environment environment) {
			return DataSourceBuilder.create()
				.url(environment.getRequiredProperty("rehearsal.database"))
				.username(environment.getRequiredProperty("rehearsal.user"))
				.build();
		}

	}

}
