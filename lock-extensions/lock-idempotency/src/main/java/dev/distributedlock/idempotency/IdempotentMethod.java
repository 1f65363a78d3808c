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
package dev.distributedlock.idempotency;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonView;
import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.CalledMethod;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.DeclaredStrings;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

/**
 * A method with {@link Idempotent}, parsed and checked.
 *
 * @param name the namespace of its keys
 * @param lock the lock that {@link Idempotent} declares
 * @param retention how long its results are retained
 * @param ignored the paths in its arguments that are not compared
 * @param resultType its return type, as resolved for the bean class
 * @param transaction its transaction, rolled back after all exceptions but those that
 * {@link org.springframework.transaction.annotation.Transactional#noRollbackFor()} names
 * @param view the {@link JsonView} of its responses, if it has one
 */
record IdempotentMethod(String name, DeclaredLock lock, Duration retention, Set<String> ignored, Type resultType,
		TransactionAttribute transaction, @Nullable Class<?> view) {

	private static final Set<String> UNKEPT = Set.of("org.springframework.http.HttpEntity", "java.io.InputStream",
			"org.springframework.web.servlet.ModelAndView");

	private static final String RESPONSE = "org.springframework.http.ResponseEntity";

	/** Returns a locked method, empty if it is not idempotent. */
	static Optional<IdempotentMethod> of(LockedMethod operation, DeclaredStrings strings) {
		// Its lock follows those that are directly on the method.
		DeclarationSite site = operation.locks().get(operation.locks().size() - 1).declaration();
		return CalledMethod.overriddenBy(site.method(), site.type())
			.flatMap(
					(method) -> Stream.ofNullable(AnnotatedElementUtils.findMergedAnnotation(method, Idempotent.class)))
			.findFirst()
			.map((declared) -> new IdempotentMethod(strings.resolve("name", declared.name(), site),
					lock(declared, operation, site, strings), retention(declared.retention(), site, strings),
					ignored(declared, site), resolve(site.method().getGenericReturnType(), site.type()),
					transaction(site), view(site)));
	}

	private static Set<String> ignored(Idempotent declared, DeclarationSite site) {
		Set<String> paths = new TreeSet<>(List.of(declared.ignore()));
		paths.addAll(Messages.deliveryParameters(site.method()));
		return paths;
	}

	/**
	 * Spring Framework 6 resolves a type variable to a class without its type arguments.
	 */
	private static Type resolve(Type type, Class<?> bean) {
		if (type instanceof TypeVariable<?> variable && variable.getGenericDeclaration() instanceof Class<?> owner
				&& ResolvableType.forClass(bean).as(owner).getType() instanceof ParameterizedType inherited) {
			return resolve(
					inherited.getActualTypeArguments()[List.<Type>of(owner.getTypeParameters()).indexOf(variable)],
					bean);
		}
		return GenericTypeResolver.resolveType(type, bean);
	}

	private static @Nullable Class<?> view(DeclarationSite site) {
		JsonView views = AnnotatedElementUtils.findMergedAnnotation(site.method(), JsonView.class);
		return (views != null && views.value().length > 0) ? views.value()[0] : null;
	}

	/** The method may have other locks. */
	private static DeclaredLock lock(Idempotent declared, LockedMethod operation, DeclarationSite site,
			DeclaredStrings strings) {
		String name = strings.resolve("name", declared.name(), site);
		return operation.transactionScoped()
			.stream()
			.filter((lock) -> lock.definition().key().equals(declared.key()) && lock.definition().name().equals(name))
			.findFirst()
			.orElseThrow(() -> site.invalid(
					"would run again for each repeated call, because its @Idempotent has no "
							+ "name, or is replaced by this annotation, which is closer to the method",
					"Declare @Idempotent, with a name, next to this annotation."));
	}

	/** Returns the key of a call, which has several parts if it is a collection. */
	List<LockKey> keyOf(MethodInvocation call) {
		List<LockKey> parts = new ArrayList<>(this.lock.keys().of(call));
		if (parts.size() > 1 && !this.lock.keys().areOrdered(call)) {
			parts.sort(Comparator.comparing(LockKey::value));
		}
		return parts;
	}

	/** Returns the type that is stored as JSON: that of the result, or of its body. */
	Type bodyType() {
		ResolvableType result = ResolvableType.forType(this.resultType);
		if (!result.toClass().getName().equals(RESPONSE)) {
			return this.resultType;
		}
		ResolvableType body = result.getGeneric(0);
		return (body.toClass() != Object.class) ? body.getType() : Object.class;
	}

	/** Rejects parameters whose arguments can never be compared. */
	void checkParameters() {
		DeclarationSite site = this.lock.declaration();
		for (int i = 0; i < site.method().getParameterCount(); i++) {
			ResolvableType type = ResolvableType.forMethodParameter(site.method(), i, site.type());
			String name = site.method().getParameters()[i].getName();
			String remedy = IncomparableTypes.remedy(type).orElse(null);
			if (IncomparableTypes.ACKNOWLEDGMENT.equals(remedy)) {
				throw site.invalid("the parameter '" + name + "'", "is a " + type + ", which can acknowledge a message",
						IncomparableTypes.ACKNOWLEDGMENT);
			}
			if (remedy != null && !this.ignored.contains(name)) {
				throw site.invalid("the parameter '" + name + "'",
						"is a " + type + ", which cannot be compared with that of a repeated call",
						remedy + " If the result does not depend on it, add ignore = \"" + name + "\".");
			}
		}
	}

	/** Rejects ignored paths that cannot exist. This may search the class path. */
	void checkIgnoredPaths() {
		this.ignored.forEach(new IgnoredPaths(this.lock.declaration())::check);
	}

	/** Rejects results that would lose part of their state when replayed. */
	void checkResultType() {
		checkResultType(ResolvableType.forType(bodyType()), new HashSet<>());
	}

	private void checkResultType(ResolvableType type, Set<String> checked) {
		if (!checked.add(type.toString())) {
			return;
		}
		Class<?> raw = type.toClass();
		Stream.<Class<?>>iterate(raw, Objects::nonNull, Class::getSuperclass)
			.filter((each) -> UNKEPT.contains(each.getName())
					|| MergedAnnotations.from(each).isPresent(DataFields.ENTITY))
			.findFirst()
			.ifPresent((each) -> reject(ClassUtils.getShortName(each)));
		Stream.concat(Stream.of(type.getComponentType()), Arrays.stream(type.getGenerics()))
			.forEach((part) -> checkResultType(part, checked));
		for (Field field : DataFields.of(raw).fields()) {
			// Its getter may recompute it, which can be detected only by comparing an
			// actual result.
			if (Modifier.isTransient(field.getModifiers()) || DataFields.mayCacheHashCode(field)) {
				continue;
			}
			if (isIgnored(field) || DataFields.getter(field, raw).filter(IdempotentMethod::isIgnored).isPresent()) {
				reject(ClassUtils.getShortName(raw) + " with the ignored '" + field.getName() + "'");
			}
			checkResultType(ResolvableType.forField(field, type), checked);
		}
	}

	private static boolean isIgnored(AnnotatedElement member) {
		JsonIgnore ignore = member.getAnnotation(JsonIgnore.class);
		JsonProperty property = member.getAnnotation(JsonProperty.class);
		return (ignore != null && ignore.value())
				|| (property != null && property.access() == JsonProperty.Access.WRITE_ONLY);
	}

	private void reject(String result) {
		throw this.lock.declaration()
			.invalid("returns a " + result + ", which cannot be restored from JSON for a repeated call",
					"Return what it contains, such as its id or a record. A controller may wrap that in a ResponseEntity.");
	}

	/**
	 * In the caller's transaction, a failed method could be committed without a stored
	 * result.
	 */
	private static TransactionAttribute transaction(DeclarationSite site) {
		// Not the application's source, whose rules must not change. Only these matter,
		// and a placeholder is not a valid timeout.
		AnnotationTransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
		attributes.setEmbeddedValueResolver((value) -> "");
		TransactionAttribute declared = attributes.getTransactionAttribute(site.method(), site.type());
		if (declared == null) {
			throw site.invalid("is not transactional, so its result could not be committed together with its work",
					"Add @Transactional.");
		}
		if (declared instanceof RuleBasedTransactionAttribute rules) {
			rules.getRollbackRules().add(new RollbackRuleAttribute(Throwable.class));
		}
		return declared;
	}

	private static Duration retention(String declared, DeclarationSite site, DeclaredStrings strings) {
		Duration retention = strings.duration("retention", declared, site, Function.identity());
		if (retention != null && retention.toSeconds() > 0 && retention.toDays() <= Integer.MAX_VALUE) {
			return retention;
		}
		throw site.invalid("retention", declared, "is not a duration of at least one second",
				"Use a duration with a unit, such as 24h or 7d.");
	}

}
