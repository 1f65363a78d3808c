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
package dev.distributedlock.engine;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that the simulator finds bugs. Each of them is planted into the sources of the
 * engine.
 */
@Tag("merge")
class PlantedBugsTests {

	private static final LoggingSystem LOGGING = LoggingSystem.get(ClusterHistory.class.getClassLoader());

	@BeforeAll
	static void saysNothingOfFaults() {
		LOGGING.setLogLevel("dev.distributedlock", LogLevel.OFF);
	}

	@AfterAll
	static void usualLevel() {
		LOGGING.setLogLevel("dev.distributedlock", null);
	}

	/** Fewer than can be simulated in a minute. */
	private static final int MAX_HISTORIES = 5000;

	static Stream<Bug> quick() {
		return Stream.of(
				new Bug("a renewal that was rejected is no loss", "LeaseRenewer",
						"lock.lose(this.grant, Reason.NOT_HELD, now, effects);", ""),
				new Bug("a caller that has waited starts with a lease of three seconds", "Grant",
						"this.validUntil = end(sentAt, this.lease);",
						"this.validUntil = end(sentAt, bid.denied ? Math.min(this.lease, 3_000_000_000L) : this.lease);"),
				new Bug("tokens are used twice", "Grant", "return this.nextToken++;", "return this.nextToken;"),
				new Bug("handed over without a limit", "HandOver", "grant.passes < passes && grant.hasToken()", "true"),
				new Bug("what is due waits for the heartbeat", "LocalLock",
						"this.runner.finishEvent(effects, untilDue, now);", "this.runner.run(effects);"),
				new Bug("the end of a lease is not noticed", "LocalLock", "expire(open, now, effects);",
						"if (open.grant.isExpired(now)) { open.grant.dueAt = now + 1_000_000_000; }"),
				new Bug("the minimum hold time is ignored", "PendingReleases", "long from = later(notBefore, now);",
						"long from = now;"),
				new Bug("a lease is shortened too much", "PendingReleases", "Duration.ofNanos(rest)",
						"Duration.ofNanos(rest / 2 + 1)"));
	}

	static Stream<Bug> slow() {
		return Stream.of(
				new Bug("validity counts from the response", "Grant", "this.validUntil = end(sentAt,",
						"this.validUntil = end(now,"),
				new Bug("confirmed validity counts from the response", "Grant", "long until = end(sentAt,",
						"long until = end(now,"),
				new Bug("no margin for clocks", "Grant", "- lease / 100 - 2_000_000;", ";"),
				new Bug("a hand-over renews the lease", "LocalLock", "grant.passes++;",
						"grant.passes++; grant.validUntil = now + grant.lease;"),
				new Bug("a rejected renewal after a hand-over is no loss", "LeaseRenewer",
						"|| user.grant != this.grant",
						"|| user.grant != this.grant || this.grant.passes > 0 && Boolean.FALSE.equals(held)"),
				new Bug("a repeated message releases what is in use", "LocalLock", "!isHeldBy(owner) &&", ""),
				new Bug("a late response releases what is in use", "Bid", "if (granted == null) {", "if (true) {"),
				new Bug("the attempt of somebody who has left is forgotten", "Bid",
						"this.pendingReleases.add(this, now, effects);", ""),
				new Bug("a pending release is forgotten too early", "PendingReleases",
						"return this.leaseEnd + (outlastsOutage ? MAX_OUTAGE : 0) - now <= 0;", "return true;"),
				new Bug("a stale message is believed", "CommandSender", "if (Boolean.FALSE.equals(held)) {",
						"if (false) {"),
				new Bug("the owner of an expired offer is used again", "Bid",
						"if (this.creator.call.bypassesLocalQueue() && this.creator.isInLine()) {", "if (false) {"),
				new Bug("a grant for nobody is kept", "Bid", "this.lock.release(granted, now, effects);",
						"this.stored = false;"),
				new Bug("what nobody wants is forgotten", "Bid", "if (this.stored || this.unanswered) {",
						"if (false) {"),
				new Bug("a release without a response is not repeated", "Grant",
						"if (held == null || this.bid.unanswered) {", "if (held != null && this.bid.unanswered) {"),
				new Bug("attempts that may come late are forgotten", "Grant",
						"if (held == null || this.bid.unanswered) {", "if (held == null) {"),
				new Bug("the first of two releases is believed", "PendingReleases", "if (this.twice) {",
						"if (false) {"),
				new Bug("a pending release is not repeated", "PendingReleases", "else { release.start(now, effects); }",
						"else { release.dueAt(now + StoreGateway.SILENCE); }"),
				new Bug("a repeated message ends the minimum hold time", "PendingReleases",
						"this.notBefore = later(this.notBefore, known.notBefore);", ""),
				new Bug("a bid that the next caller takes over is released", "Bid", "this.lock.begin(caller,",
						"if (caller != this.creator) { releaseLater(now, effects); } this.lock.begin(caller,"),
				new Bug("a confirmation does not extend the grant", "CommandSender",
						"offer.token(), bid.command.lease())", "offer.token(), java.time.Duration.ofMillis(1))"),
				new Bug("a shorter lease is handed over", "HandOver",
						"grant.lease == lease && grant.maxLease() == lease && grant.covers(lease, now)",
						"grant.maxLease() <= lease"),
				new Bug("nothing is renewed", "LeaseRenewer",
						"return this.renewed && allowed(now) - this.section.remaining(now) > covered() / 24;",
						"return false;"),
				new Bug("the response to an attempt that travels with a release is dropped", "CommandSender",
						"next.onResponse(attempt, result, failure, now, effects);", ""),
				new Bug("nobody asks again", "Bid", "this.dueAt = now + (this.signalled",
						"this.dueAt = now + Long.MAX_VALUE / 4 + (this.signalled"),
				new Bug("more tokens are used than were granted", "Grant",
						"return this.nextToken <= this.acquired.lastToken();", "return true;"));
	}

	@ParameterizedTest
	@MethodSource("quick")
	void bugIsFoundSoon(Bug bug) throws Exception {
		assertFound(bug);
	}

	@ParameterizedTest
	@Tag("proof")
	@MethodSource("slow")
	void bugIsFound(Bug bug) throws Exception {
		assertFound(bug);
	}

	/** Fails when the engine changes, and not only in the next run of the proofs. */
	@ParameterizedTest
	@MethodSource("slow")
	void bugStillAppliesToTheSource(Bug bug) {
		assertThatNoException().isThrownBy(() -> ChangedEngine.of(bug.type, bug.original, bug.replacement));
	}

	private static void assertFound(Bug bug) throws Exception {
		ChangedEngine engine = ChangedEngine.of(bug.type, bug.original, bug.replacement);
		List<?> violations = List.of();
		int histories = 0;
		while (violations.isEmpty() && histories < MAX_HISTORIES) {
			violations = engine.run(histories++, /* errors= */ false);
		}
		assertThat(violations).as("after %d histories", histories).isNotEmpty();
	}

	/**
	 * A bug.
	 *
	 * @param name the description of the bug
	 * @param type the type that contains it
	 * @param original the correct code
	 * @param replacement the code with the bug
	 */
	record Bug(String name, String type, String original, String replacement) {

		@Override
		public String toString() {
			return this.name;
		}

	}

}
