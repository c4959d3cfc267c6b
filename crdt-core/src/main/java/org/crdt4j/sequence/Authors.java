// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.Numbering;
import org.jspecify.annotations.Nullable;

/** The replicas whose elements are in an order, by small numbers in the order in which they came: so each name is one {@code long}. */
final class Authors {

    /* A name is the number of the author (20 bits), then that of the element (44 bits). It is never 0, so 0 stands for the start. */

    /** The name of nothing: the start, on which the first elements hang. */
    static final long START = 0;

    /** A name that no element has. */
    static final long UNKNOWN = -1;

    /** The greatest number of an element. */
    static final long MOST = (1L << 44) - 2;

    private static final int BITS = 44;
    private static final int MOST_AUTHORS = (1 << 20) - 1;

    /** Who may add to this. */
    final Owner key;

    private final Numbering<ReplicaId> origins;

    Authors(Owner key) {
        this.key = key;
        origins = new Numbering<>();
    }

    Authors(Owner key, Authors other) {
        this.key = key;
        origins = new Numbering<>(other.origins);
    }

    static int authorOf(long name) {
        return (int) (name >>> BITS);
    }

    static long numberOf(long name) {
        return name & ((1L << BITS) - 1);
    }

    int size() {
        return origins.size();
    }

    ReplicaId origin(long name) {
        return origins.get(authorOf(name));
    }

    Dot dot(long name) {
        return new Dot(origin(name), numberOf(name));
    }

    @Nullable
    Dot dotOrStart(long name) {
        return name == START ? null : dot(name);
    }

    /** The name of an element, {@link #UNKNOWN} if there is none of its author. */
    long find(ReplicaId origin, long number) {
        int author = origins.find(origin);
        return author < 0 || number > MOST ? UNKNOWN : (long) author << BITS | number;
    }

    /** The same for what an element hangs on. */
    long find(@Nullable Dot dot) {
        return dot == null ? START : find(dot.replica(), dot.counter());
    }

    /** Gives a replica a number; it has none yet. */
    void add(ReplicaId origin) {
        if (size() == MOST_AUTHORS) {
            throw new LimitExceededException("a text or list by more than " + MOST_AUTHORS + " authors: compact it");
        }
        origins.add(origin);
    }
}
