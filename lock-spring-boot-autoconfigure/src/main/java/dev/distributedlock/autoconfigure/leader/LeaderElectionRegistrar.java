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
package dev.distributedlock.autoconfigure.leader;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Padding;
import dev.distributedlock.leader.LeaderElection;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Defines a {@link LeaderElection} bean for each configured election. Its qualifier is
 * the name of the election.
 */
final class LeaderElectionRegistrar implements ImportBeanDefinitionRegistrar {

	static final String PROPERTY = "distributed-lock.leader.elections";

	private static final String BEAN_NAME = "dev.distributedlock.leaderElection.";

	private final List<String> names;

	private final BeanFactory beans;

	LeaderElectionRegistrar(Environment environment, BeanFactory beans) {
		this.beans = beans;
		this.names = Binder.get(environment).bind(PROPERTY, Bindable.listOf(String.class)).orElseGet(List::of);
	}

	@Override
	public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
		Set<String> distinct = new HashSet<>();
		for (String name : this.names) {
			if (!distinct.add(name)) {
				throw new InvalidConfigurationPropertyValueException(PROPERTY, this.names,
						"The election '" + name + "' is listed twice");
			}
			// A parent context may already participate, and a second candidate from the
			// same instance would never lead.
			if (!this.beans.containsBean(BEAN_NAME + checked(name))) {
				registry.registerBeanDefinition(BEAN_NAME + name, election(name));
			}
		}
	}

	private String checked(String name) {
		try {
			LockKey.of(name);
			Padding.reject("name", name);
			return name;
		}
		catch (InvalidLockKeyException | IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(PROPERTY, this.names,
					"'" + name + "' is not a valid election name: " + ex.getMessage());
		}
	}

	private static RootBeanDefinition election(String name) {
		RootBeanDefinition election = new RootBeanDefinition(LeaderElection.class);
		election.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
		election.getConstructorArgumentValues().addIndexedArgumentValue(1, name);
		election.addQualifier(new AutowireCandidateQualifier(Qualifier.class, name));
		return election;
	}

}
