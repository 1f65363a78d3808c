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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.client.retry.RequestTypeDependentRetryPolicy;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * The settings of Ratis that locks depend on.
 */
final class RatisSettings {

	/**
	 * A snapshot is taken after this number of entries, and the entries before it are
	 * deleted.
	 */
	static final long SNAPSHOT_ENTRIES = 10_000;

	private static final SizeInBytes SEGMENT = SizeInBytes.valueOf("1MB");

	private static final int SNAPSHOTS = 2;

	private static final Duration NEVER = Duration.ofDays(10_000);

	private static final Duration RETRY = Duration.ofMillis(50);

	private final RaftLockStoreOptions options;

	RatisSettings(RaftLockStoreOptions options) {
		this.options = options;
	}

	/**
	 * Returns the settings for the peer of this instance.
	 * @param snapshotEntries the number of entries after which a snapshot is taken
	 */
	RaftProperties server(long snapshotEntries) {
		RaftProperties settings = new RaftProperties();
		String address = this.options.listenAddress();
		if (address != null) {
			GrpcConfigKeys.Server.setHost(settings, address);
		}
		GrpcConfigKeys.Server.setPort(settings, this.options.group().get(this.options.id()).port());
		RaftServerConfigKeys.setStorageDir(settings, List.of(this.options.storage().toFile()));
		Duration election = this.options.electionTimeout();
		RaftServerConfigKeys.Rpc.setTimeoutMin(settings, time(election));
		RaftServerConfigKeys.Rpc.setTimeoutMax(settings, time(election.multipliedBy(2)));
		// The first election can start earlier: there has been no leader yet, and a peer
		// with a leader does not vote.
		RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(settings, time(election.dividedBy(5)));
		RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(settings, time(election.dividedBy(2)));
		RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(settings, true);
		RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(settings, snapshotEntries);
		RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(settings, false);
		RaftServerConfigKeys.Snapshot.setRetentionFileNum(settings, SNAPSHOTS);
		RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(settings, true);
		RaftServerConfigKeys.Log.setPurgeGap(settings, 1);
		RaftServerConfigKeys.Log.setSegmentSizeMax(settings, SEGMENT);
		RaftServerConfigKeys.Log.setPreallocatedSize(settings, SEGMENT);
		// By default, a leader backs off for up to 5 s after an error from a peer, even
		// if that peer is back and has only asked for earlier entries. The peer then gets
		// no heartbeats, starts elections, and cannot serve locks. After 1030 errors, the
		// leader would not back off at all.
		RaftServerConfigKeys.Log.Appender.setRetryPolicy(settings,
				"1ms,10," + election.dividedBy(4).toMillis() + "ms," + Integer.MAX_VALUE);
		// By default, a peer would shut down permanently after a pause of one minute, for
		// example when a machine is suspended.
		RaftServerConfigKeys.setCloseThreshold(settings, time(NEVER));
		return settings;
	}

	/**
	 * Returns the settings for the client that appends entries.
	 * @param outstanding the maximum number of entries in flight before the client blocks
	 */
	RaftProperties client(int outstanding) {
		RaftProperties settings = new RaftProperties();
		RaftClientConfigKeys.Async.setOutstandingRequestsMax(settings, outstanding);
		// It would be the first entry in the window, and not one of this library.
		RaftClientConfigKeys.Async.Experimental.setSendDummyRequest(settings, false);
		RaftClientConfigKeys.Rpc.setRequestTimeout(settings, time(this.options.responseTimeout().dividedBy(3)));
		return settings;
	}

	/**
	 * Returns a policy that gives up slightly before the response timeout, because the
	 * client can report a more specific error.
	 */
	RetryPolicy retries() {
		return RequestTypeDependentRetryPolicy.newBuilder()
			.setRetryPolicy(TypeCase.WRITE, RetryPolicies.retryForeverWithSleep(time(RETRY)))
			.setTimeout(TypeCase.WRITE, time(this.options.responseTimeout().multipliedBy(4).dividedBy(5)))
			.build();
	}

	/** Returns the security settings for the peer's and the client's connections. */
	Parameters security() {
		Parameters parameters = new Parameters();
		GrpcConfigKeys.Server.setServicesCustomizer(parameters,
				(server, types) -> server.intercept(new PeerRequestFilter(this.options.group())));
		RaftLockStoreOptions.Tls tls = this.options.tls();
		if (tls != null) {
			GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(tls.keys(), tls.trusted(), true));
		}
		return parameters;
	}

	private static TimeDuration time(Duration duration) {
		return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
	}

}
