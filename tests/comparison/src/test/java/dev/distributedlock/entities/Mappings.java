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
package dev.distributedlock.entities;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Basic;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderBy;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.NotFound;
import org.hibernate.annotations.NotFoundAction;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.UpdateTimestamp;
import org.hibernate.type.SqlTypes;

/**
 * The entities.
 */
public final class Mappings {

	/** The names of the classes that implement {@link Account}. */
	static final List<String> ALL = List.of("Plain", "Dynamic", "Tagged", "Embedding", "Child", "Leaf", "Split",
			"Unpacked", "Seat", "Bay", "Versioned", "Triggered", "Encrypted", "Documented", "Aggregated", "Rounded",
			"Lazy", "Defaulted", "Linked", "Restricted", "Archived", "Itemized", "Counting", "Normalized");

	private Mappings() {
	}

	@MappedSuperclass
	public abstract static class Counters implements Account {

		private long cents;

		private Instant due;

		protected abstract long points();

		protected abstract void points(long value);

		@Override
		public long get(Counter counter) {
			return (counter == Counter.CENTS) ? this.cents : points();
		}

		@Override
		public void add(Counter counter, long amount) {
			if (counter == Counter.CENTS) {
				this.cents += amount;
			}
			else {
				points(points() + amount);
			}
		}

		@Override
		public Collection<String> tags() {
			return new ArrayList<>();
		}

		@Override
		public Instant due() {
			return this.due;
		}

		@Override
		public void due(Instant time) {
			this.due = time;
		}

	}

	@MappedSuperclass
	public abstract static class Numbered extends Counters {

		@Id
		private Long id;

		@Override
		public Object open(long number) {
			this.id = number;
			return number;
		}

	}

	@MappedSuperclass
	public abstract static class Simple extends Numbered {

		private long points;

