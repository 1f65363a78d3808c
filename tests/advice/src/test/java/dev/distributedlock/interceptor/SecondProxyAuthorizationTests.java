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
package dev.distributedlock.interceptor;

import javax.sql.DataSource;

import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Follows the upgrade step in {@code CHANGELOG.md} for a program with a second proxy
 * creator that relied on the rollback after a denial.
 */
class SecondProxyAuthorizationTests {

	@AfterEach
	void logOut() {
		SecurityContextHolder.clearContext();
	}

	@Test
	void deniedCallWritesNothingOnlyIfItIsCheckedFirst() {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "", "ROLE_USER"));
		LockedBeans.engine()
			.withUserConfiguration(Features.class, SecondProxyTests.SecondCreator.class)
			.withBean(Notes.class)
			.run((context) -> {
				JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
				jdbc.execute("create table note (owner varchar(20))");
				Notes notes = context.getBean(Notes.class);
				assertThat(AopProxyUtils.getSingletonTarget(notes)).matches(AopUtils::isAopProxy, "is a proxy");
				assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> notes.writeAndCheck("bob"));
				assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> notes.checkAndWrite("eve"));
				notes.checkAndWrite("ann");
				assertThat(jdbc.queryForList("select owner from note", String.class)).containsOnly("bob", "ann");
			});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableMethodSecurity
	@EnableTransactionManagement
	static class Features {

		@Bean
		EmbeddedDatabase dataSource() {
			return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
		}

		@Bean
		JdbcTemplate jdbcTemplate(DataSource dataSource) {
			return new JdbcTemplate(dataSource);
		}

		@Bean
		JdbcTransactionManager transactionManager(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

	}

	static class Notes {

		private final JdbcTemplate jdbc;

		Notes(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@PostAuthorize("returnObject == authentication.name")
		@DistributedLock(name = "notes", key = "#owner")
		@Transactional
		public String writeAndCheck(String owner) {
			this.jdbc.update("insert into note values (?)", owner);
			return owner;
		}

		@PreAuthorize("#owner == authentication.name")
		@DistributedLock(name = "notes", key = "#owner")
		@Transactional
		public void checkAndWrite(String owner) {
			this.jdbc.update("insert into note values (?)", owner);
		}

	}

}
