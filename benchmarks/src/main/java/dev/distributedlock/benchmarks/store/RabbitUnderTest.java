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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.stream.Environment;
import dev.distributedlock.benchmarks.harness.Rival.Hold;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions;
import dev.distributedlock.testsupport.RabbitServer;

/**
 * RabbitMQ with its stream plugin.
 */
final class RabbitUnderTest extends StoreUnderTest {

	private final RabbitServer.Cluster server = closing(new RabbitServer.Cluster(1));

	@Override
	public boolean isLog() {
		return true;
	}

	@Override
	public List<String> rivals() {
		return List.of(OURS, "exclusive queue");
	}

	@Override
	Lock open(String rival) throws Exception {
		ConnectionFactory factory = new ConnectionFactory();
		factory.setHost("127.0.0.1");
		factory.setPort(this.server.amqpPort(0));
		return new ExclusiveQueues(closing(factory.newConnection()));
	}

	@Override
	public LockStore open() {
		return new RabbitLockStore(Environment.builder().uri(this.server.urls().get(0)),
				RabbitLockStoreOptions.defaults().withResponseTimeout(PATIENCE));
	}

	/**
	 * Locks a key by declaring an exclusive queue with that name. The server sends no
	 * notification when the queue is deleted, so other clients poll every millisecond.
	 * The threads that share a connection take turns, because the queue does not exclude
	 * them from each other.
	 */
	private static final class ExclusiveQueues implements Lock {

		private final ReentrantLock turn = new ReentrantLock();

		private final Connection connection;

		private Channel channel;

		ExclusiveQueues(Connection connection) throws IOException {
			this.connection = connection;
			this.channel = connection.createChannel();
		}

		@Override
		public Hold acquire(String key) throws InterruptedException {
			this.turn.lockInterruptibly();
			while (!declare(key)) {
				TimeUnit.MILLISECONDS.sleep(1);
			}
			return () -> release(key);
		}

		private boolean declare(String key) {
			try {
				// The server has closed the channel of an attempt that it has rejected.
				if (!this.channel.isOpen()) {
					this.channel = this.connection.createChannel();
				}
				this.channel.queueDeclare(key, /* durable= */ false, /* exclusive= */ true,
						/* autoDelete= */ false, null);
				return true;
			}
			catch (IOException ex) {
				if (this.channel.isOpen() || !this.connection.isOpen()) {
					throw new UncheckedIOException(ex);
				}
				return false;
			}
		}

		private void release(String key) {
			try {
				this.channel.queueDelete(key);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			finally {
				this.turn.unlock();
			}
		}

	}

}
