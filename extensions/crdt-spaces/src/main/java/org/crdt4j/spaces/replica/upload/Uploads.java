// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.UnreadableObjects;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.spaces.replica.initial.InitialIds;

/** Creates the messages with which a client brings a server up to its own state. Guarded by the replica's lock. */
public final class Uploads {

    /* Servers of release 0.3.0 refuse a part with more replica IDs that are new to them. */
    private static final int ORIGINS_OF_A_PART = 1_024;

    private final ReplicaState state;
    private final UnreadableObjects unreadable;
    private final Updates updates;
    private final UnsentWrites unsent;

    public Uploads(ReplicaParts parts) {
        state = parts.state();
        unreadable = parts.unreadable();
        updates = parts.updates();
        unsent = new UnsentWrites(state, updates, parts.lookup());
    }

    /**
     * Returns what a server lacks, in parts.
     *
     * @param seen the complete version of the server
     * @param wholeBytes the size up to which a part grows, so that no transaction is divided
     * @param stored supplies earlier messages of this replica, in the order in which they were applied
     */
    public List<byte[]> since(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        List<byte[]> joined = joined(seen, maxBytes, wholeBytes, stored);
        return joined.isEmpty() && !seen.covers(state.version()) ? ofState(seen, seen, maxBytes, wholeBytes) : joined;
    }

    /** Like {@link #since}, but returns nothing if the changes can be sent only as a state. */
    public List<byte[]> joined(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        List<Message.AnyPush> pushes =
                seen.covers(state.version()) ? List.of() : ifAcceptable(knownPushes(seen, stored), wholeBytes);
        return messages(new PushJoin(state.codec(), unreadable.types()).join(pushes, maxBytes), maxBytes);
    }

    /** Returns replacements with {@link PresentTimes} for some pushes that a server with a version lacks. It changes no object. */
    public List<Message.AnyPush> withPresentTimes(List<Message.AnyPush> pushes, VersionVector seen) {
        return new PresentTimes(
                        state.codec(),
                        unreadable.types(),
                        state.settings().clock(),
                        row -> unsent.latestThatStays(row, seen))
                .replacements(pushes);
    }

    /** Like {@link #since}, but each change stays a push of its own. Returns nothing if the changes are known only as a state. */
    public List<byte[]> asMade(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        List<Message.AnyPush> pushes = seen.covers(state.version()) ? List.of() : knownPushes(seen, stored);
        return messages(ifAcceptable(pushes.stream().map(this::withoutInternal).toList(), wholeBytes), maxBytes);
    }

    /* A server takes no change of the library's own objects, such as the note that an object has expired on the device. */
    private Message.AnyPush withoutInternal(Message.AnyPush push) {
        List<Message.Part> parts = push.parts().stream()
                .filter(part -> !ObjectNames.isInternal(part.row().name()))
                .toList();
        return parts.size() == push.parts().size() ? push : EmptyEvents.keeping(push, parts, state.codec());
    }

    /**
     * Like {@link #since}, for changes that stay on the device. They are taken as they were made whatever a server would say of their sizes and
     * times, since the state of an object without dots has the content of others too.
     *
     * @param dotless supplies deltas that take the place of such states if the changes are known only as a state
     */
    public List<byte[]> toKeep(
            VersionVector seen, int maxBytes, List<byte[]> stored, Supplier<DotlessChanges> dotless) {
        List<Message.AnyPush> pushes = knownPushes(seen, () -> stored);
        if (!pushes.isEmpty()) {
            return messages(pushes, maxBytes); // not joined, so that a server can later refuse single ones
        }
        DotlessChanges known = dotless.get();
        Map<Effect.Key, Message.Row> rows = known.completeIn(state); // first, since the next step may make events
        List<Message.AnyPush> ofState = known.replace(pushesOfState(seen, seen, maxBytes, maxBytes), rows);
        List<byte[]> kept = messages(withWholeInitialContent(ofState, stored), maxBytes);
        if (!kept.isEmpty()) {
            kept.addAll(KeptState.linksSince(seen, state));
        }
        return kept;
    }

    /* A state lacks the initial content that the user has removed, and a rule may still refuse that removal. */
    private List<Message.AnyPush> withWholeInitialContent(List<Message.AnyPush> ofState, List<byte[]> stored) {
        Set<ReplicaId> origins = ofState.stream()
                .map(Message.AnyPush::origin)
                .filter(origin -> InitialIds.is(InitialIds.Kind.CONTENT, origin))
                .collect(Collectors.toSet());
        Map<ReplicaId, Message.AnyPush> whole = new LinkedHashMap<>();
        stored.stream()
                .flatMap(bytes -> PushJoin.pushesIn(state.codec().decode(MessageFormat.INSTANCE, bytes)).stream())
                .filter(push -> origins.contains(push.origin())
                        && push.first() == 1
                        && push.last() == state.version().get(push.origin()))
                .forEach(push -> whole.putIfAbsent(push.origin(), push));
        return Stream.concat(
                        whole.values().stream(), ofState.stream().filter(push -> !whole.containsKey(push.origin())))
                .toList();
    }

