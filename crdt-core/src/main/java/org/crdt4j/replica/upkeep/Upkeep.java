// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.upkeep;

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
    default void beforeDeltas() {}

    /** Called before the pull of a peer is answered. */
    default void beforeAnswer() {}

    /** Called ten times a second by a node, with or without peers, so it must cost next to nothing if there is no work. */
    default void onTick() {}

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
            public void beforeDeltas() {
                for (Upkeep each : all) {
                    each.beforeDeltas();
                }
            }

            @Override
            public void beforeAnswer() {
                for (Upkeep each : all) {
                    each.beforeAnswer();
                }
            }

            @Override
            public void onTick() {
                for (Upkeep each : all) {
                    each.onTick();
                }
            }
        };
    }
}
