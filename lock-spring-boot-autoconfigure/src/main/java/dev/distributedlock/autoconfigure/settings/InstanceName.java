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
