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
package dev.distributedlock.architecture;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import dev.distributedlock.internal.Internal;
import org.redisson.Redisson;
import org.redisson.client.NettyHook;
import org.redisson.connection.AddressResolverGroupFactory;
import org.redisson.connection.ConnectionListener;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * The rules for the packages below a root. The root is a parameter so that the same rules
 * can be checked against a tree of planted violations.
 */
final class ArchitectureRules {

	private static final Set<Class<?>> CLOCKS = Set.of(Instant.class, LocalDate.class, LocalDateTime.class,
			LocalTime.class, OffsetDateTime.class, ZonedDateTime.class);

	/** The part of a module that configures it. */
	private static final String CONFIGURATION = "..store.*.autoconfigure..";

	private final String root;

	ArchitectureRules(String root) {
		this.root = root;
	}

	/**
	 * The pattern is not root.(**), as that would miss cycles through the root itself.
	 * The one permitted cycle is between the API and the package that implements its
	 * static and default methods.
	 */
	ArchRule packagesAreFreeOfCycles() {
		return SlicesRuleDefinition.slices()
			.matching("(**)")
			.should()
			.beFreeOfCycles()
			.ignoreDependency(JavaClass.Predicates.resideInAPackage(this.root),
					JavaClass.Predicates.resideInAPackage(below("internal")));
	}

	/**
	 * Code completion on a type of the root package must offer only what applications may
	 * call. Supertypes count, because their members are offered as well.
	 */
	ArchRule rootPackageHasOnlyApi() {
		return ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(this.root)
			.should(ArchCondition.from(DescribedPredicate
				.describe("be or have something internal", (JavaClass type) -> isVisible(type) && (isInternal(type)
						|| type.getAllMembers().stream().anyMatch((member) -> member.isAnnotatedWith(Internal.class))
						|| type.getAllRawInterfaces().stream().anyMatch(ArchitectureRules::isInternal)
						|| type.getAllRawSuperclasses().stream().anyMatch(ArchitectureRules::isInternal)))));
	}

	/**
	 * An unmarked hook would pass {@link #rootPackageHasOnlyApi()}, so the two types that
	 * all applications see have a fixed list of methods.
	 */
	ArchRule methodsAre(String type, String... names) {
		return ArchRuleDefinition.methods()
			.that()
			.areDeclaredIn(this.root + "." + type)
			.and()
			.arePublic()
			.should()
			.haveNameMatching(String.join("|", names));
	}

	/**
	 * Module boundaries enforce most of this at compile time, but not within a module.
	 */
	ArchRule layersPointInward() {
		return CompositeArchRule
			.of(ArchRuleDefinition.noClasses()
				.that()
				.resideInAnyPackage(this.root, below("internal"))
				.should()
				.dependOnClassesThat(JavaClass.Predicates.resideInAPackage(this.root + ".*..")
					.and(JavaClass.Predicates.resideOutsideOfPackage(below("internal")))))
			.and(never(below("engine"), below("annotation"), below("interceptor"), below("autoconfigure")))
			.and(never(below("interceptor"), below("engine"), below("store"), below("transaction"),
					below("autoconfigure")))
			.and(never(this.root + ".interceptor", below("interceptor.*")))
			.and(never(below("interceptor.expression"), below("interceptor.declaration"), below("interceptor.call"),
					below("interceptor.validation")))
			.and(never(below("interceptor.declaration"), below("interceptor.call"), below("interceptor.validation")))
			.and(never(below("interceptor.call"), below("interceptor.expression"), below("interceptor.validation")))
			.and(never(below("transaction"), below("engine"), below("store"), below("autoconfigure")))
			.and(never(below("health"), below("engine"), below("interceptor"), below("autoconfigure")))
			.and(never(below("actuate"), below("engine"), below("interceptor"), below("autoconfigure")));
	}

	/**
	 * The layers: the core without Spring, the library without Spring Boot, the
	 * auto-configuration without stores, and the stores, which use Spring only to be
	 * configured.
	 */
	ArchRule floorsAreKept() {
		String[] spring = { below("annotation"), below("definition"), below("event"), below("interceptor"),
				below("job"), below("observation"), below("reactive"), below("transaction"), below("web"),
				this.root + ".fencing", below("fencing.jdbc") };
		CompositeArchRule rule = CompositeArchRule.of(never(this.root, "org.springframework.."))
			.and(never(below("internal"), "org.springframework.."))
			.and(never(below("support"), "org.springframework.."))
			.and(never(below("engine"), "org.springframework.."))
			.and(never(below("store"), "org.springframework..", below("autoconfigure")))
			.and(ArchRuleDefinition.noClasses()
				.that()
				.resideInAPackage(below("autoconfigure"))
				.should()
				.dependOnClassesThat(JavaClass.Predicates.resideInAPackage(below("store.*"))
					.and(JavaClass.Predicates.resideOutsideOfPackage(below("store.memory")))));
		for (String part : spring) {
			rule = rule.and(never(part, "org.springframework.boot..", below("autoconfigure")));
		}
		return rule;
	}

