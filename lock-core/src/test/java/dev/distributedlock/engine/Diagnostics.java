package dev.distributedlock.engine;

/**
 * The load of an engine.
 *
 * @param sections the sections that are in use, or lost and not closed yet
 * @param lines the locks with a waiter or a grant
 * @param watched the sections whose lease is monitored
 * @param pendingReleases the owner ids whose release the store has not confirmed
 */
record Diagnostics(int sections, int lines, int watched, int pendingReleases) {

	/** An engine with nothing to do. */
	static final Diagnostics IDLE = new Diagnostics(0, 0, 0, 0);

	static Diagnostics of(DefaultLockRegistry registry) {
		return of(registry.engine());
	}

	static Diagnostics of(Engine engine) {
		int sections = 0;
		int lines = 0;
		int watched = 0;
		int pendingReleases = engine.pendingReleases.all().size();
		for (LocalLock lock : engine.locks.values()) {
			synchronized (lock) {
				sections += lock.sections().size();
				watched += (lock.section != null) ? 1 : 0;
				lines += (lock.section != null || lock.releasing != null || !lock.line.isEmpty()) ? 1 : 0;
			}
		}
		return new Diagnostics(sections, lines, watched, pendingReleases);
	}

}
