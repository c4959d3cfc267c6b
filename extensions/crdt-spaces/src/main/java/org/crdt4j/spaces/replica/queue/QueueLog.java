// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.CountStore;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.op.OperationLog;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.types.NestedStores;
import org.crdt4j.replica.unreadable.KnownTypes;
import org.crdt4j.spaces.replica.initial.InitialIds;
import org.crdt4j.spaces.replica.upload.EmptyEvents;
import org.crdt4j.spaces.replica.upload.EventWatch;
import org.crdt4j.spaces.replica.upload.PushJoin;

/**
 * Reads and writes the messages in the log of a device. The log only grows, so an entry that is issued again is appended as a replacement, and
 * the log is read as if that stood in the place of the original. Uses only the codec and the types of the replica. Thread-safe.
 */
public final class QueueLog {

    /**
     * The messages of a log in two parts.
     *
     * @param confirmed those that a server has
     * @param unsent the other pushes, in the order in which they were made
     */
    public record Parts(List<Message> confirmed, List<Message.AnyPush> unsent) {}

    final KnownTypes types;
    private final Codec codec;

    public QueueLog(Codec codec, KnownTypes types) {
        this.codec = codec;
        this.types = types;
    }

    /** Divides a log. Returns nothing if it has some unsent events only as a part of a state, or if the server has a part of a push. */
    public Optional<Parts> divide(List<Message> log, VersionVector confirmed) {
        List<Message> others = new ArrayList<>();
        Map<Dot, Message.AnyPush> unsent = new LinkedHashMap<>();
        for (Message message : log) {
            List<Message.AnyPush> pushes = PushJoin.pushesIn(message);
            if (hasUnsentEntries(PushJoin.headerOf(message), confirmed)) {
                return Optional.empty();
            } else if (pushes.stream().allMatch(push -> confirmed.covers(lastEventOf(push)))) {
                others.add(message);
                continue;
            }
            for (Message.AnyPush push : pushes) {
                if (confirmed.covers(lastEventOf(push))) {
                    others.add(push);
                } else if (confirmed.covers(push.origin(), push.first())) { // an upload of a state has broken off
                    return Optional.empty();
                } else {
                    unsent.putIfAbsent(lastEventOf(push), push);
                }
            }
        }
        return Optional.of(new Parts(others, List.copyOf(unsent.values())));
    }

    /* Initial content is never issued again, so a state may have it. Content that the device has given up is never confirmed. */
    private static boolean hasUnsentEntries(VersionVector state, VersionVector confirmed) {
        return !confirmed.covers(state)
                && state.origins().stream()
                        .anyMatch(origin -> !InitialIds.isInitial(origin) && state.get(origin) > confirmed.get(origin));
    }

    /**
     * Describes an entry.
     *
     * @param maxBytes the size of the largest value that the server takes
     * @param watched selects the objects for which it has to be known what the entry builds on
     * @param all the replica IDs that have written to the replica
     */
    public Entry entryOf(Message.AnyPush push, int maxBytes, Predicate<String> watched, List<ReplicaId> all) {
        Set<String> objects = new HashSet<>();
        Set<ReplicaId> buildsOn = new HashSet<>();
        long bytes = 0;
        boolean isTooLarge = false;
        for (Message.Part part : partsOf(push)) {
            objects.add(part.row().name());
            bytes += part.row().content().length;
            isTooLarge |= part.row().content().length > maxBytes && hasValueAbove(part.row(), maxBytes);
            if (watched.test(part.row().name())) {
                buildsOn.addAll(originsIn(part.row()).orElseGet(() -> new HashSet<>(all)));
            }
        }
        CausalContext events = CausalContext.ofInterval(push.origin(), push.first(), push.last());
        return new Entry(events, objects, bytes, isTooLarge, buildsOn);
    }

    /** Returns the replica IDs that the delta in a row builds on; empty if that may be any, because the delta need not name them. */
    private Optional<Set<ReplicaId>> originsIn(Message.Row row) {
        try {
            CrdtType<?, ?, ?> type = types.find(row.type());
            if (type.bottom() instanceof Reissuable.SelfContained alone && alone.isSelfContained()) {
                return Optional.of(Set.of());
            }
            boolean namesAll = codec.decode(type.format(), row.content()) instanceof Causal<?> delta
                    ? !Reissuable.hasUnnamedNeeds(delta.store())
                    : Replays.isReissuable(type, types);
            return namesAll ? Optional.of(EventWatch.originsIn(type.format(), row.content(), codec)) : Optional.empty();
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return Optional.empty();
        }
    }

    /** Returns whether the delta in a row has the reset of a counter, at any depth. It may have one if it cannot be read here. */
    boolean resetsACounter(Message.Row row) {
        boolean[] isFound = {false};
        try {
            if (codec.decode(types.find(row.type()).format(), row.content()) instanceof Causal<?> delta) {
                NestedStores.forEachLeaf(
                        delta.store(),
                        leaf -> isFound[0] |= leaf instanceof CountStore counts && counts.hasUnnamedNeeds());
            }
            return isFound[0];
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return true;
        }
    }

    private boolean hasValueAbove(Message.Row row, int maxBytes) {
        try {
            return hasValueAbove(types.find(row.type()), row.content(), maxBytes);
        } catch (IncompatibleTypeException ofAnotherVersion) {
            return false;
        }
    }

