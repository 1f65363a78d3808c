package dev.distributedlock.internal;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DaemonThreads}.
 */
class DaemonThreadsTests {

	@Test
	void threadsForBlockingCodeAreVirtualWhereTheyDoNotBlockOthers() {
		Thread thread = DaemonThreads.forBlockingCode("brief-").newThread(() -> {
		});
		assertThat(thread.getName()).isEqualTo("brief-1");
		assertThat(thread.isDaemon()).isTrue();
		assertThat(thread.getContextClassLoader()).isSameAs(Thread.currentThread().getContextClassLoader());
		assertThat(isVirtual(thread)).isEqualTo(Runtime.version().feature() >= 24);
	}

	private static boolean isVirtual(Thread thread) {
		return thread.getThreadGroup().getName().equals("VirtualThreads");
	}

}
