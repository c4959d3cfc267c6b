// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upkeep;

import org.crdt4j.causality.VersionVector;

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

    /** Called once, when the stored state is restored. */
    default void afterOpening() {}

    /** Called before a snapshot that the application has asked for. */
    default void beforeCheckpoint() {}

    /** Called once, when no further change is accepted and the storage is still open. */
    default void beforeClose() {}

    /** Returns an upkeep that calls several in order. */
    static Upkeep inOrder(Upkeep... all) {
        return new Upkeep() {
            @Override
            public void afterWrite() {
                for (Upkeep each : all) {
                    each.afterWrite();
                }
            }

            @Override
            public void afterMessage() {
                for (Upkeep each : all) {
                    each.afterMessage();
                }
            }

            @Override
            public void beforeDigest() {
                for (Upkeep each : all) {
                    each.beforeDigest();
                }
            }

            @Override
            public void beforeDeltas(VersionVector seen) {
                for (Upkeep each : all) {
                    each.beforeDeltas(seen);
                }
            }

            @Override
            public void beforeAnswer(VersionVector seen) {
                for (Upkeep each : all) {
                    each.beforeAnswer(seen);
                }
            }

            @Override
            public void onTick() {
                for (Upkeep each : all) {
                    each.onTick();
                }
            }

            @Override
            public void afterOpening() {
                for (Upkeep each : all) {
                    each.afterOpening();
                }
            }

            @Override
            public void beforeCheckpoint() {
                for (Upkeep each : all) {
                    each.beforeCheckpoint();
                }
            }

            @Override
            public void beforeClose() {
                for (Upkeep each : all) {
                    each.beforeClose();
                }
            }
        };
    }
}
