// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/**
 * Stands for a replica, or for a host with all its replicas, and frees the originals of their {@link Twins} when that is closed. It refers to
 * nothing, since a table of the whole JVM refers to it. Thread-safe.
 */
public final class TwinOwner {

    private volatile boolean hasTwins;

    /** Creates an owner without twins. */
    public TwinOwner() {}

    /** Frees the originals, of any owner, whose twins have been collected. That takes no time if there are none. */
    public static void dropUnused() {
        PairTable.ALL.dropUnused();
    }

    void noteUse() {
        hasTwins = true;
    }

    /** Replaces the originals by their fingerprints. An owner with twins visits the pairs of all owners. */
    public void release() {
        dropUnused();
        if (hasTwins) {
            PairTable.ALL.pairs().forEach(pair -> pair.releaseFrom(this));
        }
    }
}