	/** The common parts of a store family may be used by all of its stores. */
	ArchRule storesDoNotKnowEachOther() {
		return SlicesRuleDefinition.slices()
			.matching(this.root + ".store.(*)..")
			.should()
			.notDependOnEachOther()
			.ignoreDependency(DescribedPredicate.alwaysTrue(), JavaClass.Predicates.resideInAnyPackage(families()))
			.ignoreDependency(JavaClass.Predicates.resideInAPackage(CONFIGURATION), DescribedPredicate.alwaysTrue())
			.allowEmptyShould(true);
	}

	/**
	 * They change without notice; {@code ConnectionListener} is part of the API.
	 */
	ArchRule onlyOneClassUsesInternalsOfRedisson() {
		DescribedPredicate<JavaClass> api = JavaClass.Predicates
			.resideInAnyPackage("org.redisson.api..", "org.redisson.config..", "org.redisson.client.codec..")
			.or(JavaClass.Predicates.assignableTo(Throwable.class))
			.or(JavaClass.Predicates.type(Redisson.class))
			.or(JavaClass.Predicates.type(NettyHook.class))
			.or(JavaClass.Predicates.type(AddressResolverGroupFactory.class))
			.or(JavaClass.Predicates.type(ConnectionListener.class));
		return ArchRuleDefinition.noClasses()
			.that()
			.doNotHaveFullyQualifiedName(this.root + ".store.redis.RedissonDemotedMaster")
			.should()
			.dependOnClassesThat(
					JavaClass.Predicates.resideInAPackage("org.redisson..").and(DescribedPredicate.not(api)));
	}

	/**
	 * The types from {@code LocationProbe} on are internal, and public for
	 * auto-configurations.
	 */
	ArchRule engineAndStoresShowOneType() {
		return CompositeArchRule.of(publicTypes(this.root + ".engine", "(DefaultLockRegistry|LockRegistryBuilder)"))
			.and(publicTypes(this.root + ".store.*..",
					"(\\w+LockStore(Options)?|TransactionLocks|LocationProbe|ServerChecks|ChangingSettings|RedissonFrozenNameMapper|ManagedStore|Recovery(Options|Outcome)|Redisson(Api|Version))"));
	}

	/** The parts of the engine receive their collaborators, and do not look them up. */
	ArchRule onlyTheRegistryUses(String assembler) {
		return ArchRuleDefinition.noClasses()
			.that()
			.doNotHaveSimpleName("DefaultLockRegistry")
			.should()
			.dependOnClassesThat()
			.haveFullyQualifiedName(this.root + ".engine." + assembler);
	}

	/** Splitting the engine would make most of its types and members public. */
	ArchRule engineIsOnePackage() {
		return ArchRuleDefinition.noClasses().should().resideInAPackage(below("engine.*"));
	}

	/**
	 * A class of the Redis store serves one client if it uses that client's library, or
	 * if only that client's classes use it. Redlock supports a single client, so its
	 * names need not say which.
	 */
	ArchRule classesOfRedisClientStartWithItsName(String client, String library) {
		DescribedPredicate<JavaClass> named = JavaClass.Predicates
			.belongTo(JavaClass.Predicates.simpleNameStartingWith(client));
		DescribedPredicate<JavaClass> serveClient = DescribedPredicate.describe("serve " + client,
				(type) -> uses(type, JavaClass.Predicates.resideInAPackage(library)) || isHelperOf(type, named));
		return ArchRuleDefinition.classes()
			.that(JavaClass.Predicates.resideInAPackage(below("store.redis")).and(serveClient))
			.should(ArchCondition.from(named));
	}

	private static boolean uses(JavaClass type, Predicate<JavaClass> targets) {
		return type.getDirectDependenciesFromSelf().stream().map(Dependency::getTargetClass).anyMatch(targets);
	}

	private static boolean isHelperOf(JavaClass type, Predicate<JavaClass> owners) {
		List<JavaClass> users = type.getDirectDependenciesToSelf()
			.stream()
			.map(Dependency::getOriginClass)
			.filter((user) -> !user.getName().startsWith(type.getName() + "$"))
			.toList();
		return type.isTopLevelClass() && !users.isEmpty() && users.stream().allMatch(owners);
	}

	private String[] families() {
		return new String[] { below("store.state"), below("store.record"), below("store.log") };
	}

	/**
	 * Otherwise the API would change with types that may change in any release. A
	 * supertype may be internal, but not what is inherited from it.
	 */
	ArchRule apiShowsNothingInternal() {
		return ArchRuleDefinition.noMembers()
			.that(DescribedPredicate.describe("are part of the API", ArchitectureRules::isApi))
			.should(ArchCondition.from(DescribedPredicate.describe("show an internal type",
					(member) -> member.getAllInvolvedRawTypes().stream().anyMatch(ArchitectureRules::isInternal))));
	}

	ArchRule autoConfigurationsAreClosed() {
		return CompositeArchRule
			.of(ArchRuleDefinition.classes()
				.that()
				.areAnnotatedWith(AutoConfiguration.class)
				.should()
				.haveModifier(JavaModifier.FINAL)
				.allowEmptyShould(true))
			.and(ArchRuleDefinition.noMethods()
				.that()
				.areDeclaredInClassesThat()
				.areAnnotatedWith(AutoConfiguration.class)
				.should()
				.bePublic()
				.allowEmptyShould(true));
	}

