// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.crdt.Confirmation;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.Lattice.Both;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.internal.PersistentSet;
import org.jspecify.annotations.Nullable;

/**
 * The confirmations in the state of a {@link ConfirmationSet}, counted against its seals. It is a plain immutable set to everything else.
 * Since the counts travel with the state, a copy of the object has nothing to count.
 */
final class Progress<P> extends AbstractSet<P> {

    private final Map<Set<P>, Optional<Integer>> seals;
    private final PersistentSet<P> confirmed;
    private final PersistentSet<P> outstanding;
    private final List<Quorum<P>> quorums;

    /** A seal with the number of confirmations that it still lacks; 0 or less if it is satisfied. */
    private record Quorum<P>(Set<P> participants, int lacking) {

        Quorum<P> after(Iterable<P> newlyConfirmed) {
            int rest = lacking;
            for (P participant : newlyConfirmed) {
                rest -= participants.contains(participant) ? 1 : 0;
            }
            return new Quorum<>(participants, rest);
        }
    }

    private Progress(
            Map<Set<P>, Optional<Integer>> seals,
            PersistentSet<P> confirmed,
            PersistentSet<P> outstanding,
            List<Quorum<P>> quorums) {
        this.seals = seals;
        this.confirmed = confirmed;
        this.outstanding = outstanding;
        this.quorums = quorums;
    }

    /** Returns the progress of a state; in O(1) if the state is the result of a join. */
    static <P> Progress<P> of(Both<Map<Set<P>, Optional<Integer>>, Set<P>> state) {
        if (state.second() instanceof Progress<P> known && known.seals == state.first()) {
            return known;
        }
        List<P> participants = new ArrayList<>();
        List<Quorum<P>> quorums = new ArrayList<>();
        state.first().forEach((group, required) -> {
            participants.addAll(group);
            quorums.add(new Quorum<>(group, required.orElse(Integer.MAX_VALUE)));
        });
        PersistentSet<P> none = PersistentSet.empty();
        return new Progress<>(state.first(), none, none.withAll(participants), quorums).plus(state.second());
    }

    private Progress<P> plus(Set<P> confirmations) {
        List<P> added = new ArrayList<>(confirmations);
        added.removeIf(confirmed::contains);
        if (added.isEmpty()) {
            return this;
        }
        List<Quorum<P>> counted = new ArrayList<>(quorums);
        counted.replaceAll(quorum -> quorum.after(added));
        return new Progress<>(seals, confirmed.withAll(added), outstanding.withoutAll(added), counted);
    }

    boolean isConfirmed() {
        return quorums.stream().anyMatch(quorum -> quorum.lacking <= 0);
    }

    Confirmation<P> confirmation() {
        return new Confirmation<>(isConfirmed(), !seals.isEmpty(), confirmed, outstanding);
    }

    @Override
    public boolean contains(@Nullable Object participant) {
        return confirmed.contains(participant);
    }

    @Override
    public Iterator<P> iterator() {
        return confirmed.iterator();
    }

    @Override
    public int size() {
        return confirmed.size();
    }

    /** Returns the product of the seals and the union of the confirmations, whose join keeps the progress up to date. */
    static <P> Lattice<Both<Map<Set<P>, Optional<Integer>>, Set<P>>> lattice() {
        Lattice<Map<Set<P>, Optional<Integer>>> seals = Lattice.mapOf(Lattice.minOf());
        return new Counting<>(seals, Lattice.product(seals, Lattice.union()));
    }

    private record Counting<P>(
            Lattice<Map<Set<P>, Optional<Integer>>> seals,
            Lattice<Both<Map<Set<P>, Optional<Integer>>, Set<P>>> product)
            implements Lattice<Both<Map<Set<P>, Optional<Integer>>, Set<P>>>, Reissuable.SelfContained {

        @Override
        public Both<Map<Set<P>, Optional<Integer>>, Set<P>> bottom() {
            return product.bottom();
        }

        @Override
        public Both<Map<Set<P>, Optional<Integer>>, Set<P>> join(
                Both<Map<Set<P>, Optional<Integer>>, Set<P>> one, Both<Map<Set<P>, Optional<Integer>>, Set<P>> other) {
            if (one.first().isEmpty() && one.second().isEmpty() && other.second() instanceof Progress) {
                return other;
            }
            if (other.second() instanceof Progress
                    && other.second().size() > one.second().size()) {
                return join(other, one); // a join takes time for its second argument
            }
            Map<Set<P>, Optional<Integer>> joinedSeals = seals.join(one.first(), other.first());
            Progress<P> joined = of(new Both<>(joinedSeals, one.second())).plus(other.second());
            return joined == one.second() ? one : new Both<>(joinedSeals, joined);
        }

        @Override
        public List<Both<Map<Set<P>, Optional<Integer>>, Set<P>>> halves(
                Both<Map<Set<P>, Optional<Integer>>, Set<P>> value) {
            return product.halves(value);
        }

        @Override
        public WireFormat<Both<Map<Set<P>, Optional<Integer>>, Set<P>>> format() {
            return product.format();
        }
    }
}
