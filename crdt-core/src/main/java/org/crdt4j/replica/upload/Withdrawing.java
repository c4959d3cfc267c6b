// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.unreadable.KnownTypes;

/**
 * Plans how a client takes back events that no server has stored. An origin's events have no gaps, so each withdrawn push is replaced by one
 * with the same numbers and without content. Uses only the codec and the types of the replica. Thread-safe.
 */
public final class Withdrawing {

    /** The object to which the numbers of withdrawn events are moved. It stays empty, so applications do not see it. */
    public static final String EMPTY_NAME = "crdt4j:withdrawn";

    static final Effect.Key EMPTY_OBJECT =
            new Effect.Key(EMPTY_NAME, EnableWinsFlag.type().name());

    /**
     * What is withdrawn.
     *
     * @param groups for each refusal, the messages of its pushes and of those that depend on them, in their order; perhaps none
     * @param events the events of each group
     * @param replacements one message for each of these pushes
     */
    public record Plan(List<List<byte[]>> groups, List<CausalContext> events, List<byte[]> replacements) {}

    private final Codec codec;
    private final KnownTypes types;

    public Withdrawing(Codec codec, KnownTypes types) {
        this.codec = codec;
        this.types = types;
    }

    /**
     * Finds the pushes of some events, and the later ones that depend on them.
     *
     * @param log all messages of the replica
     * @param unsent the events that no server has stored
     * @param refused sets of unsent events
     * @param areSentLater whether their changes are to be {@linkplain Repeating repeated}
     * @return empty if the log has some of the unsent events only as a part of a state
     */
    public Optional<Plan> plan(
            List<byte[]> log, CausalContext unsent, List<CausalContext> refused, boolean areSentLater) {
        List<Effect> pushes = unsentPushes(log, unsent);
        if (pushes.isEmpty()) {
            return Optional.empty();
        }
        List<List<Effect>> groups =
                refused.stream().<List<Effect>>map(any -> new ArrayList<>()).toList();
        Map<Integer, Effect> joined = new TreeMap<>();
        Map<Effect.Key, Integer> lastKept = new HashMap<>();
        for (int index = 0; index < pushes.size(); index++) {
            Effect push = pushes.get(index);
            int group = groupOf(push, refused, joined, areSentLater);
            if (group >= 0) {
                groups.get(group).add(push);
                joined.merge(group, push, Effect::join);
            } else {
                for (Effect.Key key : push.deltas.keySet()) {
                    lastKept.put(key, index);
                }
            }
        }
        Set<Effect> withdrawn = new HashSet<>();
        groups.forEach(withdrawn::addAll);
        List<byte[]> replacements = new ArrayList<>();
        for (int index = 0; index < pushes.size(); index++) {
            int position = index;
            if (withdrawn.contains(pushes.get(index))) {
                replacements.add(
                        encode(replacement(pushes.get(index), key -> lastKept.getOrDefault(key, -1) > position)));
            }
        }
        return Optional.of(new Plan(
                groups.stream()
                        .map(group -> group.stream()
                                .map(push -> encode(push.pushes.get(0)))
                                .toList())
                        .toList(),
                groups.stream()
                        .map(group -> group.isEmpty()
                                ? CausalContext.empty()
                                : Effect.ofAll(group).events())
                        .toList(),
                replacements));
    }

    /* returns none unless each unsent event is in exactly one push */
    private List<Effect> unsentPushes(List<byte[]> log, CausalContext unsent) {
        MutableCausalContext found = new MutableCausalContext();
        List<Effect> pushes = new ArrayList<>();
        for (byte[] bytes : log) {
            Message message = decode(bytes);
            if (overlap(CausalContext.of(PushJoin.headerOf(message)), unsent)) {
                return List.of();
            }
            for (Message.AnyPush push : PushJoin.pushesIn(message)) {
                if (unsent.covers(push.origin(), push.last()) && !found.covers(push.origin(), push.last())) {
                    if (!unsent.covers(push.origin(), push.first()) || found.covers(push.origin(), push.first())) {
                        return List.of();
                    }
                    found.addInterval(push.origin(), push.first(), push.last());
                    pushes.add(Effect.of(push, codec, types));
                }
            }
        }
        return found.covers(unsent) ? pushes : List.of();
    }

    /**
     * Returns the pushes of a log that a server lacks, and adds its other messages to a list.
     *
     * @return empty if the log has some unsent events only as a part of a state
     */
    public Optional<List<byte[]>> separate(List<byte[]> log, VersionVector confirmed, List<byte[]> others) {
        Map<Dot, byte[]> unsent = new LinkedHashMap<>();
        for (byte[] bytes : log) {
            Message message = decode(bytes);
            List<Message.AnyPush> pushes = PushJoin.pushesIn(message);
            if (!confirmed.covers(PushJoin.headerOf(message))) {
                return Optional.empty();
            } else if (pushes.stream().allMatch(push -> confirmed.covers(lastEventOf(push)))) {
                others.add(bytes);
                continue;
            }
            for (Message.AnyPush push : pushes) {
                byte[] alone = pushes.size() == 1 ? bytes : encode(push);
                if (confirmed.covers(lastEventOf(push))) {
                    others.add(alone);
                } else {
                    unsent.putIfAbsent(lastEventOf(push), alone);
                }
            }
        }
        return Optional.of(List.copyOf(unsent.values()));
    }

    private static boolean overlap(CausalContext one, CausalContext other) {
        return !one.minus(other).equals(one);
    }

