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
package dev.distributedlock.store.redis.autoconfigure;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.cache.Caching;
import javax.cache.spi.CachingProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.jcache.JCachingProvider;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedissonCachingProviderInitializer}.
 */
class RedissonCachingProviderInitializerTests {

	@TempDir
	private Path jar;

	@Test
	void onlyProviderStaysVisibleIfSpringBootDetectsNoCacheType() throws IOException {
		assertThat(providers()).containsExactly(JCachingProvider.class);
	}

	@Test
	void applicationProviderIsTheOnlyOne() throws IOException {
		provide(Own.class);
		assertThat(providers()).containsExactly(Own.class);
		assertThat(providers("--spring.cache.type=jcache")).containsExactly(Own.class);
	}

	@Test
	void applicationThatUsesTheCachesOfRedissonKeepsThem() throws IOException {
		assertThat(providers("--spring.cache.type=jcache")).containsExactly(JCachingProvider.class);
		Files.createFile(this.jar.resolve("redisson-jcache.yaml"));
		assertThat(providers()).containsExactly(JCachingProvider.class);
	}

	@Test
	void unusableProviderDoesNotFailStartup() throws IOException {
		provide(RedissonCachingProviderInitializerTests.class);
		start(() -> {
		});
	}

	private void provide(Class<?> provider) throws IOException {
		Path services = Files.createDirectories(this.jar.resolve("META-INF/services"));
		Files.writeString(services.resolve(CachingProvider.class.getName()), provider.getName());
	}

	/** Returns the providers that the libraries of a running application find. */
	private List<Class<?>> providers(String... arguments) throws IOException {
		List<Class<?>> found = new ArrayList<>();
		start(() -> Caching.getCachingProviders().forEach((provider) -> found.add(provider.getClass())), arguments);
		return found;
	}

	private void start(Runnable running, String... arguments) throws IOException {
		Thread thread = Thread.currentThread();
		ClassLoader before = thread.getContextClassLoader();
		try (URLClassLoader classes = new URLClassLoader(new URL[] { this.jar.toUri().toURL() }, before)) {
			thread.setContextClassLoader(classes);
			new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE).run(arguments).close();
			running.run();
		}
		finally {
			thread.setContextClassLoader(before);
		}
	}

	/** A provider of the application. */
	public static final class Own extends JCachingProvider {

	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

	}

}
