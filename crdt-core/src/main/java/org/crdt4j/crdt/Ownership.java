// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.annotation.InternalApi;

/** Records that an object belongs to a replica, and refuses what only a standalone CRDT may do. */
@InternalApi
public final class Ownership {

    private Ownership() {}

    /** Returns an object as the class that it is, after {@link #checkStandalone}. */
    @SuppressWarnings("unchecked") // T is the class that implements Mergeable<T>
    public static <T extends Crdt<?, ?>> T self(Mergeable<T> object) {
        checkStandalone(object);
        return (T) object;
    }

    /** Returns whether a causal object belongs neither to a replica nor to another object. */
    public static boolean isStandalone(CausalCrdt<?, ?> object) {
        return !object.isOwnedByReplica && !object.isNestedInParent();
    }

    /** Records that an object belongs to a replica. */
    public static void markAsOwned(Crdt<?, ?> object) {
        /* Here and in lend, a pattern switch would add about 45 classes to the start of every replica. */
        if (object instanceof CausalCrdt<?, ?> causal) {
            causal.isOwnedByReplica = true;
        } else if (object instanceof DotlessCrdt<?, ?> dotless) {
            dotless.isOwnedByReplica = true;
        } else if (object instanceof LatticeCrdt<?, ?> lattice) {
            lattice.isOwnedByReplica = true;
        }
    }

    /** Records that the reports of an object go to the listeners of a replica. */
    public static void markAsListenedTo(Crdt<?, ?> object) {
        if (object instanceof LatticeCrdt<?, ?> lattice) {
            lattice.reportsToListeners = true;
        }
    }

    /**
     * Refuses an object that is a part of another one or of a replica. Its owner would not pass a merge on. It also shares its replica ID and
     * its history with the other parts, so their copies would erase each other.
     */
    public static void checkStandalone(Object object) {
        if (object instanceof CausalCrdt<?, ?> causal && causal.isNestedInParent()) {
            throw notStandalone(object, "is nested in a map or a document", "Do that with the outermost object");
        }
        if ((object instanceof CausalCrdt<?, ?> causal && causal.isOwnedByReplica)
                || (object instanceof DotlessCrdt<?, ?> dotless && dotless.isOwnedByReplica)
                || (object instanceof LatticeCrdt<?, ?> lattice && lattice.isOwnedByReplica)) {
            throw notStandalone(object, "belongs to a Replica", "Synchronise or export the replica");
        }
    }

    private static IllegalStateException notStandalone(Object object, String place, String advice) {
        return new IllegalStateException("this " + object.getClass().getSimpleName() + " " + place
                + ", so it cannot be merged, forked, saved or serialized by itself. " + advice
                + ", or copy the content with value() and methods such as add and put");
    }

    /** Returns the refusal of a join within an update of a replica. The update's event would not have what was joined. */
    static IllegalStateException refusalOfJoin(Object object) {
        return new IllegalStateException("this " + object.getClass().getSimpleName()
                + " belongs to a Replica, which would neither store nor send what is joined into it."
                + " To move a standalone CRDT in, copy its value at one replica, as in set.addAll(standalone.value())"
                + " or counter.increment(standalone.value())");
    }
}
