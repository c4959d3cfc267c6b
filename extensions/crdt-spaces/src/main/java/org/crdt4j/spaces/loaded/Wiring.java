// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.LostChangesException;

/** What loaded spaces need from the packages above this one. The methods must be quick, and must not wait for another thread. */
public interface Wiring {

    /** Creates an empty space in the role of this process. */
    LoadedSpace newSpace(String space, LoadedSpace.Context context);

    /** Reports a loss, before the application hears of it. */
    void dropped(LostChangesException loss);

    /** Reports that the log of a space is long enough for a snapshot. */
    void snapshotIsDue(String space);

    /** Returns whether this process has an endpoint for clients. */
    boolean servesClients();

    /** Reports that a space was loaded again in place of a stale copy, so that listeners can move. May be repeated. */
    void replaced(String space, Replica before, Replica after);

    /** Returns whether the calling thread holds the lock of a replica. */
    boolean isLockedHere(Replica replica);

    /** Creates the exception that reports lost changes. */
    LostChangesException loss(String space, LostChangesException.Reason reason, ReplicaObjects copy);

    /** Creates the exception that reports confirmed changes which a restore has lost. */
    LostChangesException lossOfConfirmed(String space, LostChangesException.Reason reason, ReplicaObjects copy);

    /** Creates the exception that reports changes which were dropped with an upload that another server may have refused. */
    LostChangesException lossAfterRefusal(String space, boolean includesConfirmed, ReplicaObjects copy);
}
