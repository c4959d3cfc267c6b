// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.crdt4j.processes.messages.Command;
import org.crdt4j.processes.messages.Report;
import org.crdt4j.processes.messages.Setup;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.Orders;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;

/** What servers and clients have in common: open spaces, a clock that may be wrong, and a handler for lost changes. */
abstract class Node {
    /** How long a call waits for the database before it counts as failed, which faults may cause. */
    static final Duration SHORT_WAIT = Duration.ofSeconds(3);

    /** Unique for each start of a process. The ids of its changes begin with it. */
    final String name;

    final Setup setup;
    private volatile long clockOffsetMillis;

    Node(String name, Setup setup) {
        this.name = name;
        this.setup = setup;
    }

    abstract Spaces spaces();

    abstract boolean isServer();

    /** Returns whether it is a client whose user has signed in. */
    boolean hasServer() {
        return false;
    }

    /** Returns the port of the endpoint, or 0. */
    abstract int port();

    /** Makes changes, and returns a future that completes when the database has them. */
    abstract CompletableFuture<Void> confirm(Space space, String id, Runnable changes);

    /** Gets all that the database has now. */
    abstract void catchUp(Space space) throws Exception;

    /** Returns what is still different from the state of rest. */
    abstract Optional<String> unsettled(SpaceName space, Content content);

    /** Runs a command that only this kind of node knows. */
    abstract Object run(Command command, List<String> arguments) throws Exception;

    /** Does a little of the background work of this kind of node. */
    abstract void doChores(RandomGenerator random) throws Exception;

    abstract void close();

    final SpacesBuilder builder(String author) {
        SpacesBuilder builder = Spaces.builder(author)
                .lease(setup.lease())
                .unloadAfter(setup.unloadAfter())
                .replicas(replica -> replica.time(this::now))
                .onLost(lost -> reportLost(lost.space(), lost.reason(), lost.copy()));
        if (setup.expires()) {
            builder.timeToLive(Orders.BRIEF, Duration.ofSeconds(1));
        }
        return setup.forgets() ? builder.forgetAfter(Duration.ofDays(30)) : builder;
    }

    static void reportLost(String space, Object reason, ReplicaObjects copy) {
        if (AbandonedCarts.isOne(space)) {
            return; // such a space has no journal, and counts only if the database has it
        }
        Reports.attempt(
                "reading the copy of lost changes",
                () -> Reports.send(Report.Type.LOST, space, reason, String.join(",", Content.JOURNAL.ids(copy))));
    }

    final Instant now() {
        return Instant.now().plusMillis(clockOffsetMillis);
    }

    final void setClockOffset(long millis) {
        clockOffsetMillis = millis;
    }
}
