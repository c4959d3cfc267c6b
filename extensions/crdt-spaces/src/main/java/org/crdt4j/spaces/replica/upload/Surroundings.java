// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CrdtException;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;

/**
 * Finds what some changes need of their replica in order to be read without it, and applies that to them. It is a delta for each object, which
 * {@link OwnPart} makes. An object that cannot be decoded here gets none. Not thread-safe.
 */
public final class Surroundings {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    /* No replica has these replica IDs. Earlier totals are stored as pushes of the first. Each outline is a push of one of the others. */
    private static final long NOBODY = 0x6372_6474_346A_0002L;
    static final ReplicaId COUNTS = new ReplicaId(NOBODY, 0);

    private final Codec codec;
    private final KnownTypes types;
    private final List<byte[]> messages;
    private final MutableCausalContext events = new MutableCausalContext();
    private final Map<Effect.Key, Message.Part> firstParts = new HashMap<>();
    private final Map<Effect.Key, Message.Part> lastParts = new HashMap<>();
    private final List<List<Message.AnyPush>> pushes = new ArrayList<>();
    private final Map<Effect.Key, ObjectDelta<?, ?, ?>> deltas;

    /** Decodes the messages of some changes. */
    public Surroundings(Codec codec, KnownTypes types, List<byte[]> messages) {
        this.codec = codec;
        this.types = types;
        this.messages = messages;
        messages.forEach(message -> pushes.add(pushesIn(message)));
        List<Message.AnyPush> all = pushes.stream().flatMap(List::stream).toList();
        for (Message.AnyPush push : all) {
            events.addInterval(push.origin(), push.first(), push.last());
            push.parts().forEach(part -> firstParts.putIfAbsent(Effect.Key.of(part.row()), part));
            push.parts().forEach(part -> lastParts.put(Effect.Key.of(part.row()), part));
        }
        deltas = joined(all);
    }

    private List<Message.AnyPush> pushesIn(byte[] message) {
        return PushJoin.pushesIn(codec.decode(MessageFormat.INSTANCE, message));
    }

    private Map<Effect.Key, ObjectDelta<?, ?, ?>> joined(List<Message.AnyPush> some) {
        Map<Effect.Key, List<Message.Row>> rows = new LinkedHashMap<>();
        for (Message.AnyPush push : some) {
            push.parts()
                    .forEach(part -> rows.computeIfAbsent(Effect.Key.of(part.row()), key -> new ArrayList<>())
                            .add(part.row()));
        }
        Map<Effect.Key, ObjectDelta<?, ?, ?>> joined = new LinkedHashMap<>();
        rows.forEach((key, ofObject) -> {
            try {
                joined.put(key, ObjectDelta.ofAll(ofObject, types.find(key.type()), codec));
            } catch (CrdtException unreadable) { // its rows stay as they are
                LOGGER.log(
                        Level.WARNING,
                        "the unsent changes of object ''{0}'' cannot be decoded, so work that is set aside has them, but may not show them: {1}",
                        PrintableText.escape(key.name()),
                        unreadable.getMessage());
            }
        });
        return joined;
    }

    /** Returns the messages that make the edited items of lists exist. The caller holds the lock of the replica, which has the changes. */
    public List<byte[]> outlines(ReplicaState now) {
        List<byte[]> found = new ArrayList<>();
        forEachIn(now, (delta, entry) -> {
            ReplicaId origin = new ReplicaId(NOBODY, found.size() + 1);
            ObjectDelta<?, ?, ?> outline = OwnPart.outline(
                    delta, entry, () -> ReplicaContext.of(origin, now.settings().clock()));
            if (!outline.isBottom()) {
                found.add(message(origin, outline.lastDotOf(origin), outline));
            }
        });
        return found;
    }

    /** Returns the pushes of a log that are beyond a version. */
    public static List<byte[]> pushesBeyond(VersionVector seen, List<byte[]> log, Codec codec) {
        return log.stream()
                .flatMap(message -> PushJoin.pushesIn(codec.decode(MessageFormat.INSTANCE, message)).stream())
                .filter(push -> push.last() > seen.get(push.origin()))
                .map(push -> Uploads.message(List.of(push), codec))
                .toList();
    }

    /** Whether the changes have counted something. */
    public boolean hasCounters() {
        return deltas.values().stream().anyMatch(OwnPart::hasCounters);
    }

