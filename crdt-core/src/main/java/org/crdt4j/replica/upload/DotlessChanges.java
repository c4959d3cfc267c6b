// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.error.CrdtException;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.initial.InitialIds;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;

/**
 * The deltas beyond a version of the objects without dots, such as grow-only sets and operation-based objects. The state of such an object
 * does not tell who has added what, so a client keeps these deltas when its unsent changes go into a snapshot. Not thread-safe.
 */
public final class DotlessChanges {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    private final Codec codec;
    private final KnownTypes types;
    private final VersionVector seen;

    /* For each object and origin, the parts that follow the version without a gap. */
    private final Map<Effect.Key, Map<ReplicaId, List<Message.Part>>> runs = new LinkedHashMap<>();

    /** Takes the deltas from messages, which are in the order in which they were applied. */
    public DotlessChanges(Codec codec, KnownTypes types, VersionVector seen, List<byte[]> messages) {
        this.codec = codec;
        this.types = types;
        this.seen = seen;
        List<Message.Part> pieces = new ArrayList<>();
        for (byte[] bytes : messages) {
            Message message = codec.decode(MessageFormat.INSTANCE, bytes);
            PushJoin.pushesIn(message).stream()
                    .filter(push -> !push.origin().equals(Surroundings.COUNTS))
                    .forEach(push -> push.parts().forEach(part -> add(push.origin(), part)));
            if (message instanceof Message.Rows state) {
                state.rows().stream().filter(this::isAllUnsent).forEach(row -> addState(row.clock(), row));
            } else if (message instanceof Message.Piece piece) {
                pieces.add(new Message.Part(0, 0, piece.row()));
                if (piece.isLast() && isAllUnsent(piece.row())) {
                    joined(Effect.Key.of(piece.row()), pieces)
                            .forEach(row -> addState(piece.row().clock(), row));
                }
                pieces = piece.isLast() ? new ArrayList<>() : pieces;
            }
        }
    }

    /* A snapshot from before the first sign-in has such states. Each can stand for the deltas of its object. */
    private boolean isAllUnsent(Message.Row state) {
        return isDotless(state.type())
                && state.clock().origins().stream()
                        .allMatch(origin -> seen.get(origin) == 0 || InitialIds.isInitial(origin));
    }

    private void addState(VersionVector clock, Message.Row state) {
        Message.Row delta = Message.Row.ofDelta(state.name(), types.find(state.type()), state.content());
        clock.forEach((origin, last) -> add(origin, new Message.Part(0, last, delta)));
    }

    private boolean isDotless(String name) {
        CrdtType<?, ?, ?> type = types.get(name);
        return type != null && !(type instanceof CausalType);
    }

    private void add(ReplicaId origin, Message.Part part) {
        Effect.Key key = Effect.Key.of(part.row());
        long reached = reached(key, origin);
        if (isDotless(key.type()) && part.previous() <= reached && reached < part.last()) {
            runs.computeIfAbsent(key, any -> new LinkedHashMap<>())
                    .computeIfAbsent(origin, any -> new ArrayList<>())
                    .add(part);
        }
    }

    private long reached(Effect.Key key, ReplicaId origin) {
        List<Message.Part> run = runs.getOrDefault(key, Map.of()).get(origin);
        return run == null ? seen.get(origin) : run.get(run.size() - 1).last();
    }

    /** Returns messages from which an instance takes the same deltas again. They are not for a replica. */
    public List<byte[]> toMessages() {
        List<byte[]> messages = new ArrayList<>();
        runs.forEach((key, byOrigin) -> byOrigin.forEach((origin, run) -> {
            long previous = run.get(0).previous();
            for (Message.Row row : joined(key, run)) {
                Message.Push push = new Message.Push(origin, previous + 1, reached(key, origin), previous, row);
                messages.add(Uploads.message(List.of(push), codec));
            }
        }));
        return messages;
    }

    /* returns no row if the parts cannot be read here, or are too large for one */
    private List<Message.Row> joined(Effect.Key key, List<Message.Part> parts) {
        try {
            List<Message.Row> rows = parts.stream().map(Message.Part::row).toList();
            return List.of(
                    ObjectDelta.ofAll(rows, types.find(key.type()), codec).encode(codec));
        } catch (CrdtException notJoinable) {
            LOGGER.log(
                    Level.WARNING,
                    "the unsent changes of object ''{0}'' cannot be joined, so work that is set aside would have the whole object: {1}",
                    PrintableText.escape(key.name()),
                    notJoinable.getMessage());
            return List.of();
        }
    }

    /** Returns a row for each object of a replica of which this has all changes beyond the version. The caller holds the lock. */
    Map<Effect.Key, Message.Row> completeIn(ReplicaState state) {
        Map<Effect.Key, Message.Row> complete = new HashMap<>();
        runs.forEach((key, byOrigin) -> {
            ObjectEntry<?, ?, ?> entry = state.objects().get(key.name(), key.type());
            VersionVector clock =
                    entry == null ? VersionVector.empty() : entry.clock().vector();
            if (entry != null
                    && clock.origins().stream().allMatch(origin -> reached(key, origin) >= clock.get(origin))) {
                joined(key, byOrigin.values().stream().flatMap(List::stream).toList())
                        .forEach(row -> complete.put(key, row));
            }
        });
        return complete;
    }

    /** Returns pushes that were made of a state, with some rows in the place of the states of their objects. */
    List<Message.AnyPush> replace(List<Message.AnyPush> pushes, Map<Effect.Key, Message.Row> rows) {
        Map<Effect.Key, Message.Row> left = new HashMap<>(rows);
        List<Message.AnyPush> result = new ArrayList<>(pushes);
        for (int index = pushes.size() - 1; index >= 0; index--) { // the last part of an object gets its whole row
            Message.AnyPush push = pushes.get(index);
            List<Message.Part> parts = new ArrayList<>();
            for (Message.Part part : push.parts()) {
                Effect.Key key = Effect.Key.of(part.row());
                Message.Row row = rows.containsKey(key) ? left.remove(key) : part.row();
                parts.add(new Message.Part(
                        part.previous(), part.last(), row == null ? empty(key, types.find(key.type())) : row));
            }
            result.set(index, PushJoin.push(push.origin(), push.first(), push.last(), parts));
        }
        return result;
    }

    private <D extends Delta<D>> Message.Row empty(Effect.Key key, CrdtType<?, D, ?> type) {
        return Message.Row.ofDelta(key.name(), type, codec.plain().encode(type.format(), type.bottom()));
    }
}
