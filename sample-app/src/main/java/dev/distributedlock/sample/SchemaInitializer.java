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
package dev.distributedlock.sample;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import javax.sql.DataSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.stereotype.Component;

/**
 * Runs schema.sql, the script of the fencing guard, and data.sql on one instance at a
 * time. "If not exists" is not enough for two instances that start at the same time: both
 * may find that a table does not exist, and one of them then fails. Locks are not
 * available before the beans are ready, so this uses a file lock in the shared directory.
 */
@Component
final class SchemaInitializer extends DataSourceScriptDatabaseInitializer {

	private final Path directory;

	SchemaInitializer(DataSource dataSource, @Value("${shop.data-dir}") Path directory) {
		super(dataSource, scripts());
		this.directory = directory;
	}

	@Override
	public boolean initializeDatabase() {
		try {
			Files.createDirectories(this.directory);
			try (FileChannel file = FileChannel.open(this.directory.resolve("schema.lock"), StandardOpenOption.CREATE,
					StandardOpenOption.WRITE); FileLock exclusive = file.lock()) {
				return exclusive.isValid() && super.initializeDatabase();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The schema could not be locked in " + this.directory, ex);
		}
	}

	private static DatabaseInitializationSettings scripts() {
		DatabaseInitializationSettings settings = new DatabaseInitializationSettings();
		settings.setMode(DatabaseInitializationMode.ALWAYS);
		settings.setSchemaLocations(
				List.of("classpath:schema.sql", "classpath:dev/distributedlock/fencing/jdbc/schema-h2.sql"));
		settings.setDataLocations(List.of("classpath:data.sql"));
		return settings;
	}

}