		@Override
		protected long points() {
			return this.points;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	@Entity(name = "Plain")
	public static class Plain extends Simple {

	}

	@Entity(name = "Dynamic")
	@DynamicUpdate
	public static class Dynamic extends Simple {

		@UpdateTimestamp
		private Instant modified;

		@Formula("cents * 2")
		private Long doubled;

	}

	@Entity(name = "Tagged")
	public static class Tagged extends Simple {

		@ElementCollection
		private Set<String> tags = new HashSet<>();

		@Override
		public Collection<String> tags() {
			return this.tags;
		}

	}

	@Embeddable
	public static class Bonus {

		private long points;

		private String reason;

		public long points() {
			return this.points;
		}

		public void points(long value) {
			this.points = value;
		}

	}

	@Entity(name = "Embedding")
	@DynamicUpdate
	public static class Embedding extends Numbered {

		@Embedded
		private Bonus bonus = new Bonus();

		@Override
		protected long points() {
			return this.bonus.points();
		}

		@Override
		protected void points(long value) {
			this.bonus.points(value);
		}

	}

	@Entity(name = "Parent")
	@Inheritance(strategy = InheritanceType.JOINED)
	public abstract static class Parent extends Numbered {

	}

	@Entity(name = "Child")
	public static class Child extends Parent {

		private long points;

		@Override
		protected long points() {
			return this.points;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	@Entity(name = "Trunk")
	@Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
	public static class Trunk extends Simple {

	}

	@Entity(name = "Leaf")
	public static class Leaf extends Trunk {

	}

	/** Has a row in its second table only if it has points. */
	@Entity(name = "Split")
	@SecondaryTable(name = "appendix")
	public static class Split extends Numbered {

		@Column(table = "appendix")
		private Long points;

		@Override
		protected long points() {
			return (this.points != null) ? this.points : 0;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	/** Writes back an unmapped copy of a column, which is null while that is zero. */
	@Entity(name = "Unpacked")
	public static class Unpacked extends Simple {

		@Transient
		private Long copy;

		@PostLoad
		void unpack() {
			this.copy = (super.points() != 0) ? super.points() : null;
		}

		@PreUpdate
		void pack() {
			super.points(points());
		}

		@Override
		protected long points() {
			return (this.copy != null) ? this.copy : 0;
		}

		@Override
		protected void points(long value) {
			this.copy = value;
			super.points(value);
		}

	}

	public record SeatId(long hall, long place) implements Serializable {
	}

	@Entity(name = "Seat")
	@IdClass(SeatId.class)
	public static class Seat extends Counters {

		@Id
		private long place;

		@Id
		private long hall;

		private long points;

		@Override
		public Object open(long number) {
			this.hall = number;
			this.place = -1;
			return new SeatId(number, -1);
		}

		@Override
		protected long points() {
			return this.points;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	@Embeddable
	public record BayId(long slot, long depot) implements Serializable {
	}

	@Entity(name = "Bay")
	public static class Bay extends Counters {

		@EmbeddedId
		private BayId id;

		private long points;

		@Override
		public Object open(long number) {
			this.id = new BayId(number, -1);
			return this.id;
		}

		@Override
		protected long points() {
			return this.points;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	@Entity(name = "Versioned")
	public static class Versioned extends Simple {

		@Version
		private Long version;

	}

	/** A trigger counts its updates. */
	@Entity(name = "Triggered")
	@Table(name = "triggered")
	public static class Triggered extends Simple {

		private long revision;

	}

	/** Like an encryption, it never stores a value in the same way twice. */
	public static class Salt implements AttributeConverter<Long, String> {

		@Override
		public String convertToDatabaseColumn(Long value) {
			return value + "/" + UUID.randomUUID();
		}

		@Override
		public Long convertToEntityAttribute(String text) {
			return Long.valueOf(text.substring(0, text.indexOf('/')));
		}

	}

	@Entity(name = "Encrypted")
	public static class Encrypted extends Numbered {

		@Convert(converter = Salt.class)
		private Long points = 0L;

		@ColumnTransformer(read = "shifted - 7", write = "? + 7")
		private long shifted;

		@Override
		protected long points() {
			return this.points;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	/** Has no equals method. */
	public static class Document implements Serializable {

		private static final long serialVersionUID = 1L;

		public long points;

	}

	@Entity(name = "Documented")
	public static class Documented extends Numbered {

		@JdbcTypeCode(SqlTypes.JSON)
		private Document document = new Document();

		@Override
		protected long points() {
			return this.document.points;
		}

		@Override
		protected void points(long value) {
			this.document = new Document();
			this.document.points = value;
		}

	}

	@Embeddable
	public record Summary(long points, String reason) {
	}

	@Entity(name = "Aggregated")
	public static class Aggregated extends Numbered {

		@JdbcTypeCode(SqlTypes.JSON)
		private Summary summary = new Summary(0, "new");

		@Override
		protected long points() {
			return this.summary.points();
		}

		@Override
		protected void points(long value) {
			this.summary = new Summary(value, "changed");
		}

	}

	/** Writes only values that the database rounds or pads. */
	@Entity(name = "Rounded")
	public static class Rounded extends Numbered {

		@Column(precision = 30, scale = 2)
		private BigDecimal points = new BigDecimal("0.005");

		@Column(columnDefinition = "char(30)")
		private String code = "new ";

		private Instant seen = Instant.ofEpochSecond(100, 123_456_789);

		private float share = 1f / 3;

		@Override
		protected long points() {
			return this.points.longValue();
		}

		@Override
		protected void points(long value) {
			this.points = new BigDecimal(value + ".005");
			this.code = value + " ";
			this.seen = Instant.ofEpochSecond(100 + value % 1000, 987_654_321);
			this.share = value / 7f;
		}

	}

	@Entity(name = "Lazy")
	public static class Lazy extends Numbered {

		@Basic(fetch = FetchType.LAZY)
		private Long points = 0L;

		@Lob
		@Basic(fetch = FetchType.LAZY)
		private byte[] scan;

		@Override
		protected long points() {
			return this.points;
		}

		@Override
		protected void points(long value) {
			this.points = value;
		}

	}

	/** A new one does not know the default of its state. */
	@Entity(name = "Defaulted")
	@DynamicInsert
	@DynamicUpdate
	public static class Defaulted extends Simple {

		@ColumnDefault("'new'")
		private String state;

		@Override
		protected void points(long value) {
			super.points(value);
			this.state = "changed";
		}

	}

	@Entity(name = "Linked")
	public static class Linked extends Simple {

		@ManyToOne(fetch = FetchType.LAZY)
		private Plain owner;

		@ManyToOne(fetch = FetchType.LAZY)
		private Seat seat;

		@ManyToOne
		@NotFound(action = NotFoundAction.IGNORE)
		private Dynamic missing;

	}

	@Entity(name = "Restricted")
	@SQLRestriction("hidden = false")
	public static class Restricted extends Simple {

		private boolean hidden;

	}

	@Entity(name = "Archived")
	@SoftDelete
	public static class Archived extends Simple {

	}

	/** Has its points in a child, which is always loaded. */
	@Entity(name = "Itemized")
	public static class Itemized extends Numbered {

		@OneToMany(mappedBy = "parent", cascade = CascadeType.ALL, fetch = FetchType.EAGER)
		@OrderBy("id")
		private List<Item> items = new ArrayList<>();

		@Override
		public Object open(long number) {
			Item item = new Item();
			item.open(-number, this);
			this.items.add(item);
			return super.open(number);
		}

		@Override
		protected long points() {
			return this.items.get(0).points();
		}

		@Override
		protected void points(long value) {
			this.items.get(0).points(value);
		}

	}

	@Entity(name = "Item")
	public static class Item extends Simple {

		@ManyToOne(fetch = FetchType.LAZY)
		private Itemized parent;

		public void open(long number, Itemized parent) {
			open(number);
			this.parent = parent;
		}

	}

	/** Shows its receipts only in a formula and in an inverse association. */
	@Entity(name = "Counting")
	public static class Counting extends Simple {

		@Formula("(select count(*) from receipt r where r.account_id = id)")
		private long receipts;

		@OneToOne(mappedBy = "account")
		private Receipt receipt;

		@Override
		public Collection<String> tags() {
			return new ArrayList<>(Collections.nCopies((int) this.receipts, "receipt"));
		}

	}

	@Entity(name = "Receipt")
	public static class Receipt {

		@Id
		private Long id;

		@OneToOne
		private Counting account;

	}

	@Entity(name = "Unpaid")
	public static class Unpaid extends Simple {

		@OneToOne
		private Receipt receipt;

	}

	/** Writes only values that the database returns in another form. */
	@Entity(name = "Normalized")
	public static class Normalized extends Numbered {

		@JdbcTypeCode(SqlTypes.JSON)
		private String json = "{\"points\":0,\"a\":[1.50]}";

		private OffsetTime opens = OffsetTime.parse("00:30+02:00");

		@Override
		protected long points() {
			return Long.parseLong(this.json.replaceFirst(".*\"points\": ?(\\d+).*", "$1"));
		}

		@Override
		protected void points(long value) {
			this.json = "{\"points\":" + value + ",\"a\":[1.50]}";
			this.opens = OffsetTime.parse("00:30+02:00").plusSeconds(value % 1000);
		}

	}

}
