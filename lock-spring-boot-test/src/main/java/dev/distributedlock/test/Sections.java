package dev.distributedlock.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * The callers inside the guarded section. A caller that enters stays for a moment, which
 * gives another caller time to enter, no matter how short the section is.
 */
final class Sections {

	private final Duration linger;

	@GuardedBy("this")
	private final List<String> inside = new ArrayList<>();

	@GuardedBy("this")
	private List<String> most = List.of();

	@GuardedBy("this")
	private int entered;

	Sections(Duration linger) {
		this.linger = linger;
	}

	/**
	 * Enters the section.
	 * @param who the name of the caller
	 * @throws InterruptedException if interrupted; in that case the caller has not
	 * entered
	 */
	void enter(String who) throws InterruptedException {
		entering(who);
		try {
			TimeUnit.NANOSECONDS.sleep(this.linger.toNanos());
		}
		catch (InterruptedException ex) {
			leave(who);
			throw ex;
		}
	}

	private synchronized void entering(String who) {
		this.entered++;
		this.inside.add(who);
		if (this.inside.size() > this.most.size()) {
			this.most = List.copyOf(this.inside);
		}
	}

	synchronized void leave(String who) {
		this.inside.remove(who);
	}

	/** Returns how many times a caller entered. */
	synchronized int entered() {
		return this.entered;
	}

	/** Returns the largest group of callers that were inside together. */
	synchronized List<String> most() {
		return this.most;
	}

}
