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
package dev.distributedlock.benchmarks.store;

import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockOptions;
import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.store.LockStore;

/**
 * A store on one server, which instances can also reach through a {@link ProxyProcess}.
 */
public abstract class ServerUnderTest extends StoreUnderTest {

	/** Returns the address of the server, in the form that its clients accept. */
	public abstract String url();

	/** Returns the rivals that users of this store would most likely choose instead. */
	public abstract List<String> peers();

	/** Opens an instance of an application that uses another library. */
	protected abstract Lock open(String rival, String url) throws Exception;

	/** Opens an instance of our store. */
	protected abstract LockStore openStore(String url) throws Exception;

	/** Returns how long a rival keeps the server busy after its last call. */
	public Duration pauseAfter(String rival) {
		return Duration.ZERO;
	}

	@Override
	final Lock open(String rival) throws Exception {
		return open(rival, url());
	}

	@Override
	public final LockStore open() throws Exception {
		return openStore(url());
	}

	/** Opens an instance of an application; this library gets the given wait time. */
	public final Lock instance(String rival, String url, Duration waitTime) throws Exception {
		return rival.equals(OURS) ? ours(openStore(url), LockOptions.builder().waitTime(waitTime).build())
				: open(rival, url);
	}

}
