// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.lang.ref.SoftReference;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.internal.Thresholds;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a large object without dots that the last transaction used, kept for the next one. Such an object cannot share its content
 * with a copy, so a new copy costs its whole size. Guarded by the replica's lock.
 */
final class SpareCopy<T extends Crdt<D, C>, D extends Delta<D>, C> {

    /* A copy that is held here has the state of the object: it joins every delta that the object gets. It is taken out during each change of
     * either of them, so a change that fails halfway leaves none behind.
     *
     * Following doubles the cost of a change. So it ends when it has cost about as much as a new copy, without a transaction in between. */

    private static final int ALWAYS_COPIED_BYTES = Thresholds.of(512);
    private static final int BYTES_PER_CHANGE = 8;
    private static final int MIN_CHANGES = 64;
    private static final int MAX_COMPACTIONS = 256;

    private final int mostChanges;
    private int changes;
    private int compactions;

    /* soft, so that objects that are no longer used in transactions do not take twice the memory permanently */
    private @Nullable SoftReference<ObjectEntry<T, D, C>> copy;

    private SpareCopy(int mostChanges) {
        this.mostChanges = mostChanges;
    }

    /** Returns an empty holder for an object whose encoded state has this size; null if the object is small. */
    static <T extends Crdt<D, C>, D extends Delta<D>, C> @Nullable SpareCopy<T, D, C> forSize(int bytes) {
        return bytes < ALWAYS_COPIED_BYTES ? null : new SpareCopy<>(Math.max(MIN_CHANGES, bytes / BYTES_PER_CHANGE));
    }

    /** Removes the copy and returns it; null if there is none. */
    @Nullable
    ObjectEntry<T, D, C> take() {
        ObjectEntry<T, D, C> taken = copy == null ? null : copy.get();
        copy = null;
        return taken;
    }

    /** Whether the copy may stay, like a peer that has not compacted. It is replaced occasionally, or it would only grow. */
    boolean outlastsCompaction() {
        return ++compactions <= MAX_COMPACTIONS;
    }

    /** Whether a transaction has taken the copy and not returned it. */
    boolean isBorrowed() {
        return copy == null;
    }

    /** Keeps a copy that has the state of the object. */
    void keep(ObjectEntry<T, D, C> equal) {
        copy = new SoftReference<>(equal);
        changes = 0;
    }

    /** Joins a delta that the object has got. Returns false if the copy is given up. */
    boolean follow(D delta) {
        ObjectEntry<T, D, C> follower = copy == null ? null : copy.get();
        if (follower == null || ++changes > mostChanges) {
            return false;
        }
        try {
            follower.crdt().join(delta);
            return true;
        } catch (Exception refused) {
            return false; // the object has the change, which must not fail because of the copy
        }
    }
}
