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
package dev.distributedlock.store.etcd.autoconfigure;

import javax.net.ssl.SSLException;

import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import io.grpc.Status;

/**
 * Describes why etcd cannot be used.
 */
final class EtcdDiagnosis {

	private static final String WAY_OUT = StoreStartupException.wayOut("etcd", "etcd");

	private EtcdDiagnosis() {
	}

	static StoreStartupException unavailable(String target, Throwable failure) {
		if (StoreProbe.isPermanent(failure)) {
			return unavailable(target, failure, failure.getMessage() + ".",
					check(Status.fromThrowable(failure).getCode()));
		}
		if (Causes.find(failure, SSLException.class) != null) {
			return unavailable(target, failure, "the TLS handshake failed.",
					"Check that the server's certificate names its host, and that the SSL bundle in "
							+ "'distributed-lock.etcd.ssl-bundle' trusts the certificate's issuer.");
		}
		return unavailable(target, failure, "there was no response.",
				"Check that a majority of the etcd members is running, that 'distributed-lock.etcd.endpoints' is "
						+ "correct and uses 'https' if the servers require TLS, and that firewalls allow the "
						+ "traffic.");
	}

	private static StoreStartupException unavailable(String target, Throwable failure, String reason, String check) {
		return new StoreStartupException("Cannot use etcd at " + target + " as the store for distributed locks."
				+ System.lineSeparator() + "Tried to connect, log in and run a transaction: " + reason, check + WAY_OUT,
				failure);
	}

	private static String check(Status.Code response) {
		return switch (response) {
			case RESOURCE_EXHAUSTED -> "Free space in etcd: 'etcdctl compact', 'etcdctl defrag', then 'etcdctl alarm "
					+ "disarm'. Start the servers with '--auto-compaction-retention=5m', so it does not fill again. If the "
					+ "data is needed, raise '--quota-backend-bytes'.";
			case UNIMPLEMENTED -> "Check that the servers are etcd 3.4 or later, and that "
					+ "'distributed-lock.etcd.endpoints' does not lead to another service or to a proxy without gRPC.";
			case DATA_LOSS -> "Check the logs of the etcd members: their data is corrupted.";
			default -> "Check 'distributed-lock.etcd.username' and 'distributed-lock.etcd.password', and that the role "
					+ "of the user has read and write permission for the prefix 'distributed-lock.etcd.prefix'.";
		};
	}

}
