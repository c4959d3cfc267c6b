// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.hooks.Stability;
import org.crdt4j.replica.store.InternalSet;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.Updates;
import org.crdt4j.set.AddWinsSet;

/** Knows the objects whose writes have times of their own, and how late these can be. Guarded by the replica's lock. */
final class Watermarks {

    /* An element of the internal set is "=NAME" for an object that has had such a write, or "MILLIS PREFIX" for a watermark. An object is added
     * before this replica reports the write, so whoever compacts past that write knows it. */

    static final String OBJECT = "\u0000watermarks";

    private static final long OF_OBJECT = -1;

    private record Mark(String name, long millis) {

        String toText() {
            return millis == OF_OBJECT ? "=" + name : millis + " " + name;
        }

        static Optional<Mark> parse(String text) {
            int space = text.indexOf(' ');
            if (text.startsWith("=")) {
                return Optional.of(new Mark(text.substring(1), OF_OBJECT));
            }
            long millis = space < 0 ? OF_OBJECT : Long.parseLong(text.substring(0, space));
            return millis < 0 || millis > HybridTimestamp.MAX_MILLIS
                    ? Optional.empty()
                    : Optional.of(new Mark(text.substring(space + 1), millis));
        }
    }

    private final ReplicaState state;
    private final Updates updates;
    private final InternalSet<Mark> marks;

    private List<Mark> indexed = List.of();
    private Set<String> objects = Set.of();
    private List<Mark> prefixes = List.of();
    private VersionVector publishedAt = VersionVector.empty();

    Watermarks(ReplicaState state, Updates updates) {
        this.state = state;
        this.updates = updates;
        this.marks = new InternalSet<>(state.objects(), OBJECT, Mark::parse);
    }

    /** Returns false while their object is kept as it came, because this replica cannot decode it. */
    boolean areReadable() {
        ObjectEntry<?, ?, ?> entry = state.objects().get(OBJECT);
        return entry == null || entry.isReadable();
    }

    /** Raises the watermark of a prefix. */
    void raise(String prefix, long millis) {
        List<Mark> before =
                prefixes().stream().filter(mark -> mark.name.equals(prefix)).toList();
        if (before.stream().allMatch(mark -> mark.millis < millis)) {
            change(before, List.of(new Mark(prefix, millis)));
        }
    }

    /** Tells the other replicas of the objects that have had their first write with its own time here. */
    void publish() {
        if (areReadable() && state.takeOwnTimes()) {
            List<Mark> added = state.history().index().since(publishedAt).stream()
                    .filter(ObjectEntry::takeOwnTimes)
                    .map(entry -> new Mark(entry.name(), OF_OBJECT))
                    .toList();
            publishedAt = state.version();
            change(List.of(), added);
        }
    }

    /** Forgets the objects that were dropped. A replica that has made no event leaves that to others, since it may still inherit a replica ID. */
    void forgetDropped() {
        if (state.replicaId().lastEvent() > 0 && state.isSettled()) {
            List<Mark> dropped = marks.elements().stream()
                    .filter(mark -> mark.millis == OF_OBJECT && state.objects().get(mark.name) == null)
                    .toList();
            change(dropped, List.of());
        }
    }

    private void change(List<Mark> removed, List<Mark> added) {
        if (!removed.isEmpty() || !added.isEmpty()) {
            updates.update(marks.entry(AddWinsSet.<String>type()), set -> {
                removed.forEach(mark -> set.remove(mark.toText()));
                added.forEach(mark -> set.add(mark.toText()));
            });
        }
    }

    /** Returns a value that changes when a watermark does. */
    Object current() {
        return prefixes();
    }

    @SuppressWarnings("ReferenceEquality") // the list is the same object until it changes
    private List<Mark> prefixes() {
        List<Mark> all = marks.elements();
        if (all != indexed) {
            indexed = all;
            prefixes = all.stream().filter(mark -> mark.millis != OF_OBJECT).toList();
            objects = new HashSet<>();
            all.stream().filter(mark -> mark.millis == OF_OBJECT).forEach(mark -> objects.add(mark.name));
        }
        return prefixes;
    }

    /** Adds what is known of the times of an object. */
    Stability of(ObjectEntry<?, ?, ?> entry, Stability general) {
        Stability result = general;
        for (Mark mark : prefixes()) {
            if (entry.name().startsWith(mark.name)) {
                result = result.withWatermark(HybridTimestamp.of(mark.millis, 0));
            }
        }
        return entry.hasOwnTimes() || objects.contains(entry.name())
                ? result.withWatermark(HybridTimestamp.ZERO)
                : result;
    }
}
