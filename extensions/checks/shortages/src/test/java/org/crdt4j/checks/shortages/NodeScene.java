// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** A gossip node whose seed has a storage and a process of its own, so that it can be killed. */
final class NodeScene extends Scene {

    private final String cluster = uniqueName();
    private final String seedPort = freePort();
    private final String childPort = freePort();
    private final Path folder;
    private final boolean hasStorage;

    NodeScene(Path folder, boolean hasStorage) {
        this.folder = folder;
        this.hasStorage = hasStorage;
    }

    @Override
    List<String> child() {
        String storage = hasStorage ? folder.resolve("node").toString() : "";
        return List.of("node", cluster, childPort, "127.0.0.1:" + seedPort, storage);
    }

    @Override
    Side startPeer(Run run) {
        return run.healthyProcess(
                List.of("node", cluster, seedPort, "", folder.resolve("seed").toString()));
    }

    @Override
    Set<String> durable(Ledger child) {
        return child.with(hasStorage ? Event.RETURNED : Event.ACKNOWLEDGED);
    }

    @Override
    void disconnect(Run run) {
        run.peer().close();
    }

    @Override
    void reconnect(Run run) {
        run.startPeer();
        run.ask(run.peer(), "write");
    }

    @Override
    void check(Run run) {
        run.ask(run.child(), "lease");
        run.awaitYes(run.child(), "confirm times out");
        run.awaitYes(run.child(), "has expired");
        run.peer().close();
        run.awaitYes(run.child(), "seed is dead");
        run.startPeer();
        run.awaitYes(run.child(), "has dialed");
        run.checkExchange();
        try (Side newcomer = Side.here("newcomer", List.of("node", cluster, "0", "127.0.0.1:" + childPort, ""))) {
            run.awaitAllWrites(newcomer);
        }
        flushJournal(run);
    }

    /* An orderly end could write a snapshot, and so hide a change that the journal lacks. */
    @Override
    void end(Run run) {
        if (hasStorage) {
            flushJournal(run);
        } else {
            super.end(run);
        }
    }

    /* A write returns when the journal has it, and all that came before it. */
    private static void flushJournal(Run run) {
        run.ask(run.child(), "lease");
    }

    @Override
    Optional<Content> stored() {
        if (!hasStorage) {
            return Optional.empty();
        }
        try (Replica replica = Replica.builder("node")
                .storage(DurableStorage.open(folder.resolve("node")))
                .open()) {
            return Optional.of(Content.in(replica));
        }
    }
}
