// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

/**
 * The context of an object whose changes may still be discarded, as in a transaction or in the update of a nested object. State outside the
 * object, such as an undo history, has to be rolled back with them.
 */
public interface Tentative {

    /** Registers an action that runs if the changes made so far are discarded. The latest action runs first. */
    void onRollback(Runnable action);

    /** Returns how often a repair has moved events of this replica to a new replica ID. Their dots then stand for other changes. */
    default int moves() {
        return 0;
    }
}
