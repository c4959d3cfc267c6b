// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.internal.AsMade;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.DottedEntry;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.Unseen;

/** What a server lacks of one object, or of a window of its events. Used under the replica's lock. */
abstract class Source<T extends Crdt<D, C>, D extends Delta<D>, C> {

    final ObjectEntry<T, D, C> entry;
    final VersionVector seen;

    private Source(ObjectEntry<T, D, C> entry, VersionVector seen) {
        this.entry = entry;
        this.seen = seen;
    }

    /** Returns the source of a readable object, for a server at a version. */
    static Source<?, ?, ?> of(ObjectEntry<?, ?, ?> entry, VersionVector seen) {
        return entry instanceof DottedEntry<?, ?, ?> dotted ? Dotted.whole(dotted, seen) : new Dotless<>(entry, seen);
    }

    /** Returns the part in a window; empty if that has neither content nor the last event of its origin on the object. */
    abstract Optional<Source<T, D, C>> within(ReplicaId origin, long low, long high);

    /** Returns the content that belongs to the window. */
    abstract D content();

    /** Returns what belongs to no window. */
    abstract List<D> rest();

    /** Divides a part of the rest; empty if that is not possible. */
    abstract List<D> halves(D delta);

    /** Returns the latest event of the window that is known to belong to this object. */
    long lastEvent(ReplicaId origin, long high) {
        return entry.clock().contiguous(origin);
    }

    final boolean hasLastEventIn(ReplicaId origin, long low, long high) {
        long last = entry.clock().contiguous(origin);
        return low <= last && last <= high;
    }

    /** Whether no later window of any origin has an event of this object. */
    final boolean endsWith(ReplicaId origin, long high) {
        VersionVector clock = entry.clock().vector();
        return clock.get(origin) <= high
                && clock.origins().stream()
                        .noneMatch(other -> other.compareTo(origin) > 0 && clock.get(other) > seen.get(other));
    }

    final Message.Row row(boolean withRest, Codec codec) {
        D delta = withRest ? rest().stream().reduce(content(), (left, right) -> left.join(right)) : content();
        return Message.Row.ofDelta(
                entry.name(), entry.type(), codec.encode(entry.type().format(), delta));
    }

    private record Window(CausalContext events) implements DotCover, AsMade {

        @Override
        public boolean covers(ReplicaId origin, long counter) {
            return events.covers(origin, counter);
        }

        @Override
        public long contiguous(ReplicaId origin) {
            return events.contiguous(origin);
        }

        @Override
        public long alikeUntil(ReplicaId origin, long low, long high) {
            return events.alikeUntil(origin, low, high);
        }
    }

    private static final class Dotless<T extends Crdt<D, C>, D extends Delta<D>, C> extends Source<T, D, C> {

        Dotless(ObjectEntry<T, D, C> entry, VersionVector seen) {
            super(entry, seen);
        }

        @Override
        Optional<Source<T, D, C>> within(ReplicaId origin, long low, long high) {
            return hasLastEventIn(origin, low, high) ? Optional.of(this) : Optional.empty();
        }

        @Override
        D content() {
            return entry.type().bottom();
        }

        /* not the operations since the version: an upload that broke off may have passed some by */
        @Override
        List<D> rest() {
            D whole = entry.hold(Crdt::state);
            return List.of(whole);
        }

        /* the halves of a state of operations are only valid together */
        @Override
        List<D> halves(D delta) {
            return entry.operations().isPresent() ? List.of() : delta.halves();
        }
    }

    private static final class Dotted<T extends CausalCrdt<S, C>, S extends DotStore<S>, C>
            extends Source<T, Causal<S>, C> {

        private final DottedEntry<T, S, C> object;
        private final S store;

        private Dotted(DottedEntry<T, S, C> object, VersionVector seen, S store) {
            super(object, seen);
            this.object = object;
            this.store = store;
        }

        static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> Dotted<T, S, C> whole(
                DottedEntry<T, S, C> object, VersionVector seen) {
            return new Dotted<>(object, seen, object.hold(CausalCrdt::frozenStore));
        }

        @Override
        Optional<Source<T, Causal<S>, C>> within(ReplicaId origin, long low, long high) {
            if (object.clock().contiguous(origin) < low) {
                return Optional.empty();
            }
            S part = store.within(new Window(CausalContext.ofInterval(origin, low, high)));
            return hasLastEventIn(origin, low, high) || CausalContext.of(part).max(origin) >= low
                    ? Optional.of(new Dotted<>(object, seen, part))
                    : Optional.empty();
        }

        @Override
        long lastEvent(ReplicaId origin, long high) {
            long last = super.lastEvent(origin, high);
            return last <= high ? last : CausalContext.of(store).max(origin);
        }

        @Override
        Causal<S> content() {
            return adding(store);
        }

        private Causal<S> adding(S part) {
            return part.isEmpty() ? object.type().bottom() : new Causal<>(part.addition(), CausalContext.of(part));
        }

        /* What has changed without a new dot, such as removed text, and the dots that are gone. That includes the dots of the windows: after a
         * restore, others may have them as they were before, and may bring them to the server first. */
        @Override
        List<Causal<S>> rest() {
            VersionVector clock = object.clock().vector();
            Unseen<S> unseen = object.unseenBy(seen).get();
            CausalContext windows = CausalContext.of(clock).minus(CausalContext.of(seen));
            S changed = unseen.content().since(clock).within(windows);
            CausalContext removed =
                    CausalContext.of(clock).minus(unseen.leftOut()).minus(CausalContext.of(unseen.content()));
            return List.of(adding(unseen.content().within(seen)), adding(changed), removing(removed));
        }

        private Causal<S> removing(CausalContext dots) {
            return new Causal<>(object.causalType().bottomStore(), dots);
        }

        @Override
        List<Causal<S>> halves(Causal<S> delta) {
            if (!delta.store().isEmpty()) {
                return delta.halves();
            }
            List<Dot> ends = new ArrayList<>();
            delta.context().forEachInterval((origin, low, high) -> ends.add(new Dot(origin, high)));
            if (ends.size() < 2) {
                return List.of();
            }
            CausalContext lower = delta.context().upTo(ends.get(ends.size() / 2 - 1));
            return List.of(removing(lower), removing(delta.context().minus(lower)));
        }
    }
}
