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

import java.sql.PreparedStatement;
import java.sql.SQLException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

class NamedSqlTests {

	@Test
	void literalsCastsAndAssignmentsAreNotParameters() {
		NamedSql sql = NamedSql.parse("a := :owner::text || '00:00' || E'\\n:id'");
		assertThat(sql.text()).isEqualTo("a := ?::text || '00:00' || E'\\n:id'");
		assertThat(sql.names()).containsExactly("owner");
	}

	@Test
	void valueIsSetWhereverItsNameOccurs() throws SQLException {
		PreparedStatement statement = mock(PreparedStatement.class);
		NamedSql.parse("select :token, :id, :token, :id").parameters(statement).set("id", "a").set("token", 7);
		then(statement).should().setLong(1, 7);
		then(statement).should().setString(2, "a");
		then(statement).should().setLong(3, 7);
		then(statement).should().setString(4, "a");
		then(statement).shouldHaveNoMoreInteractions();
	}

}
