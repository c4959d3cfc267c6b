// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.internal.Numbering;
import org.jspecify.annotations.Nullable;

/** Numbers the replicas that have elements in an order, in the order of their arrival, so that a name fits into one {@code long}. */
final class Authors {

    /* A name is the number of the author (20 bits), then that of the element (44 bits). It is never 0, so 0 stands for the start. */

    /** The root of the tree, which is no element. */
    static final long START = 0;

    /** A name that no element has. */
    static final long UNKNOWN = -1;

    /** The greatest number of an element. */
    static final long MAX_NUMBER = (1L << 44) - 2;

    private static final int BITS = 44;
    private static final int MAX_AUTHORS = (1 << 20) - 1;

    /** The owner that may add authors. */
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

    /** Returns the name of an element, or {@link #UNKNOWN} if its author has no number. */
    long find(ReplicaId origin, long number) {
        int author = origins.find(origin);
        return author < 0 || number > MAX_NUMBER ? UNKNOWN : (long) author << BITS | number;
    }

    /** Returns the name of a parent; null is the start. */
    long find(@Nullable Dot dot) {
        return dot == null ? START : find(dot.replica(), dot.counter());
    }

    /** Numbers a replica that has no number yet. */
    void add(ReplicaId origin) {
        if (size() == MAX_AUTHORS) {
            throw new LimitExceededException("a text or list by more than " + MAX_AUTHORS + " authors: compact it");
        }
        origins.add(origin);
    }
}
