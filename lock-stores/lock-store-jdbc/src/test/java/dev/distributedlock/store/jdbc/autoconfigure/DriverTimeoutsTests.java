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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

import javax.sql.DataSource;

import com.mysql.cj.jdbc.MysqlDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class DriverTimeoutsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	@ParameterizedTest
	@CsvSource({ "org.postgresql.ds.PGSimpleDataSource, postgresql", "com.mysql.cj.jdbc.MysqlDataSource, mysql",
			"org.mariadb.jdbc.MariaDbDataSource, mariadb" })
	@Timeout(value = 20, threadMode = ThreadMode.SEPARATE_THREAD)
	void loginOfADriversDataSourceEndsWithoutAResponse(Class<? extends DataSource> type, String driver)
			throws IOException {
		try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
			DataSource source = BeanUtils.instantiateClass(type);
			DriverTimeouts.applyTo(source, TIMEOUT, new Properties());
			new BeanWrapperImpl(source).setPropertyValue("url",
					"jdbc:" + driver + "://127.0.0.1:" + silent.getLocalPort() + "/shop");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> source.getConnection("shop", ""));
		}
	}

	@Test
	void dataSourceWithoutALoginTimeoutIsAccepted() {
		assertThatNoException()
			.isThrownBy(() -> DriverTimeouts.applyTo(new DriverManagerDataSource(), TIMEOUT, new Properties()));
	}

	@Test
	void timeoutsOfTheApplicationAreKept() throws SQLException {
		String url = "jdbc:mysql://db/shop?socketTimeout=60000";
		assertThat(DriverTimeouts.forUrl(url, TIMEOUT)).containsKey("connectTimeout")
			.doesNotContainKey("socketTimeout");
		Properties configured = new Properties();
		configured.setProperty("url", url);
		MysqlDataSource source = new MysqlDataSource();
		DriverTimeouts.applyTo(source, TIMEOUT, configured);
		assertThat(source.getConnectTimeout()).isEqualTo(1_000);
		assertThat(source.getSocketTimeout()).isZero();
	}

}
