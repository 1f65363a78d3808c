package dev.distributedlock.store.log;

import java.time.Duration;
import java.time.InstantSource;

import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.tck.InMemoryReplicatedLog;
import dev.distributedlock.store.tck.LogLockBackendContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * The contract on a log in memory of three partitions.
 */
@Tag("merge")
class LogInMemoryContractTests extends LogLockBackendContract {

	private final InMemoryReplicatedLog log = new InMemoryReplicatedLog(3, InstantSource.system());

	private final InMemoryReplicatedLog silent = new InMemoryReplicatedLog(3, InstantSource.system());

	private final LogLockBackend first = new LogLockBackend("log", this.log.instance(), Duration.ofSeconds(15));

	private final LogLockBackend second = new LogLockBackend("log", this.log.instance(), Duration.ofSeconds(15));

	private final LogLockBackend third = new LogLockBackend("log", this.log.instance(), Duration.ofSeconds(15));

	@AfterEach
	void close() {
		this.third.close();
		this.first.close();
		this.second.close();
		this.log.close();
		this.silent.close();
	}

	@Override
	public LockBackend backend() {
		return this.first;
	}

	@Override
	public LockBackend otherInstance() {
		return this.second;
	}

	@Override
	protected LockBackend witness() {
		return this.third;
	}

	@Override
	public LockBackend unreachable() {
		this.silent.setSilent(true);
		return new LogLockBackend("log", this.silent.instance(), Duration.ofMillis(500));
	}

}
