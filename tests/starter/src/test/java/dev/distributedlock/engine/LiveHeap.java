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

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The live objects, according to the class histogram of the JVM, which runs a garbage
 * collection first.
 *
 * @param bytes the size of all objects
 * @param ours the number of instances of each class of the library
 */
record LiveHeap(long bytes, Map<String, Long> ours) {

	// " 1: 12345 678910 java.lang.String (java.base@17)"
	private static final Pattern LINE = Pattern.compile("\\s*\\d+:\\s+(\\d+)\\s+(\\d+)\\s+(\\S+).*");

	private static final String LIBRARY = "dev.distributedlock.";

	static LiveHeap now() {
		// The serial collector compacts fully only every fourth time. In between, the
		// histogram counts dead space as int arrays.
		return Stream.generate(LiveHeap::measure).limit(4).min(Comparator.comparingLong(LiveHeap::bytes)).orElseThrow();
	}

	private static LiveHeap measure() {
		long bytes = 0;
		Map<String, Long> ours = new TreeMap<>();
		for (String line : histogram().split("\n")) {
			Matcher matcher = LINE.matcher(line);
			if (matcher.matches()) {
				bytes += Long.parseLong(matcher.group(2));
				if (matcher.group(3).startsWith(LIBRARY)) {
					ours.put(matcher.group(3), Long.parseLong(matcher.group(1)));
				}
			}
		}
		return new LiveHeap(bytes, ours);
	}

	private static String histogram() {
		try {
			return (String) ManagementFactory.getPlatformMBeanServer()
				.invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
						new Object[] { new String[0] }, new String[] { String[].class.getName() });
		}
		catch (JMException ex) {
			throw new IllegalStateException("This JVM counts no objects", ex);
		}
	}

}