    /* returns none unless a server can take all */
    private List<Message.AnyPush> ifAcceptable(List<Message.AnyPush> pushes, int wholeBytes) {
        return pushes.stream().allMatch(push -> isAcceptable(push, wholeBytes)) ? pushes : List.of();
    }

    /** Returns the pushes that a server lacks; none unless all are known. */
    public List<Message.AnyPush> knownPushes(VersionVector seen, Supplier<List<byte[]>> stored) {
        CausalContext missing = CausalContext.of(state.version()).minus(CausalContext.of(seen));
        List<Message.AnyPush> pushes = state.history().recent().find(missing);
        return pushes.isEmpty() ? storedPushes(stored.get(), seen) : pushes;
    }

    /**
     * Like {@link #since}, but made of the present state, which lacks the values that were removed in the meantime. The state does not tell
     * where transactions end, so it is divided only if it has to be.
     *
     * @param keepTimes further writes that stay as they are, even if they are dated in the future
     */
    public List<byte[]> ofState(VersionVector seen, VersionVector keepTimes, int maxBytes, int wholeBytes) {
        /* Unlike a transaction, a state may exceed what the codec can encode as one message. */
        int most =
                Math.max(maxBytes, Math.min(wholeBytes, state.codec().limits().maxMessageBytes()));
        List<Message.AnyPush> pushes = pushesOfState(seen, seen.join(keepTimes), maxBytes, most);
        if (PushJoin.sizeOf(pushes) <= most) {
            try {
                return messages(pushes, most);
            } catch (LimitExceededException tooManyItems) {
                // parts may still pass
            }
        }
        return messages(pushes, maxBytes);
    }

    private List<Message.AnyPush> pushesOfState(
            VersionVector seen, VersionVector keepTimes, int maxBytes, int wholeBytes) {
        unsent.bringToThePresent(keepTimes);
        return new StatePushes(state, unreadable, updates, seen).all(maxBytes, wholeBytes);
    }

    /* returns none unless they are all that is missing */
    private List<Message.AnyPush> storedPushes(List<byte[]> stored, VersionVector seen) {
        MutableCausalContext reached = new MutableCausalContext(CausalContext.of(seen));
        List<Message.AnyPush> pushes = new ArrayList<>();
        for (byte[] message : stored) {
            for (Message.AnyPush push : PushJoin.pushesIn(state.codec().decode(MessageFormat.INSTANCE, message))) {
                long known = reached.contiguous(push.origin());
                if (push.first() <= known + 1 && known < push.last()) {
                    reached.fill(push.origin(), push.last());
                    pushes.add(push);
                }
            }
        }
        return reached.vector().covers(state.version()) ? pushes : List.of();
    }

    private boolean isAcceptable(Message.AnyPush push, int maxBytes) {
        return PushJoin.sizeOf(push) <= maxBytes && push.parts().stream().allMatch(part -> isAcceptable(part.row()));
    }

    /* operations keep their times, so their state would be no better */
    private boolean isAcceptable(Message.Row row) {
        CrdtType<?, ?, ?> type = unreadable.types().get(row.type());
        if (ObjectNames.isInternal(row.name()) || !(type instanceof CausalType<?, ?, ?>)) {
            return !ObjectNames.isInternal(row.name());
        }
        try {
            HybridTimestamp latest = state.codec()
                    .decode(type.format(), row.content(), HybridTimestamp.MAX)
                    .latestTimestamp();
            return latest.compareTo(state.settings().clock().latestAcceptable()) <= 0;
        } catch (IncompatibleTypeException unknownClass) {
            return true; // another version of the application has written it, and the server may know its class
        }
    }

    private List<byte[]> messages(List<Message.AnyPush> pushes, int maxBytes) {
        List<byte[]> messages = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        Set<ReplicaId> origins = new HashSet<>();
        for (int index = 0; index < pushes.size(); index++) {
            long size = PushJoin.sizeOf(pushes.get(index));
            ReplicaId origin = pushes.get(index).origin();
            boolean isOneTooMany = origins.size() == ORIGINS_OF_A_PART && !origins.contains(origin);
            if (index > from && (bytes + size > maxBytes || isOneTooMany)) {
                messages.add(message(pushes.subList(from, index), state.codec()));
                from = index;
                bytes = 0;
                origins.clear();
            }
            origins.add(origin);
            bytes += size;
        }
        if (!pushes.isEmpty()) {
            messages.add(message(pushes.subList(from, pushes.size()), state.codec()));
        }
        return messages;
    }

    /** Encodes pushes as one message. It is not compressed, so that its size limits what it costs to decode. */
    public static byte[] message(List<Message.AnyPush> pushes, Codec codec) {
        return codec.plain().encode(MessageFormat.INSTANCE, together(pushes));
    }

    /** Returns the one message that has some pushes. */
    public static Message together(List<Message.AnyPush> pushes) {
        return pushes.size() == 1 ? pushes.get(0) : new Message.Events(List.copyOf(pushes));
    }
}