    /** Returns a log without the changes, and without the later pushes of their origins. */
    public List<byte[]> logBefore(List<byte[]> log) {
        CausalContext own = events.snapshot();
        List<byte[]> before = new ArrayList<>();
        for (byte[] message : log) {
            List<Message.AnyPush> inside = pushesIn(message);
            if (inside.stream().allMatch(push -> own.max(push.origin()) == 0)) {
                before.add(message);
                continue;
            }
            for (Message.AnyPush push : inside) {
                long last = own.max(push.origin());
                if (last == 0 || (push.last() < last && !own.covers(push.origin(), push.last()))) {
                    before.add(alone(push));
                }
            }
        }
        return before;
    }

    /* returns a push in a form that a replica applies although it lacks the events before it */
    private byte[] alone(Message.AnyPush push) {
        List<Message.Part> parts = push.parts().stream()
                .map(part -> new Message.Part(0, part.last(), part.row()))
                .toList();
        return Uploads.message(List.of(PushJoin.push(push.origin(), push.first(), push.last(), parts)), codec);
    }

    /**
     * Returns the messages with the totals that the counters of the changes have in a replica of {@link #logBefore}.
     *
     * @param isEarlier tells the events that precede the changes; a snapshot in the log may have later ones
     */
    public List<byte[]> earlierCounts(ReplicaState earlier, Predicate<Dot> isEarlier) {
        List<byte[]> found = new ArrayList<>();
        forEachIn(earlier, (delta, entry) -> {
            ObjectDelta<?, ?, ?> counts = OwnPart.earlierCounts(
                    delta, entry, dot -> isEarlier.test(dot) && !events.covers(dot.replica(), dot.counter()));
            if (!counts.isBottom()) {
                found.add(message(COUNTS, 1, counts));
            }
        });
        return found;
    }

    private void forEachIn(ReplicaState state, BiConsumer<ObjectDelta<?, ?, ?>, ObjectEntry<?, ?, ?>> action) {
        deltas.forEach((key, delta) -> {
            ObjectEntry<?, ?, ?> entry = state.objects().get(key.name(), key.type());
            if (entry != null && entry.isReadable()) {
                action.accept(delta, entry);
            }
        });
    }

    private byte[] message(ReplicaId origin, long last, ObjectDelta<?, ?, ?> delta) {
        return Uploads.message(List.of(new Message.Push(origin, 1, last, 0, delta.encode(codec))), codec);
    }

    /** Returns the earlier totals in some messages, with one message for each object. */
    public List<byte[]> countsIn(List<byte[]> found) {
        return counts(found).values().stream()
                .map(counts -> message(COUNTS, 1, counts))
                .toList();
    }

    private Map<Effect.Key, ObjectDelta<?, ?, ?>> counts(List<byte[]> found) {
        return joined(found.stream()
                .flatMap(message -> pushesIn(message).stream())
                .filter(push -> push.origin().equals(COUNTS))
                .toList());
    }

    /** Returns the changes with what was found for them. */
    public List<byte[]> readable(List<byte[]> found) {
        Map<Effect.Key, ObjectDelta<?, ?, ?>> around = counts(found);
        deltas.forEach((key, delta) -> {
            ObjectDelta<?, ?, ?> predecessors = OwnPart.predecessors(delta, codec);
            if (!predecessors.isBottom()) {
                around.merge(key, predecessors, ObjectDelta::join);
            }
        });
        List<byte[]> result = new ArrayList<>();
        for (int index = 0; index < messages.size(); index++) {
            if (pushes.get(index).isEmpty()) {
                result.add(messages.get(index));
            }
            for (Message.AnyPush push : pushes.get(index)) {
                List<Message.Part> parts = push.parts().stream()
                        .map(part -> readable(part, around))
                        .toList();
                result.add(Uploads.message(
                        List.of(PushJoin.push(push.origin(), push.first(), push.last(), parts)), codec));
            }
        }
        found.stream()
                .filter(message -> !pushesIn(message).get(0).origin().equals(COUNTS))
                .forEach(result::add);
        return result;
    }

    private Message.Part readable(Message.Part part, Map<Effect.Key, ObjectDelta<?, ?, ?>> found) {
        Effect.Key key = Effect.Key.of(part.row());
        ObjectDelta<?, ?, ?> around = found.get(key);
        if (around == null || !deltas.containsKey(key)) {
            return part;
        }
        ObjectDelta<?, ?, ?> delta = ObjectDelta.decode(part.row(), around.type, codec);
        boolean isLast = part.equals(lastParts.get(key));
        return new Message.Part(
                part.previous(),
                part.last(),
                OwnPart.readable(delta, around, part.equals(firstParts.get(key)), isLast)
                        .encode(codec));
    }
}
