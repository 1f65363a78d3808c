package dev.distributedlock.sample.embedded;

import java.io.IOException;
import java.time.Duration;

import dev.distributedlock.sample.RefusedException;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> Stops the embedded lock server for five seconds. Responds
 * when the outage is over.
 */
@RestController
final class OutageController {

	private static final Duration OUTAGE = Duration.ofSeconds(5);

	private final ObjectProvider<EmbeddedServer> servers;

	OutageController(ObjectProvider<EmbeddedServer> servers) {
		this.servers = servers;
	}

	@PostMapping("/api/store/outages")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void outage() throws IOException, InterruptedException {
		EmbeddedServer own = this.servers.getIfUnique();
		if (own == null) {
			throw new RefusedException(HttpStatus.CONFLICT, "Not possible now",
					"The locks are not in a single server that the shop starts itself. Stop the store manually");
		}
		own.stopFor(OUTAGE);
	}

}
