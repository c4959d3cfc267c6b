// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.internal.Maxima;
import org.crdt4j.serial.instances.StoredFields;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a Kryo with the field format stores for the plain counters. Their names and types are a stored format. So are the simple
 * names of the classes that declare them, which Kryo uses with its setting {@code extendedFieldNames}.
 */
final class CounterFields {

    private CounterFields() {}

    abstract static class DotlessCrdt implements StoredFields {

        /* Always null. It has a final class, since Kryo stores other fields differently. */
        @Nullable
        OwnCounts collector;

        /* Only read. */
        @Nullable
        Consumer<? super ValueChange<BigInteger>> observer;

        static OwnCounts countsOf(Object instance) {
            TotalsCounter<?> counter = (TotalsCounter<?>) instance;
            return new OwnCounts(counter.replica(), counter.totals());
        }

        final <D extends Delta<D>> Object restored(
                @Nullable OwnCounts counts,
                Function<ReplicaId, TotalsCounter<D>> counterOf,
                Function<Maxima, D> stateOf) {
            TotalsCounter<D> counter =
                    counterOf.apply(Objects.requireNonNull(counts).replica());
            counter.join(stateOf.apply(counts.all().snapshot()));
            counter.observe(observer);
            return counter;
        }
    }

    static final class GrowOnlyCounter extends DotlessCrdt {

        private @Nullable OwnCounts counts;

        @Override
        public void takeFrom(Object instance) {
            counts = countsOf(instance);
        }

        @Override
        public Object toInstance() {
            return restored(counts, org.crdt4j.counter.GrowOnlyCounter::new, Tally::of);
        }
    }

    static final class PnCounter extends DotlessCrdt {

        private @Nullable OwnCounts counts;

        @Override
        public void takeFrom(Object instance) {
            counts = countsOf(instance);
        }

        @Override
        public Object toInstance() {
            return restored(counts, org.crdt4j.counter.PnCounter::new, org.crdt4j.counter.PnCounter.Tallies::of);
        }
    }

    /* The totals are those of the replica or, if that is null, those of the table. */
    static final class Tallies implements StoredFields {

        private @Nullable ReplicaId replica;
        private long up;
        private long down;
        private @Nullable Maxima counts;

        @Override
        public void takeFrom(Object instance) {
            counts = ((org.crdt4j.counter.PnCounter.Tallies) instance).counts();
        }

        @Override
        public Object toInstance() {
            return replica == null
                    ? org.crdt4j.counter.PnCounter.Tallies.of(Objects.requireNonNull(counts))
                    : org.crdt4j.counter.PnCounter.Tallies.of(replica, up, down);
        }
    }
}
