package dev.distributedlock.autoconfigure.settings;

import java.net.InetAddress;
import java.net.UnknownHostException;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The name of this instance as shown to operators: {@code application@host/pid}.
 */
public final class InstanceName {

	private InstanceName() {
	}

	/**
	 * Returns the name of this instance.
	 * @param properties the properties, which may contain the name
	 * @param environment provides the name of the application
	 * @return the name
	 */
	public static String of(DistributedLockProperties properties, Environment environment) {
		String configured = properties.instanceName();
		if (StringUtils.hasText(configured)) {
			return configured;
		}
		return environment.getProperty("spring.application.name", "application") + "@" + host() + "/"
				+ ProcessHandle.current().pid();
	}

	private static String host() {
		// Containers set it to the name assigned by the orchestrator.
		String host = System.getenv("HOSTNAME");
		if (StringUtils.hasText(host)) {
			return host;
		}
		try {
			return InetAddress.getLocalHost().getHostName();
		}
		catch (UnknownHostException ex) {
			return "unknown-host";
		}
	}

}
