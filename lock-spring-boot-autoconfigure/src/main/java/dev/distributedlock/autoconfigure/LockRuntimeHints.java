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
package dev.distributedlock.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.expression.Root;
import dev.distributedlock.support.LockRetryPredicate;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The hints for resources, and for optional libraries that the modules use by name.
 * Without them, a native image would silently behave as if these libraries were absent.
 */
final class LockRuntimeHints implements RuntimeHintsRegistrar {

	/** Types whose presence is tested. */
	private static final List<String> DETECTED = List.of("com.fasterxml.jackson.databind.ObjectMapper",
			"com.mongodb.reactivestreams.client.MongoClient", "com.rabbitmq.stream.Resource",
			"dev.distributedlock.idempotency.Idempotent", "io.lettuce.core.RedisClient",
			"jakarta.persistence.EntityManager", "javax.cache.CacheManager", "javax.cache.Caching",
			"kotlinx.coroutines.reactor.MonoKt", "org.apache.catalina.WebResourceRoot",
			"org.apache.shardingsphere.driver.jdbc.core.connection.ShardingSphereConnection",
			"org.eclipse.jetty.util.thread.ThreadPool", "org.hibernate.Hibernate", "org.hibernate.Session",
			"org.postgresql.PGConnection", "org.redisson.Redisson", "org.redisson.jcache.JCachingProvider",
			"org.springframework.amqp.rabbit.connection.ConnectionFactory",
			"org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration",
			"org.springframework.boot.jdbc.DatabaseDriver",
			"org.springframework.boot.mongodb.autoconfigure.MongoProperties",
			"org.springframework.data.mongodb.core.MongoTemplate",
			"org.springframework.data.redis.connection.RedisConnectionFactory",
			"org.springframework.http.ResponseEntity", "org.springframework.jdbc.core.JdbcTemplate",
			"org.springframework.orm.jpa.EntityManagerHolder",
			"org.springframework.security.core.context.SecurityContextHolder", "reactor.core.publisher.Flux",
			"reactor.core.scheduler.Schedulers", "redis.clients.jedis.Jedis");

	/**
	 * Members as {@code type#name}. A name stands for the field and for all methods that
	 * have it.
	 */
	private static final List<String> MEMBERS = List.of("java.lang.Thread#ofVirtual", "java.lang.Thread$Builder#name",
			"java.lang.Thread$Builder#inheritInheritableThreadLocals", "java.lang.Thread$Builder#factory",
			"com.google.protobuf.MessageLite#toByteArray", "com.zaxxer.hikari.HikariDataSource#getCredentialsProvider",
			"org.apache.ibatis.session.Configuration#localCacheScope",
			"org.apache.ibatis.session.defaults.DefaultSqlSession#configuration",
			"org.apache.tomcat.jdbc.pool.DataSource#getPoolProperties",
			"org.apache.tomcat.jdbc.pool.PoolProperties#getPassword", "org.mybatis.spring.SqlSessionHolder#sqlSession",
			"org.springframework.amqp.rabbit.connection.AbstractConnectionFactory#addresses",
			"org.springframework.context.event.SimpleApplicationEventMulticaster#getApplicationListeners",
			"org.springframework.data.redis.cache.DefaultRedisCacheWriter#writeAsynchronously",
			"org.springframework.data.redis.cache.RedisCacheManager#getCacheWriter",
			"org.springframework.http.HttpHeaders#headerSet",
			"org.springframework.jdbc.datasource.DataSourceTransactionManager#getDataSource",
			"org.springframework.orm.jpa.JpaTransactionManager#getDataSource", "java.security.Principal#getName",
			"org.springframework.security.core.GrantedAuthority#getAuthority",
			"org.springframework.security.oauth2.client.authentication.OAuth2AuthenticationToken#getAuthorizedClientRegistrationId",
			"org.springframework.security.oauth2.core.ClaimAccessor#getClaims",
			"org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal#getAttributes",
			"org.springframework.util.MimeType#toString");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classes) {
		Stream.of("fencing/jdbc", "idempotency", "store/jdbc")
			.forEach((folder) -> hints.resources().registerPattern("dev/distributedlock/" + folder + "/schema-*.sql"));
		ReflectionHints reflection = hints.reflection();
		reflection.registerType(Root.class, MemberCategory.INVOKE_PUBLIC_METHODS);
		reflection.registerType(LockRetryPredicate.class, MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
		reflection.registerTypeIfPresent(classes, "dev.distributedlock.annotation.LockMethodRetryPredicate",
				MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
		DETECTED.forEach((type) -> reflection.registerTypeIfPresent(classes, type));
		for (String member : MEMBERS) {
			String[] parts = member.split("#");
			if (ClassUtils.isPresent(parts[0], classes)) {
				register(reflection, ClassUtils.resolveClassName(parts[0], classes), parts[1]);
			}
		}
	}

	private static void register(ReflectionHints hints, Class<?> type, String name) {
		hints.registerType(type);
		try {
			ReflectionUtils.doWithMethods(type, (method) -> hints.registerMethod(method, ExecutableMode.INVOKE),
					(method) -> method.getName().equals(name));
			ReflectionUtils.doWithFields(type, hints::registerField, (field) -> field.getName().equals(name));
		}
		catch (IllegalStateException ex) {
			// The type needs a library that is absent, so it cannot be inspected at run
			// time either.
		}
	}

}
