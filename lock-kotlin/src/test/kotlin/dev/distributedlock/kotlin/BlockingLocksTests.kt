package dev.distributedlock.kotlin

import dev.distributedlock.LockLostException
import dev.distributedlock.LockRequest
import dev.distributedlock.test.TestLocks
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.Test
import java.io.IOException

internal class BlockingLocksTests {

	private val request = LockRequest.of("orders", 42)

	@Test
	fun lockIsHeldWhileTheBodyRuns() = TestLocks().use { world ->
		val locks = world.operations()
		val paid: String = locks.withLock(request) { lease ->
			world.assertThat().isHeld("orders", 42)
			"paid with ${lease.name()}"
		}
		assertThat(paid).isEqualTo("paid with orders")
		assertThat(locks.withLock<String?>(request) { null }).isNull()
		world.assertThat().holdsNothing()
		Unit
	}

	@Test
	fun failuresAndLossesPropagate() = TestLocks().use { world ->
		val locks = world.operations()
		assertThatExceptionOfType(IOException::class.java).isThrownBy { locks.withLock(request) { throw IOException() } }
		assertThatExceptionOfType(LockLostException::class.java)
			.isThrownBy { locks.withLock(request) { world.expire("orders", 42) } }
		Unit
	}

}
