package com.example.shop.recipes;

import java.io.IOException;
import java.time.Duration;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

import org.springframework.stereotype.Component;

@Component
public class DeploymentGate {

	private final LockRegistry locks;

	DeploymentGate(LockRegistry locks) {
		this.locks = locks;
	}

	/** Runs a command, such as a deployment, in one pipeline at a time per environment. */
	public int run(String environment, String... command) throws IOException, InterruptedException {
		LockRequest gate = LockRequest.of("deployments", environment).waitTime(Duration.ofMinutes(30));
		try (LockLease lease = this.locks.acquire(gate)) {
			Process deployment = new ProcessBuilder(command).inheritIO().start();
			try {
				lease.onLost((loss) -> deployment.destroy());
				return deployment.waitFor();
			}
			finally {
				deployment.destroy();
			}
		}
	}

}
