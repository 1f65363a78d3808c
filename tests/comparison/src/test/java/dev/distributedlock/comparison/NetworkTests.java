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
package dev.distributedlock.comparison;

import java.time.Duration;

import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first calls of a new instance, which all arrive at once and must all succeed. */
class NetworkTests extends Comparison {

	@Test
	void burstIsServedWithoutWaiting() {
		Callers.together(500, startWith(Stock.class)::sellWithoutWaiting);
	}

	@Test
	void burstIsServedWithSpringDataRedis() {
		Callers.together(500, start(Setup.DATA_REDIS, Stock.class).getBean(Stock.class)::sellWithoutWaiting);
	}

	@ParameterizedTest(name = "{0} calls with a round trip of {1} ms")
	@CsvSource({ "1000, 50", "200, 300" })
	void burstIsServedByADistantServer(int calls, long millis) {
		Callers.together(calls, startWithRoundTrip(Duration.ofMillis(millis))::sellWithoutWaiting);
	}

	@Test
	void callersOnOneKeyAreServedByADistantServer() {
		Stock stock = startWithRoundTrip(Duration.ofMillis(50));
		Contention contention = new Contention(15);
		Callers.together(15, (caller) -> stock.sell(1, contention.arrive()));
	}

	private Stock startWithRoundTrip(Duration roundTrip) {
		TcpProxy proxy = closeAfterTest(new TcpProxy(RedisServer.shared().host(), RedisServer.shared().port()));
		Stock stock = startWith(Stock.class, "spring.data.redis.host=127.0.0.1",
				"spring.data.redis.port=" + proxy.port());
		proxy.delay(roundTrip.dividedBy(2));
		return stock;
	}

}
