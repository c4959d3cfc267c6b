// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ObjectNames;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.UnreadableObjects;
import org.crdt4j.replica.write.Updates;
import org.jspecify.annotations.Nullable;

/**
 * Makes pushes of the present state, for a server that lacks events whose pushes are gone or would be refused. Used once, under the replica's
 * lock.
 */
final class StatePushes {

    /* The events of each origin are cut into windows. The push of a window has the content with dots in it. The rest belongs to no event that is
     * still known: removals, and objects without dots. If everything is of one origin and fits into one message, the rest goes with the last
     * event of its object. With several origins it must not: after a restore, a third replica may have that event and lack the removal.
     *
     * Otherwise the rest follows the windows, in new events of this replica. They change nothing here. But they give each part a number, and
     * keep the history true: if the upload breaks off and goes on with the pushes as they were made, no removal is skipped.
     *
     * An object that has become unreadable is sent as it was before. It cannot get a new event, so its rest always goes with its last one. */

    private final ReplicaState state;
    private final Updates updates;
    private final VersionVector seen;
    private final Codec codec;
    private final List<Source<?, ?, ?>> sources = new ArrayList<>();
    private final List<Message.AnyPush> pushes = new ArrayList<>();
    private final Map<ReplicaId, Long> reached = new HashMap<>();
    private int maxBytes;
    private Codec partCodec;

    StatePushes(ReplicaState state, UnreadableObjects unreadable, Updates updates, VersionVector seen) {
        this.state = state;
        this.updates = updates;
        this.seen = seen;

        codec = state.codec().plain();
        partCodec = codec;
        for (ObjectEntry<?, ?, ?> entry : state.objects().changedSince(seen)) {
            if (!ObjectNames.isInternal(entry.name())) {
                sources.add(Source.of(entry.isReadable() ? entry : unreadable.readableBeyond(entry, seen), seen));
            }
        }
    }

    /**
     * Returns the pushes, in the order in which they can be applied.
     *
     * @param wholeBytes the size of the pushes up to which they need not be divided into parts
     */
    List<Message.AnyPush> all(int partBytes, int wholeBytes) {
        limitTo(wholeBytes);
        if (hasOneOrigin() && addWindows(true) && PushJoin.sizeOf(pushes) <= wholeBytes) {
            return pushes;
        }
        limitTo(partBytes);
        pushes.clear();
        reached.clear();
        addWindows(false);
        List<Runnable> events = new ArrayList<>();
        sources.stream().filter(this::takesEvents).forEach(source -> planRest(source, events));
        events.forEach(Runnable::run); // none is made unless all can be encoded
        return pushes;
    }

    private boolean takesEvents(Source<?, ?, ?> source) {
        return state.objects().contains(source.entry);
    }

    private void limitTo(int bytes) {
        maxBytes = bytes;
        partCodec = codec.upTo(bytes / 2);
    }

    private boolean hasOneOrigin() {
        VersionVector version = state.version();
        return version.origins().stream()
                        .filter(origin -> version.get(origin) > seen.get(origin))
                        .count()
                == 1;
    }

    /* returns false if the rest was to be included and does not fit */
    private boolean addWindows(boolean withRest) {
        VersionVector version = state.version();
        for (ReplicaId origin : version.origins()) {
            long low = seen.get(origin) + 1;
            if (low <= version.get(origin) && !addWindow(sources, origin, low, version.get(origin), withRest)) {
                return false;
            }
        }
        return true;
    }

    private boolean addWindow(List<Source<?, ?, ?>> outer, ReplicaId origin, long low, long high, boolean withRest) {
        List<Source<?, ?, ?>> inside = new ArrayList<>();
        for (Source<?, ?, ?> source : outer) {
            source.within(origin, low, high).ifPresent(inside::add);
        }
        if (inside.isEmpty()) {
            return true;
        }
        boolean isOnePush =
                inside.stream().map(source -> source.entry.name()).distinct().count() == inside.size();
        Message.AnyPush push = isOnePush ? push(inside, origin, high, withRest, low == high && !withRest) : null;
        if (push != null) {
            add(push);
            return true;
        }
        long middle = low + (high - low) / 2;
        return low < high
                && !(withRest && isOnePush)
                && addWindow(inside, origin, low, middle, withRest)
                && addWindow(inside, origin, middle + 1, high, withRest);
    }

    /* returns null if it is too large and may be divided */
    private Message.@Nullable AnyPush push(
            List<Source<?, ?, ?>> inside, ReplicaId origin, long high, boolean withRest, boolean isIndivisible) {
        long first = next(origin);
        List<Message.Part> parts = new ArrayList<>();
        long bytes = 0;
        for (Source<?, ?, ?> source : inside) {
            boolean isLast = (withRest || !takesEvents(source)) && source.endsWith(origin, high);
            Message.Row row = isIndivisible ? source.row(isLast, codec) : ifShort(() -> source.row(isLast, partCodec));
            bytes += row == null ? 0 : row.content().length;
            if (row == null || (bytes > maxBytes && !isIndivisible)) {
                return null;
            }
            parts.add(new Message.Part(first - 1, source.lastEvent(origin, high), row));
        }
        Message.AnyPush push = PushJoin.push(origin, first, parts);
        return isIndivisible || PushJoin.sizeOf(push) <= maxBytes ? push : null;
    }

    private static <R> @Nullable R ifShort(Supplier<R> encoding) {
        try {
            return encoding.get();
        } catch (LimitExceededException tooLarge) {
            return null;
        }
    }

    private long next(ReplicaId origin) {
        return reached.getOrDefault(origin, seen.get(origin)) + 1;
    }

    private void add(Message.AnyPush push) {
        pushes.add(push);
        reached.put(push.origin(), push.last());
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> void planRest(Source<T, D, C> source, List<Runnable> events) {
        ObjectEntry<T, D, C> entry = source.entry;
        WireFormat<D> format = entry.type().format();
        Deque<D> left = new ArrayDeque<>(source.rest());
        while (!left.isEmpty()) {
            D delta = left.removeFirst();
            byte[] content = ifShort(() -> partCodec.encode(format, delta));
            List<D> halves = content == null ? source.halves(delta) : List.of();
            halves.forEach(left::addFirst);
            if (halves.isEmpty() && !delta.isBottom()) {
                Message.Row row = Message.Row.ofDelta(
                        entry.name(), entry.type(), content == null ? codec.encode(format, delta) : content);
                events.add(() -> {
                    updates.updateSmall(entry, live -> delta);
                    long first = next(state.id());
                    add(new Message.Push(state.id(), first, state.replicaId().lastEvent(), first - 1, row));
                });
            }
        }
    }
}