	/**
	 * Evaluating the condition would require loading the class of the return type.
	 */
	ArchRule classConditionsAreNotOnBeanMethods() {
		return ArchRuleDefinition.methods()
			.that()
			.areAnnotatedWith(Bean.class)
			.should()
			.notBeAnnotatedWith(ConditionalOnClass.class)
			.allowEmptyShould(true);
	}

	/**
	 * A record would expose the collaborators of a service, and would compare and print
	 * them. {@code OperationResponseBody} only marks a value.
	 */
	ArchRule springComponentsAreNotRecords() {
		DescribedPredicate<JavaClass> callback = JavaClass.Predicates
			.resideInAnyPackage("org.springframework..", "org.aopalliance..")
			.and(DescribedPredicate.not(JavaClass.Predicates.simpleName("OperationResponseBody")));
		return ArchRuleDefinition.classes()
			.that()
			.areMetaAnnotatedWith(Component.class)
			.or()
			.implement(callback)
			.should()
			.notBeRecords();
	}

	ArchRule onlyTheTickerReadsAClock() {
		return ArchRuleDefinition.noClasses()
			.that()
			.doNotHaveFullyQualifiedName(this.root + ".Ticker")
			.should()
			.accessTargetWhere(target("reads a clock", ArchitectureRules::readsClock));
	}

	/**
	 * The exceptions poll on the calling thread: a database in its transaction, and a job
	 * that cannot start yet.
	 */
	ArchRule nobodySleeps() {
		return ArchRuleDefinition.noClasses()
			.that()
			.haveNameNotMatching(".*\\.(TransactionLocks|JobClock)")
			.should()
			.accessTargetWhere(target("sleeps",
					(target) -> target.getName().equals("sleep") && (target.getOwner().isEquivalentTo(Thread.class)
							|| target.getOwner().isEquivalentTo(TimeUnit.class))));
	}

	ArchRule keysAreShownThroughTheirDisplay() {
		return ArchRuleDefinition.classes().should(new KeyTextCondition());
	}

	ArchRule onlyTheAnnotationIsCalledDistributedLock() {
		return ArchRuleDefinition.noClasses()
			.that()
			.doNotHaveFullyQualifiedName(this.root + ".annotation.DistributedLock")
			.should()
			.haveSimpleName("DistributedLock");
	}

	private String below(String name) {
		return this.root + "." + name + "..";
	}

	private static ArchRule never(String from, String... to) {
		return ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(from)
			.and()
			.resideOutsideOfPackage(CONFIGURATION)
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage(to)
			.allowEmptyShould(true);
	}

	private ArchRule publicTypes(String packages, String names) {
		return ArchRuleDefinition.classes()
			.that()
			.resideInAPackage(packages)
			.and()
			.resideOutsideOfPackages(families())
			.and()
			.resideOutsideOfPackage(CONFIGURATION)
			.and()
			.arePublic()
			.and()
			.areTopLevelClasses()
			.should()
			.haveNameMatching(".*\\." + names)
			.allowEmptyShould(true);
	}

	private static boolean isApi(JavaMember member) {
		JavaClass owner = member.getOwner();
		boolean inherited = !(member instanceof JavaConstructor)
				&& owner.getAllSubclasses().stream().anyMatch(ArchitectureRules::isApi);
		return isVisible(member) && !member.isAnnotatedWith(Internal.class) && (isApi(owner) || inherited);
	}

	/**
	 * Returns whether applications and third-party stores may use a type.
	 * @param type the type
	 * @return whether it is public and not marked as internal
	 */
	static boolean isApi(JavaClass type) {
		return isVisible(type) && !isInternal(type)
				&& type.getEnclosingClass().map(ArchitectureRules::isApi).orElse(true);
	}

	private static boolean isVisible(HasModifiers element) {
		return element.getModifiers().contains(JavaModifier.PUBLIC)
				|| element.getModifiers().contains(JavaModifier.PROTECTED);
	}

	private static boolean isInternal(JavaClass type) {
		return type.isAnnotatedWith(Internal.class) || type.getPackage().isAnnotatedWith(Internal.class)
				|| type.getEnclosingClass().map(ArchitectureRules::isInternal).orElse(false);
	}

	private static DescribedPredicate<JavaAccess<?>> target(String description, Predicate<AccessTarget> test) {
		return DescribedPredicate.describe(description, (access) -> test.test(access.getTarget()));
	}

	private static boolean readsClock(AccessTarget target) {
		JavaClass owner = target.getOwner();
		String name = target.getName();
		if (owner.isEquivalentTo(System.class)) {
			return name.equals("nanoTime") || name.equals("currentTimeMillis");
		}
		if (owner.isEquivalentTo(Clock.class)) {
			return name.startsWith("system") || name.startsWith("tick");
		}
		if (owner.isEquivalentTo(Date.class)) {
			return name.equals("<init>");
		}
		return name.equals("now") && CLOCKS.stream().anyMatch(owner::isEquivalentTo);
	}

}
