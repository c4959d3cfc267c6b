// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upkeep;

import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.lock.StateLock;

/** Work that a replica does by itself at certain moments. All methods are called under the replica's lock, outside of any update. */
public interface Upkeep {

    /** Does nothing. */
    Upkeep NONE = new Upkeep() {};

    /** Called after each update of the application, so it must cost next to nothing if there is no work. */
    default void afterWrite() {}

    /** Called after each message that was not refused, when its changes are visible. */
    default void afterMessage() {}

    /** Called before a digest is created. Transports do that at intervals, so this is the place for periodic work. */
    default void beforeDigest() {}

    /** Called before the application gets the changes since a version. It may never ask for a digest. */
    default void beforeDeltas(VersionVector seen) {}

    /** Called before the pull of a peer with some version is answered. */
    default void beforeAnswer(VersionVector seen) {}

    /** Called ten times a second by a node, with or without peers, so it must cost next to nothing if there is no work. */
    default void onTick() {}

    /** Called once, when the stored state is restored. No other thread has the replica yet, so the lock is not taken. */
    default void afterOpening() {}

    /** Called before a snapshot that the application has asked for. */
    default void beforeCheckpoint() {}

    /** Called once, when no further change is accepted and the storage is still open. */
    default void beforeClose() {}

    /** Returns an upkeep that calls several in order, and asserts that the lock is held. */
    static Upkeep inOrder(StateLock lock, Upkeep... all) {
        return new Upkeep() {
            private Upkeep[] parts() {
                lock.assertHeld();
                return all;
            }

            @Override
            public void afterWrite() {
                for (Upkeep each : parts()) {
                    each.afterWrite();
                }
            }

            @Override
            public void afterMessage() {
                for (Upkeep each : parts()) {
                    each.afterMessage();
                }
            }

            @Override
            public void beforeDigest() {
                for (Upkeep each : parts()) {
                    each.beforeDigest();
                }
            }

            @Override
            public void beforeDeltas(VersionVector seen) {
                for (Upkeep each : parts()) {
                    each.beforeDeltas(seen);
                }
            }

            @Override
            public void beforeAnswer(VersionVector seen) {
                for (Upkeep each : parts()) {
                    each.beforeAnswer(seen);
                }
            }

            @Override
            public void onTick() {
                for (Upkeep each : parts()) {
                    each.onTick();
                }
            }

            @Override
            public void afterOpening() {
                for (Upkeep each : parts()) {
                    each.afterOpening();
                }
            }

            @Override
            public void beforeCheckpoint() {
                for (Upkeep each : parts()) {
                    each.beforeCheckpoint();
                }
            }

            @Override
            public void beforeClose() {
                for (Upkeep each : parts()) {
                    each.beforeClose();
                }
            }
        };
    }
}
