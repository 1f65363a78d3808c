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
package dev.distributedlock.store.jdbc;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SqlLayoutTests {

	@Test
	void layoutAndCommentsAreRemoved() {
		assertThat(SqlLayout.compact("""
				update locks
				-- The holder's :token?
				set a = greatest(
				        a + 1, :now
				    ),
				    b = b || c
				where a <> 0
				""")).isEqualTo("update locks set a=greatest(a+1,:now),b=b||c where a<>0");
	}

	@Test
	void literalsAreKept() {
		String sql = "select '1\n','\t',' ','it''s -- $1 , ',E'\\n'";
		assertThat(SqlLayout.compact(sql)).isEqualTo(sql);
	}

	@Test
	void operatorsDoNotMerge() {
		assertThat(SqlLayout.compact("select 1 - -1")).isEqualTo("select 1- -1");
	}

}
