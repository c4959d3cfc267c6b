// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.examples.broker.LocalBroker;

/** What the child and its peer run for one module, and what has to work beyond the exchange of writes. */
abstract class Scene {

    /** Returns the arguments of {@link Part#open} for the child. They stay the same when it is started again. */
    abstract List<String> child();

    abstract Side startPeer(Run run);

    int heapMegabytes() {
        return 48;
    }

    boolean childWrites() {
        return true;
    }

    /** Returns the writes of a child that works, which all sides must have. */
    Set<String> kept(Ledger child) {
        return child.with(Event.RETURNED);
    }

    /** Returns the writes that must survive the end of the child's process. */
    Set<String> durable(Ledger child) {
        return child.with(Event.ACKNOWLEDGED);
    }

    /** Breaks a connection just before a shortage, so that the shortage hits the attempts to connect. */
    void disconnect(Run run) {}

    /** Allows that connection again. */
    void reconnect(Run run) {}

    /** Checks what only this module does, while the load pauses. */
    abstract void check(Run run);

    /** Checks what has to hold even for a child that reports a failure. */
    void checkReport(Run run) {}

    /** Ends a child that works. */
    void end(Run run) {
        run.ask(run.child(), "close");
    }

    /** Returns what the stores have without the child, whose process has ended. */
    Optional<Content> stored() {
        return Optional.empty();
    }

    static Optional<Content> contentOf(List<String> arguments) {
        try (Part part = Part.open("later", arguments)) {
            return Optional.of(part.content());
        }
    }

    static String uniqueName() {
        return "shortages-" + UUID.randomUUID();
    }

    /** Returns a port that stays free while its process is started again. */
    static String freePort() {
        try {
            return String.valueOf(LocalBroker.freePort());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
