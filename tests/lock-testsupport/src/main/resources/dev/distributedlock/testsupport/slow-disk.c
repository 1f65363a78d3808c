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

/*
 * slow-disk NANOSECONDS COMMAND...
 *
 * Runs a command whose fsync and fdatasync only wait. A seccomp filter passes these calls
 * to a child process, which completes them after the delay; see seccomp_unotify(2). The
 * command keeps the process ID, so it receives signals as usual.
 */
#define _GNU_SOURCE
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000LL
#define MAX_PENDING 4096

/* Since Linux 5.19. Without it, a signal to the calling thread restarts the delay. */
#define WAIT_KILLABLE_RECV (1UL << 5)

static long long now(void) {
	struct timespec time;
	clock_gettime(CLOCK_MONOTONIC, &time);
	return time.tv_sec * SECOND + time.tv_nsec;
}

/* Returns the file descriptor that receives the calls, or -1. */
static int intercept_flushes(void) {
	struct sock_filter rules[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_fsync, 2, 0),
		BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_fdatasync, 1, 0),
		BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
		BPF_STMT(BPF_RET, SECCOMP_RET_USER_NOTIF),
	};
	struct sock_fprog filter = { sizeof rules / sizeof rules[0], rules };
	/* Without SPEC_ALLOW, older kernels enable mitigations that slow down the server. */
	unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
	prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags | WAIT_KILLABLE_RECV, &filter);
	return (listener >= 0) ? listener : syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter);
}

/* Runs until the server has ended. Concurrent calls do not wait for each other. */
static void complete_flushes(int listener, long long delay, pid_t server) {
	static struct { __u64 id; long long due; } pending[MAX_PENDING];
	unsigned head = 0, tail = 0;
	while (getppid() == server) {
		long long left = (head == tail) ? SECOND / 4 : pending[head % MAX_PENDING].due - now();
		if (left <= 0) {
			struct seccomp_notif_resp success = { .id = pending[head++ % MAX_PENDING].id };
			ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &success);
			continue;
		}
		struct pollfd calls = { .fd = listener, .events = (tail - head < MAX_PENDING) ? POLLIN : 0 };
		struct timespec timeout = { left / SECOND, left % SECOND };
		struct seccomp_notif call = { 0 };
		ppoll(&calls, 1, &timeout, NULL);
		if ((calls.revents & POLLIN) && ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
			pending[tail % MAX_PENDING].id = call.id;
			pending[tail++ % MAX_PENDING].due = now() + delay;
		}
	}
}

static int fail(const char *step) {
	perror(step);
	return 1;
}

int main(int count, char **arguments) {
	pid_t server = getpid();
	int listener = intercept_flushes();
	if (listener < 0) {
		return fail("seccomp");
	}
	switch (fork()) {
	case -1:
		return fail("fork");
	case 0:
		complete_flushes(listener, atoll(arguments[1]), server);
		return 0;
	default:
		execvp(arguments[2], arguments + 2);
		return fail(arguments[2]);
	}
}
