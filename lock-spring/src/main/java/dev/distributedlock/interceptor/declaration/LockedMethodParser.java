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
package dev.distributedlock.interceptor.declaration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.KotlinFunctions;

import org.springframework.beans.factory.BeanFactory;

/**
 * Creates a {@link LockedMethod} from the annotations of a method and rejects
 * declarations that cannot work.
 */
final class LockedMethodParser {

	private final DeclaredLockParser locks;

	LockedMethodParser(DeclaredStrings text, BeanFactory beans) {
		this.locks = new DeclaredLockParser(text, beans);
	}

	LockedMethod parse(List<DistributedLock> annotations, Method method, Class<?> type) {
		DeclarationSite declaration = LockAnnotations.site(method, type);
		ContainerMethods.reject(declaration);
		ReturnStyle style = ReturnStyle.of(declaration);
		checkInTransaction(annotations, style, declaration);
		boolean job = JobCheck.isJob(declaration, annotations, style);
		List<String> written = LockAnnotations.written(method, type);
		List<DeclaredLock> locks = IntStream.range(0, annotations.size())
			.mapToObj((i) -> this.locks.parse(annotations.get(i), new DeclarationSite(method, type, written.get(i))))
			.toList();
		boolean skips = annotations.stream().anyMatch((lock) -> lock.whenBusy() == WhenBusy.SKIP);
		return new LockedMethod(declaration.location(), locks,
				locks.stream().filter((lock) -> !lock.inTransaction()).toList(),
				(skips) ? BusyPolicy.skip(style, declaration) : BusyPolicy.THROW, style,
				KotlinFunctions.genericReturnType(method, type).toClass(), job,
				new UnfinishedWork(declaration.location()));
	}

	private static void checkInTransaction(List<DistributedLock> annotations, ReturnStyle style,
			DeclarationSite declaration) {
		if (annotations.stream().noneMatch(DistributedLock::inTransaction)) {
			return;
		}
		if (style != ReturnStyle.VALUE) {
			throw declaration.invalid(
					"may still be running after it has returned, when the transaction that holds its lock has ended",
					"Return the value itself.");
		}
		annotations.stream().filter(DistributedLock::inTransaction).forEach((lock) -> rejectLease(lock, declaration));
	}

	private static void rejectLease(DistributedLock lock, DeclarationSite declaration) {
		List<String> rejected = LeaseOption.attributes(lock);
		if (!rejected.isEmpty()) {
			throw declaration.invalid("inTransaction", "true",
					"declares an exclusive lock without a lease, to which " + rejected + " cannot apply",
					"Remove either these attributes or inTransaction.");
		}
	}

}
