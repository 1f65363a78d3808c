package dev.distributedlock.store.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.FaultsContract;
import dev.distributedlock.testsupport.KubernetesServer;
import org.junit.jupiter.api.BeforeEach;

import org.springframework.util.FileSystemUtils;

/**
 * Fault tests for a single API server, including its restart.
 */
@SuppressWarnings("NullAway.Init")
class KubernetesFaultsIntegrationTests extends FaultsContract {

	/** In a fixed place, where the process of a holder finds it, too. */
	private final Account account = new Account(Path.of("target", "faults-account"));

	private KubernetesServer.Cluster cluster;

	@BeforeEach
	void start() throws IOException {
		this.cluster = closing(new KubernetesServer.Cluster());
		FileSystemUtils.copyRecursively(this.cluster.serviceAccount("faults", "app", KubernetesServer.VERBS),
				this.account.folder());
	}

	@Override
	protected List<Integer> ports() {
		return List.of(this.cluster.port());
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		return this.account.store(ports.get(0), "lock", Duration.ofSeconds(2));
	}

	@Override
	protected Collection<String> entries() {
		Json list = Json.parse(this.cluster.call("GET", this.account.leases("lock").path(), "").body());
		return list.at("items").elements().stream().map((lease) -> lease.text("metadata", "name")).toList();
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill();
	}

	@Override
	protected void restart(int node) {
		this.cluster.start();
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(signal);
	}

}
