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
package dev.distributedlock.payments;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

import javax.crypto.spec.SecretKeySpec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonView;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import org.hibernate.annotations.CreationTimestamp;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/**
 * An application with Spring MVC, bearer tokens, and JPA with open session in view.
 */
@SpringBootApplication
class Bank {

	static final byte[] SIGNING_KEY = "x".repeat(32).getBytes(StandardCharsets.UTF_8);

	@Bean
	JwtDecoder decoder() {
		return NimbusJwtDecoder.withSecretKey(new SecretKeySpec(SIGNING_KEY, "HmacSHA256")).build();
	}

	@Entity(name = "account")
	static class Account {

		@Id
		@JsonView(Bank.class)
		public long id;

		@Version
		@JsonView(Bank.class)
		public long version;

		long cents;

		/** Hidden only by the view of the response. */
		@OneToMany(mappedBy = "account")
		@JsonView(Account.class)
		public List<Booking> bookings;

		@ElementCollection
		List<String> labels;

	}

	@Entity(name = "booking")
	static class Booking {

		@Id
		@GeneratedValue(strategy = GenerationType.UUID)
		public String id;

		@CreationTimestamp
		public Instant created;

		@JsonIgnore
		@ManyToOne(optional = false)
		Account account;

	}

	/** Has no version, so only a lock protects it. */
	@Entity(name = "wallet")
	static class Wallet {

		@Id
		long id;

		long cents;

	}

	/** The table of the handwritten key. */
	@Entity(name = "processed")
	static class Processed {

		@Id
		String id;

		String result;

	}

}
