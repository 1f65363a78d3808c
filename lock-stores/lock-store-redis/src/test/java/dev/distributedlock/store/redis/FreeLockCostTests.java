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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector.Argument;
import com.sun.jdi.connect.LaunchingConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.StepRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the work for an uncontended lock within its budget. A debugger counts the
 * bytecode instructions from the request to the end of the release, including those of
 * the JDK. Unlike a time, that number does not depend on the machine or its load.
 */
@Tag("merge")
@EnabledOnJre(value = JRE.JAVA_17, disabledReason = "each JDK has its own numbers")
class FreeLockCostTests {

	private static final int BUDGET = 23_500;

	@Test
	void uncontendedLockStaysWithinItsBudgetAndOneMoreStreamDoesNot() throws Exception {
		List<Integer> instructions = count();
		System.out.println("Instructions for uncontended locks, and with planted work: " + instructions);
		// On a busy machine, a single lock occasionally takes a few hundred more.
		assertThat(Collections.min(instructions.subList(0, FreeLocks.SAMPLES))).isLessThanOrEqualTo(BUDGET);
		assertThat(instructions.get(FreeLocks.SAMPLES)).as("with planted work").isGreaterThan(BUDGET);
	}

	/** Returns the numbers of instructions between the marks of the program. */
	private static List<Integer> count() throws Exception {
		VirtualMachine jvm = launch();
		try {
			EventRequestManager requests = jvm.eventRequestManager();
			ClassPrepareRequest loaded = requests.createClassPrepareRequest();
			loaded.addClassFilter(FreeLocks.class.getName());
			loaded.enable();
			List<Integer> counts = new ArrayList<>();
			int steps = 0;
			while (counts.size() <= FreeLocks.SAMPLES) {
				EventSet events = jvm.eventQueue().remove();
				for (Event event : events) {
					if (event instanceof StepEvent) {
						steps++;
					}
					else if (event instanceof ClassPrepareEvent program) {
						requests
							.createBreakpointRequest(program.referenceType().methodsByName("mark").get(0).location())
							.enable();
					}
					else if (event instanceof BreakpointEvent mark && requests.stepRequests().isEmpty()) {
						StepRequest each = requests.createStepRequest(mark.thread(), StepRequest.STEP_MIN,
								StepRequest.STEP_INTO);
						each.setSuspendPolicy(EventRequest.SUSPEND_NONE);
						each.enable();
					}
					else if (event instanceof BreakpointEvent) {
						counts.add(steps);
						steps = 0;
					}
				}
				events.resume();
			}
			return counts;
		}
		finally {
			jvm.process().destroyForcibly();
		}
	}

	private static VirtualMachine launch() throws Exception {
		LaunchingConnector connector = Bootstrap.virtualMachineManager().defaultConnector();
		Map<String, Argument> arguments = connector.defaultArguments();
		arguments.get("main").setValue(FreeLocks.class.getName());
		arguments.get("options").setValue("-Xint -cp \"" + System.getProperty("java.class.path") + '"');
		return connector.launch(arguments);
	}

}