    private <D extends Delta<D>> boolean hasValueAbove(CrdtType<?, D, ?> type, byte[] content, int maxBytes) {
        return hasValueAbove(type, codec.decode(type.format(), content), maxBytes);
    }

    private <D extends Delta<D>> boolean hasValueAbove(CrdtType<?, D, ?> type, D delta, int maxBytes) {
        if (codec.plain().encode(type.format(), delta).length <= maxBytes) {
            return false;
        }
        List<D> halves =
                delta instanceof OperationLog<?, ?> ? List.of() : delta.halves(); // an upload cannot divide these
        return halves.isEmpty() || halves.stream().anyMatch(half -> hasValueAbove(type, half, maxBytes));
    }

    /** Returns the parts of a push that have content. */
    public static List<Message.Part> partsOf(Message.AnyPush push) {
        return push.parts().stream()
                .filter(part -> !EmptyEvents.isEmpty(part.row()))
                .toList();
    }

    static boolean haveSameContent(List<Message.Part> parts, List<Message.Part> others) {
        return parts.size() == others.size()
                && IntStream.range(0, parts.size())
                        .allMatch(at -> Arrays.equals(
                                parts.get(at).row().content(),
                                others.get(at).row().content()));
    }

    /** Returns the push that takes the place of another one, with some parts or none. */
    Message.AnyPush replacement(Message.AnyPush push, List<Message.Part> parts) {
        return EmptyEvents.keeping(push, parts, codec);
    }

    /** Returns a function that puts into messages, in the place of each push, the last of some replacements that has its numbers. */
    public UnaryOperator<List<byte[]>> replacing(List<byte[]> replacements) {
        Map<Dot, Message.AnyPush> byLastEvent = byLastEvent(replacements);
        return messages -> {
            List<byte[]> result = new ArrayList<>();
            for (byte[] bytes : messages) {
                Message message = decode(bytes);
                List<Message> replaced = replace(message, byLastEvent);
                result.addAll(replaced.get(0) == message && replaced.size() == 1 ? List.of(bytes) : encode(replaced));
            }
            return result;
        };
    }

    /** Decodes a log, with its replacements in their places. The content of the objects stays encoded. */
    public List<Message> read(List<byte[]> log, List<byte[]> replacements) {
        Map<Dot, Message.AnyPush> byLastEvent = byLastEvent(replacements);
        return log.stream()
                .flatMap(bytes -> replace(decode(bytes), byLastEvent).stream())
                .toList();
    }

    private Map<Dot, Message.AnyPush> byLastEvent(List<byte[]> replacements) {
        Map<Dot, Message.AnyPush> byLastEvent = new HashMap<>();
        replacements.forEach(
                bytes -> PushJoin.pushesIn(decode(bytes)).forEach(push -> byLastEvent.put(lastEventOf(push), push)));
        return byLastEvent;
    }

    private static List<Message> replace(Message message, Map<Dot, Message.AnyPush> byLastEvent) {
        List<Message.AnyPush> pushes = PushJoin.pushesIn(message);
        return pushes.stream().noneMatch(push -> byLastEvent.containsKey(lastEventOf(push)))
                ? List.of(message)
                : pushes.stream()
                        .<Message>map(push -> byLastEvent.getOrDefault(lastEventOf(push), push))
                        .toList();
    }

    /** Returns the names of the objects that the pushes with the numbers of some replacements change, in any of their forms. */
    public Set<String> objectsOf(List<byte[]> log, List<byte[]> replacements, List<byte[]> selected) {
        Set<Dot> replaced = byLastEvent(selected).keySet();
        return Stream.concat(log.stream(), replacements.stream())
                .flatMap(bytes -> PushJoin.pushesIn(decode(bytes)).stream())
                .filter(push -> replaced.contains(lastEventOf(push)))
                .flatMap(push -> push.parts().stream())
                .map(part -> part.row().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns messages with all events of some others, but with the content of only some objects. A replica decodes no other content. */
    public List<byte[]> only(Set<String> objects, List<Message> messages) {
        Predicate<String> isKept =
                name -> objects.contains(name) || ObjectNames.isInternal(name) || name.equals(EmptyEvents.OBJECT);
        RowFilter states = new RowFilter(isKept);
        List<Message> kept = new ArrayList<>();
        for (Message message : messages) {
            List<Message.AnyPush> pushes = PushJoin.pushesIn(message);
            if (pushes.isEmpty()) {
                Optional.ofNullable(states.apply(message)).ifPresent(kept::add);
            }
            for (Message.AnyPush push : pushes) {
                List<Message.Part> parts = push.parts().stream()
                        .filter(part -> isKept.test(part.row().name()))
                        .toList();
                kept.add(parts.size() == push.parts().size() ? push : EmptyEvents.skippingOthers(push, parts, codec));
            }
        }
        return encodePlainly(kept);
    }

    /** Encodes messages that are read again at once, and so are not worth compressing. */
    public List<byte[]> encodePlainly(List<Message> messages) {
        return messages.stream()
                .map(message -> codec.plain().encode(MessageFormat.INSTANCE, message))
                .toList();
    }

    private static Dot lastEventOf(Message.AnyPush push) {
        return new Dot(push.origin(), push.last());
    }

    public Message decode(byte[] message) {
        return codec.decode(MessageFormat.INSTANCE, message);
    }

    public List<byte[]> encode(List<? extends Message> messages) {
        return messages.stream()
                .map(message -> codec.encode(MessageFormat.INSTANCE, message))
                .toList();
    }
}
