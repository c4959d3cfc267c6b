// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.LostChangesException;

/** What loaded spaces need from the packages above this one. The methods must be quick, and must not wait for another thread. */
public interface Wiring {

    /** Returns the builder for the replica of a space that is being loaded. */
    ReplicaBuilder replica(String space);

    /** Returns the identity under which this process writes a space, given the one that its lease has there. */
    ReplicaId identity(String space, ReplicaId leased);

    /** Returns the marks that are to be stored in the same commit as the changes of a space. */
    Map<String, byte[]> marks(String space, int generation);

    /** Reports that a space was loaded, before any other thread can use it. This method may use the store. */
    void loaded(LoadedSpace space);

    /** Reports that this process has changed a space. It is called under the lock of the replica. */
    void edited(String space);

    /** Reports events that the calling thread has made for the application in a copy of a space. It is called under the lock of that replica. */
    void made(String space, Replica copy, CausalContext events);

    /** Reports that a client has read a space from its store, which took it from one version to another. It is called under the lock of the replica. */
    void read(String space, VersionVector before, VersionVector after);

    /**
     * Reports that another program has deleted a generation of a space from the store of a client, while the replica had changes beyond a stored
     * version. The future tells whether they are stored as work that awaits access.
     */
    CompletableFuture<Boolean> deletedByAnother(String space, int generation, Replica copy, VersionVector stored);

    /** Returns whether a generation of a space has left the device of a client because it was revoked. This method may use the store. */
    boolean wasRevoked(String space, int generation);

    /** Runs a step later, when the client has finished the deletion of a space that it may be making now. */
    void afterDeletion(String space, Runnable step);

    /** Reports that the log of a space is long enough for a snapshot. */
    void snapshotIsDue(String space);

    /** Reports that the log of a device has traces that are to be forgotten, so that it needs a snapshot however short it is. */
    void snapshotIsNeeded(String space);

    /** Returns whether this process has an endpoint for clients. */
    boolean servesClients();

    /** Reports that a space was loaded again in place of a stale copy, so that listeners can move. May be repeated. */
    void replaced(String space, Replica before, Replica after);

    /** Returns whether the calling thread holds the lock of a replica. */
    boolean isLockedHere(Replica replica);

    /** Creates the exception that reports lost changes. */
    LostChangesException loss(String space, LostChangesException.Reason reason, ReplicaObjects copy);

    /** Creates the exception that reports that a client has returned to the state of a restored server. */
    LostChangesException lossByRestore(String space, ReplicaObjects copy);
}