    private static int groupOf(
            Effect push, List<CausalContext> refused, Map<Integer, Effect> groups, boolean areSentLater) {
        Message.AnyPush only = push.pushes.get(0);
        if (push.deltas.keySet().equals(Set.of(EMPTY_OBJECT))) {
            return -1; // it was withdrawn before
        }
        for (int group = 0; group < refused.size(); group++) {
            if (refused.get(group).covers(only.origin(), only.last())) {
                return group;
            }
        }
        for (Map.Entry<Integer, Effect> group : groups.entrySet()) {
            if (push.dependsOn(group.getValue(), areSentLater)) {
                return group.getKey();
            }
        }
        return -1;
    }

    /* Placeholders disclose the name of their object, so they are kept only where a later change may need them. */
    private Message.AnyPush replacement(Effect withdrawn, Predicate<Effect.Key> isChangedLater) {
        Message.AnyPush push = withdrawn.pushes.get(0);
        Map<Effect.Key, ObjectDelta<?, ?, ?>> placeholders =
                withdrawn.hasOnlyPlaceholders() ? Map.of() : withdrawn.placeholders().deltas;
        List<Message.Part> parts = new ArrayList<>();
        for (Message.Part part : push.parts()) {
            Effect.Key key = Effect.Key.of(part.row());
            ObjectDelta<?, ?, ?> kept = placeholders.get(key);
            if (kept != null && isChangedLater.test(key)) {
                parts.add(new Message.Part(push.first() - 1, part.last(), kept.encode(codec)));
            }
        }
        if (parts.stream().noneMatch(part -> part.last() == push.last())) {
            parts.add(new Message.Part(push.first() - 1, push.last(), emptyRow(codec)));
        }
        return PushJoin.push(push.origin(), push.first(), push.last(), parts);
    }

    /* the content of an event that changes nothing */
    private static Message.Row emptyRow(Codec codec) {
        var type = EnableWinsFlag.type();
        return Message.Row.ofDelta(EMPTY_NAME, type, codec.plain().encode(type.format(), type.bottom()));
    }

    /** Whether a push is only what a withdrawal has left. */
    public boolean isReplacement(Message.AnyPush push) {
        try {
            return Effect.of(push, codec, types).hasOnlyPlaceholders();
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return false;
        }
    }

    /** Returns the replicas whose events the delta in a row names; empty if it cannot be read here. */
    public Optional<Set<ReplicaId>> originsIn(Message.Row row) {
        try {
            return Optional.of(EventWatch.originsIn(types.find(row.type()).format(), row.content(), codec));
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return Optional.empty();
        }
    }

    /** Whether a push has a value above some size. */
    public boolean hasValueAbove(Message.AnyPush push, int maxBytes) {
        try {
            return PushJoin.sizeOf(push) > maxBytes
                    && Effect.of(push, codec, types).deltas.values().stream()
                            .anyMatch(delta -> delta.hasValueAbove(maxBytes, codec));
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return false;
        }
    }

    /** Returns a function that puts into messages, in the place of each push, the last of some replacements that has its numbers. */
    public UnaryOperator<List<byte[]>> replacing(List<byte[]> replacements) {
        Map<Dot, Message.AnyPush> byLastEvent = new HashMap<>();
        for (byte[] bytes : replacements) {
            PushJoin.pushesIn(decode(bytes)).forEach(push -> byLastEvent.put(lastEventOf(push), push));
        }
        return messages -> replace(messages, byLastEvent);
    }

    private List<byte[]> replace(List<byte[]> messages, Map<Dot, Message.AnyPush> byLastEvent) {
        List<byte[]> result = new ArrayList<>();
        for (byte[] bytes : messages) {
            List<Message.AnyPush> pushes = PushJoin.pushesIn(decode(bytes));
            if (pushes.stream().anyMatch(push -> byLastEvent.containsKey(lastEventOf(push)))) {
                pushes.forEach(push -> result.add(encode(byLastEvent.getOrDefault(lastEventOf(push), push))));
            } else {
                result.add(bytes);
            }
        }
        return result;
    }

    /** Returns the names of the objects that the pushes with the numbers of some replacements change, in any of their forms. */
    public Set<String> objectsOf(List<byte[]> messages, List<byte[]> replacements) {
        Set<Dot> replaced = new HashSet<>();
        replacements.forEach(
                bytes -> PushJoin.pushesIn(decode(bytes)).forEach(push -> replaced.add(lastEventOf(push))));
        return Stream.concat(messages.stream(), replacements.stream())
                .flatMap(bytes -> PushJoin.pushesIn(decode(bytes)).stream())
                .filter(push -> replaced.contains(lastEventOf(push)))
                .flatMap(push -> push.parts().stream())
                .map(part -> part.row().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns pushes in a form that a replica applies although it lacks the other events between them. */
    public List<byte[]> alone(List<byte[]> messages) {
        return messages.stream()
                .flatMap(bytes -> PushJoin.pushesIn(decode(bytes)).stream())
                .map(push -> encode(PushJoin.push(
                        push.origin(),
                        push.first(),
                        push.last(),
                        push.parts().stream()
                                .map(part -> new Message.Part(0, part.last(), part.row()))
                                .toList())))
                .toList();
    }

    private static Dot lastEventOf(Message.AnyPush push) {
        return new Dot(push.origin(), push.last());
    }

    private Message decode(byte[] message) {
        return codec.decode(MessageFormat.INSTANCE, message);
    }

    private byte[] encode(Message.AnyPush push) {
        return codec.encode(MessageFormat.INSTANCE, push);
    }
}
