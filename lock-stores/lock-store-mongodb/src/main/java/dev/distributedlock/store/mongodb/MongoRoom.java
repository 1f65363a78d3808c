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
package dev.distributedlock.store.mongodb;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * The expressions for the waiting room of a lock, which is an array in its document. A
 * visit does not change the version of the document, so it never conflicts with a write
 * of the value.
 */
final class MongoRoom {

	/** The tickets, in order. Missing while the room is closed. */
	static final String ROOM = "room";

	/** The instances notified by the last write; they poll this field. */
	static final String NOTIFIED = "notified";

	private static final BsonString TICKETS = new BsonString("$room");

	private static final BsonDocument OWNERS = RawBsonDocument.parse("{$ifNull: ['$room.owner', []]}");

	/** A ticket is later than the current value. */
	private static final BsonDocument VERSION = RawBsonDocument.parse("{$add: ['$version', {$numberLong: '1'}]}");

	/** Removes, replaces and appends tickets, and leaves a closed room closed. */
	private static final BsonDocument UPDATED = RawBsonDocument.parse("""
			{$cond: [{$isArray: '$room'},
			  {$concatArrays: [
			    {$map: {
			      input: {$filter: {input: '$room', cond: {$not: {$in: ['$$this.owner', '$$removed']}}}},
			      in: {$cond: [{$in: ['$$this.owner', '$$written.owner']},
			        {$arrayElemAt: ['$$written', {$indexOfArray: ['$$written.owner', '$$this.owner']}]},
			        '$$this']}}},
			    {$filter: {input: '$$written', cond: {$not: {$in: ['$$this.owner', '$room.owner']}}}}]},
			  '$$REMOVE']}""");

	private MongoRoom() {
	}

	/**
	 * Returns the conditions for a room change, in addition to the condition on the
	 * value.
	 */
	static BsonDocument condition(BsonDocument unchanged, Change change) {
		if (change.admitted().isEmpty() && change.transition() != Transition.CLOSE) {
			return unchanged;
		}
		BsonValue admitted = literal(change.admitted().stream().map(Ticket::owner).toList());
		BsonArray all = new BsonArray(List.of(unchanged, operator("$setIsSubset", admitted, OWNERS)));
		if (change.transition() == Transition.CLOSE) {
			all.add(operator("$eq", operator("$size", OWNERS), new BsonInt32(change.admitted().size())));
		}
		return new BsonDocument("$and", all);
	}

	/** Adds the room to the document that replaces the current one. */
	static void append(BsonDocument next, Change change) {
		if (change.transition() == Transition.OPEN) {
			next.append(ROOM, literal(List.of()));
		}
		else if (change.transition() == Transition.NONE) {
			next.append(ROOM, (change.admitted().isEmpty() && change.added().isEmpty()) ? TICKETS
					: updated(change.added(), change.admitted().stream().map(Ticket::owner).toList()));
		}
		if (!change.notified().isEmpty()) {
			next.append(NOTIFIED, literal(change.notified()));
		}
	}

	static BsonDocument updated(Visit visit) {
		return updated(visit.written(), visit.removed());
	}

	private static BsonDocument updated(Map<String, String> written, Collection<String> removed) {
		BsonArray tickets = new BsonArray();
		written.forEach((owner,
				value) -> tickets.add(new BsonDocument("owner", new BsonDocument("$literal", new BsonString(owner)))
					.append("version", VERSION)
					.append("value", new BsonDocument("$literal", new BsonString(value)))));
		BsonDocument variables = new BsonDocument("written", tickets).append("removed", literal(removed));
		return new BsonDocument("$let", new BsonDocument("vars", variables).append("in", UPDATED));
	}

	static List<Ticket> tickets(@Nullable Document lock) {
		return (lock != null) ? lock.getList(ROOM, Document.class, List.of())
			.stream()
			.map((ticket) -> new Ticket(ticket.getString("owner"), ticket.getLong("version"), ticket.getString("value"),
					""))
			.toList() : List.of();
	}

	private static BsonDocument literal(Collection<String> texts) {
		return new BsonDocument("$literal", new BsonArray(texts.stream().map(BsonString::new).toList()));
	}

	static BsonDocument operator(String name, BsonValue... operands) {
		return new BsonDocument(name, new BsonArray(List.of(operands)));
	}

}
