// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.parts.ReplicaParts;

/**
 * The way into a replica for a module that hosts it, such as crdt-spaces. The replica must have no storage. This class and the parts that it
 * returns have no state, and need not be kept. Thread-safe.
 */
@InternalApi
public final class ReplicaHost {

    final Replica replica;
    final ReplicaParts parts;

    private ReplicaHost(Replica replica) {
        this.replica = replica;
        parts = replica.parts();
    }

    /** Returns the way into a replica. */
    public static ReplicaHost of(Replica replica) {
        return new ReplicaHost(replica);
    }

    /** Runs several calls of the replica as one change, so that no other change comes between them. Listeners hear them as changes of a peer. */
    public <R> R atomically(Supplier<R> calls) {
        return parts.lock().maintaining(calls);
    }

    /** Returns the part that writes and reads the log. */
    public SharedLog log() {
        return new SharedLog(this);
    }

    /** Returns the part that measures the replica and drops what it does not need. */
    public Housekeeping housekeeping() {
        return new Housekeeping(this);
    }

    /** Returns the part that a server uses for its clients. */
    public Serving serving() {
        return new Serving(this);
    }

    /** Returns the part that makes the uploads of a client. */
    public Sending sending() {
        return new Sending(this);
    }

    /** Returns the part that issues the unsent transactions of a device again. */
    public UnsentQueue unsent() {
        return new UnsentQueue(this);
    }

    /** Returns the part that gives objects their initial content. */
    public InitialContent initial() {
        return new InitialContent(this);
    }

    /** Returns the part that goes back to earlier values. */
    public Past past() {
        return new Past(this);
    }
}
