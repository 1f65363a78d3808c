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

import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import io.grpc.stub.StreamObserver;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.ApplicationArguments;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Controller;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * The beans of {@link SilentMistakesTests}.
 */
public final class MistakenBeans {

	public static final String PREFIX = "shop";

	/** The key under which each piece of work has run, or {@code UNLOCKED}. */
	static final List<String> KEYS = new CopyOnWriteArrayList<>();

	private static final String SELF = "dev.distributedlock.interceptor.MistakenBeans";

	private MistakenBeans() {
	}

	static String work() {
		KEYS.add(LockContext.find().map((lease) -> lease.key().value()).orElse("UNLOCKED"));
		return "done";
	}

	public static String keyOf(Order order) {
		return "order-" + order.getId();
	}

	public static String printed(Object value) {
		return String.valueOf(value);
	}

	public enum Region {

		EU, US

	}

	public record Place(Region region, int shelf) {

	}

	public static class Order {

		public long getId() {
			return 42;
		}

		public Region getRegion() {
			return Region.EU;
		}

		public Place getPlace() {
			return new Place(Region.EU, 1);
		}

	}

	static class Keys {

		@DistributedLock(name = "o", key = "#order.toString()")
		public void text(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.hashCode()")
		public void hash(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "{#order}.toString()")
		public void textInList(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.toString().hashCode()")
		public void hashOfText(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(java.util.Objects).hash(#order.region, #order.id)")
		public void hashOfEnum(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.place.hashCode()")
		public void hashOfRecordWithEnum(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(java.util.Arrays).hashCode(#root.args)")
		public void hashOfArguments(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(String).format('%s/%s', 'a', #order)")
		public void format(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(" + SELF + ").printed(#order)")
		public void helperThatPrints(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.toString")
		public void textAsProperty(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.hashCode")
		public void hashAsProperty(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.id.toString")
		public void textOfNumberAsProperty(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.id ?: T(java.util.UUID).randomUUID()")
		public void randomIfMissing(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "'{order}' + #order.id")
		public void hashTag(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.region == 'EUR' ? 'eu' : 'rest'")
		public void unknownConstant(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.region == 'EU' ? 'eu' : 'rest'")
		public void enumByName(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "'order-' + #order.id")
		public void concatenation(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#{#order.region}/#{#order.id}")
		public void template(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(" + SELF + ").PREFIX + #order.id")
		public void constantOfClass(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(" + SELF + ").keyOf(#order)")
		public void helper(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(java.util.Objects).hash('a', #order.id)")
		public void hashOfValues(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.id % 16 + 1")
		public void shard(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "T(String).format('%s/%s', 'pat@example.com', #order.id)")
		public void formatOfValues(Order order) {
			work();
		}

		@DistributedLock(name = "o", key = "#order.id.toString()")
		public void textOfNumber(Order order) {
			work();
		}

		@SuppressWarnings("UnicodeInCode")
		@DistributedLock(name = "o", key = "'订单' + #订单.id")
		public void chinese(Order 订单) {
			work();
		}

	}

	static class Assigns {

		@DistributedLock(name = "o", key = "(#vip = true) ? 'vip' : 'other'")
		public void pay(boolean vip) {
			work();
		}

	}

	static class RandomKey {

		@DistributedLock(name = "o", key = "'order-' + T(java.util.UUID).randomUUID()")
		public void pay() {
			work();
		}

	}

	static class CallsSuper extends Migration {

		public void all() {
			super.migrate();
		}

	}

	static class ExtendsCaller extends SelfCall {

		@Override
		public void all() {
			super.all();
		}

	}

	static class ExtendsLocked extends Migration {

		@Override
		public void migrate() {
			super.migrate();
		}

	}

	static class Check implements Predicate<String> {

		@Override
		@DistributedLock(name = "o")
		public boolean test(String order) {
			return work().isEmpty();
		}

	}

	static class InjectedMethod {

		@Autowired
		@DistributedLock(name = "o")
		public void load() {
			work();
		}

	}

	static class LockedFilter extends OncePerRequestFilter {

		@Override
		@DistributedLock(name = "o")
		protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain) {
			work();
		}

	}

	static class NoBean {

		@DistributedLock(name = "o", key = "@tenant.current()")
		public void pay() {
			work();
		}

	}

	static class NoClass {

		@DistributedLock(name = "o", key = "T(Constants).PREFIX + #id")
		public void pay(long id) {
			work();
		}

	}

	static class QuotedParameter {

		@DistributedLock(name = "o", key = "'order-#id'")
		public void pay(long id) {
			work();
		}

	}

	static class ParameterInTemplate {

		@DistributedLock(name = "o", key = "#{#shop}/#id")
		public void pay(String shop, long id) {
			work();
		}

	}

	static class Sum {

		@DistributedLock(name = "o", key = "#shop + #order.id")
		public void pay(int shop, Order order) {
			work();
		}

	}

	static class ParameterAsRoot {

		@DistributedLock(name = "o", key = "method")
		public void pay(String method) {
			work();
		}

	}

	static class Typo {

		@DistributedLock(name = "o", key = "#shema")
		public void migrate(String schema) {
			work();
		}

	}

	static class CallsTypoAtStartup {

		CallsTypoAtStartup(Typo typo) {
			typo.migrate("shop");
		}

	}

	@Lazy
	static class LazyTypo extends Typo {

	}

	record Export(String title, Flux<String> rows) {

	}

	static class Envelope<T> {

		private final T data;

		Envelope(T data) {
			this.data = data;
		}

		T getData() {
			return this.data;
		}

	}

	static class Results {

		@DistributedLock(name = "o")
		public <T> T locked(Supplier<T> work) {
			return work.get();
		}

		@DistributedLock(name = "o")
		public InputStream download(InputStream content) {
			return content;
		}

		@DistributedLock(name = "o")
		public <T> CompletableFuture<T> later(T value) {
			return CompletableFuture.completedFuture(value);
		}

		@DistributedLock(name = "o")
		public <T> Mono<T> published(T value) {
			return Mono.just(value);
		}

		@DistributedLock(name = "o")
		public Flux<Object> many(List<Object> values) {
			return Flux.fromIterable(values);
		}

	}

	static class ReturnsRunnable {

		@DistributedLock(name = "o")
		public Runnable later() {
			return MistakenBeans::work;
		}

	}

	static class ClientStream {

		@DistributedLock(name = "o")
		public StreamObserver<String> upload(StreamObserver<String> response) {
			return response;
		}

	}

	static class RespondsThroughObserver {

		@DistributedLock(name = "o")
		public void pay(String order, StreamObserver<String> response) {
			response.onNext(work());
		}

	}

	static class Partner {

		@Autowired
		InCircle other;

	}

	static class InCircle {

		@Autowired
		Partner partner;

	}

	@EnableScheduling
	static class JobInCircle extends InCircle {

		@Scheduled(fixedDelay = 60_000)
		@ScheduledLock
		public void bill() {
			work();
		}

	}

	static class ListenerInCircle extends InCircle {

		@JmsListener(destination = "orders")
		@DistributedLock(name = "o")
		public void on(String message) {
			work();
		}

	}

	static class ServiceInCircle extends InCircle {

		@DistributedLock(name = "o")
		public void pay() {
			work();
		}

	}

	static class Migration {

		@DistributedLock(name = "o")
		public void migrate() {
			work();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InitMethod {

		@Bean(initMethod = "migrate")
		Object migration() {
			return new Migration();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class DestroyMethod {

		@Bean(destroyMethod = "migrate")
		Migration migration() {
			return new Migration();
		}

	}

	static class Closing implements AutoCloseable {

		@Override
		@DistributedLock(name = "flush")
		public void close() {
			work();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class InferredClose {

		@Bean
		Closing closing() {
			return new Closing();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class NoInferredClose {

		@Bean(destroyMethod = "")
		Closing closing() {
			return new Closing();
		}

	}

	static class AwareSetter implements BeanNameAware {

		@Override
		@DistributedLock(name = "o")
		public void setBeanName(String name) {
			work();
		}

	}

	static final class FinalClass {

		@DistributedLock(name = "o")
		public void pay() {
			work();
		}

	}

	static final class FinalTask implements Runnable {

		@Override
		@DistributedLock(name = "o")
		public void run() {
			work();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class HiddenFinalClass {

		@Bean
		Runnable task() {
			return new FinalTask();
		}

	}

	static class FinalMethod {

		@DistributedLock(name = "o")
		public final void pay() {
			work();
		}

	}

	static class CallsFinalAtStartup {

		CallsFinalAtStartup(FinalMethod bean) {
			bean.pay();
		}

	}

	@Scope("prototype")
	static class PrivateOfPrototype {

		public void pay() {
			book();
		}

		@DistributedLock(name = "o")
		private void book() {
			work();
		}

	}

	@Scope("prototype")
	static class FinalOfPrototype extends FinalMethod {

	}

	static class Factory implements FactoryBean<FinalMethod> {

		@Override
		public FinalMethod getObject() {
			return new FinalMethod();
		}

		@Override
		public Class<?> getObjectType() {
			return FinalMethod.class;
		}

	}

	@Component("product")
	static class UntypedFactory implements FactoryBean<Object> {

		@Override
		public Object getObject() {
			return new FinalMethod();
		}

		@Override
		public Class<?> getObjectType() {
			return Object.class;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Registered {

		@Bean
		static BeanFactoryPostProcessor register() {
			return (beans) -> beans.registerSingleton("migration", new Migration());
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock(name = "o")
	@interface OrderLock {

	}

	@OrderLock
	static class OnType {

		public void pay() {
			work();
		}

	}

	@OrderLock
	interface Payments {

	}

	static class OnInterface implements Payments {

	}

	@Controller
	static class Cart implements Runnable {

		@Override
		@DistributedLock(name = "o")
		public void run() {
			work();
		}

	}

	static class SelfCall {

		public void all() {
			one();
		}

		@DistributedLock(name = "o")
		public void one() {
			work();
		}

	}

	static class OverloadWithAnotherKey {

		@DistributedLock(name = "o", key = "#user")
		public void cancel(long user, long id) {
			cancel(id);
		}

		@DistributedLock(name = "o", key = "#id")
		public void cancel(long id) {
			work();
		}

	}

	static class HandsOver extends Migration {

		@DistributedLock(name = "o")
		public void start(Executor executor) {
			executor.execute(this::migrate);
		}

	}

	static class SamePosition {

		@DistributedLock(name = "o", key = "#p0")
		public void transfer(long from, long to) {
			credit(to);
		}

		@DistributedLock(name = "o", key = "#p0")
		public void credit(long account) {
			work();
		}

	}

	static class OverloadWithMinimum {

		@DistributedLock(name = "o")
		public void run() {
			run(1);
		}

		@DistributedLock(name = "o", holdAtLeast = "1m")
		public void run(int times) {
			work();
		}

	}

	static class ReaderCallsWriter extends Migration {

		@DistributedLock(name = "o", mode = LockMode.SHARED)
		public void read() {
			migrate();
		}

	}

	/** Each of them has its own lock. */
	static class UnnamedOverloads {

		@DistributedLock
		public void cancel() {
			cancel(1);
		}

		@DistributedLock
		public void cancel(long id) {
			work();
		}

	}

	static class Users {

		@DistributedLock(name = "user", key = "#id")
		public void pay(long id) {
			work();
		}

	}

	static class PrefixInKey extends Users {

		@DistributedLock(key = "'user:' + #id")
		public void charge(long id) {
			work();
		}

	}

	static class PrefixInTemplate {

		@DistributedLock(key = "${prefix:user}:#{#order.id}")
		public void charge(Order order) {
			work();
		}

	}

	static class PrefixInProjection {

		@DistributedLock(key = "#ids.!['user:'.concat(#this)]")
		public void charge(List<String> ids) {
			work();
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@DistributedLock
	@interface ShopLock {

		String value();

	}

	static class IgnoredValue {

		@ShopLock("#id")
		public void pay(long id) {
			work();
		}

	}

	static class InheritsSelfCall extends SelfCall {

	}

	static class ReplacesCaller extends SelfCall {

		@Override
		public void all() {

		}

	}

	abstract static class Steps<T> {

		public void run(T input) {
			step(input);
		}

		protected abstract void step(T input);

	}

	static class Step extends Steps<String> {

		@Override
		@DistributedLock(name = "o")
		protected void step(String input) {
			work();
		}

	}

	interface DefaultSteps {

		default void run() {
			step();
		}

		void step();

	}

	static class DefaultStep implements DefaultSteps {

		@Override
		@DistributedLock(name = "o")
		public void step() {
			work();
		}

	}

	/** A final method runs on the proxy, as that of a Quartz job does. */
	abstract static class FinalSteps {

		public final void run() {
			step();
		}

		protected abstract void step();

	}

	static class FinalTemplate extends FinalSteps {

		@Override
		@DistributedLock(name = "o")
		protected void step() {
			work();
		}

	}

	static class SkipsEvents {

		@EventListener
		@DistributedLock(name = "o", whenBusy = WhenBusy.SKIP)
		public void on(Order paid) {
			work();
		}

	}

	static class SkipsMessages {

		@JmsListener(destination = "orders")
		@DistributedLock(name = "o", whenBusy = WhenBusy.SKIP)
		public void on(String message) {
			work();
		}

	}

	static class SkipsStartup {

		@EventListener
		@DistributedLock(name = "o", whenBusy = WhenBusy.SKIP)
		public void on(ContextRefreshedEvent event) {
			work();
		}

	}

	static class JobForTenant {

		@ScheduledLock(name = "export", holdAtLeast = "30s")
		public void export(String tenant) {
		}

	}

	static class JobsWithOtherParameters {

		@ScheduledLock(holdAtLeast = "30s")
		public void report(LocalDate day, boolean full) {
		}

		@EventListener
		@ScheduledLock(holdAtLeast = "30s")
		public void on(Order event) {
		}

		@ScheduledLock(holdAtLeast = "30s")
		public void start(ApplicationArguments arguments) {
		}

		@ScheduledLock(holdAtLeast = "30s")
		public void run(String... arguments) {
		}

	}

	static class JobWithExpressionInName {

		@ScheduledLock(name = "export-#{#tenant}", holdAtLeast = "30s")
		public void export(String tenant) {
		}

	}

	static class Cached {

		@CacheEvict("prices")
		@DistributedLock(name = "prices")
		public void update() {
		}

	}

	@EnableCaching(order = Ordered.LOWEST_PRECEDENCE - 2)
	@Import(NoOpCacheManager.class)
	static class CacheOutside {

	}

	@EnableCaching(order = Ordered.LOWEST_PRECEDENCE - 1)
	@Import(NoOpCacheManager.class)
	static class CacheInside {

	}

}
