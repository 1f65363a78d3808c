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
package dev.distributedlock.store.raft;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Rejects requests that no peer would send: group administration requests, which would
 * reveal the group's id and members to other clients, and, with TLS, requests whose
 * certificate does not name the host of a peer. A certificate authority usually issues
 * certificates to other applications, too.
 */
final class PeerRequestFilter implements ServerInterceptor {

	/**
	 * The subject alternative name types for DNS names and IP addresses. See RFC 5280,
	 * section 4.2.1.6.
	 */
	private static final List<Integer> HOSTS = List.of(2, 7);

	private final Peers peers;

	PeerRequestFilter(Peers peers) {
		this.peers = peers;
	}

	@Override
	public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
			ServerCallHandler<Q, A> next) {
		SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
		if (AdminProtocolServiceGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())) {
			return reject(call, "Remote administration of the Raft group is not allowed");
		}
		if (session != null && !isOfPeer(session)) {
			return reject(call, "The certificate of this client does not match any peer host");
		}
		return next.startCall(call, headers);
	}

	private static <Q, A> ServerCall.Listener<Q> reject(ServerCall<Q, A> call, String reason) {
		call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
		return new ServerCall.Listener<>() {
		};
	}

	private boolean isOfPeer(SSLSession session) {
		try {
			X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
			Collection<List<?>> names = certificate.getSubjectAlternativeNames();
			return names != null && names.stream()
				.filter((name) -> HOSTS.contains(name.get(0)))
				.map((name) -> (String) name.get(1))
				.anyMatch((name) -> this.peers.all().stream().anyMatch((peer) -> peer.isNamed(name)));
		}
		catch (SSLPeerUnverifiedException | CertificateParsingException ex) {
			return false;
		}
	}

}
