// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.crdt4j.codec.Codec;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.TooFewPeersException;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup job of docs/operate/storage.md, which knows none of the classes of its cluster. */
@Tag("slow")
final class BackupJobTest {

    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofMillis(500);

    record Order(String id) {}

    private final Replica eu = shop("eu");
    private final Replica us = shop("us");
    private final GossipNode first = GossipNode.builder(eu).start();
    private final GossipNode second =
            GossipNode.builder(us).seeds(first.address().toString()).start();

    private LocalDate today = LocalDate.of(2026, 3, 2);

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        first.links().healAll();
        second.links().healAll();
        second.close();
        first.close();
        us.close();
        eu.close();
    }

    @Test
    void duringAPartition_theJobFailsAndKeepsTheLastBackup() throws Exception {
        order(eu, "o-1");
        order(us, "o-2");
        runJob(Replica.builder("backup"), LONG);
        assertEquals(Set.of(new Order("o-1"), new Order("o-2")), restored());

        second.links().cutAll();
        order(us, "o-3");
        assertFails(Replica.builder("backup"));

        second.links().healAll();
        runJob(Replica.builder("backup"), LONG);
        assertEquals(Set.of(new Order("o-1"), new Order("o-2"), new Order("o-3")), restored());
    }

    @Test
    void jobWithAStorage_doesNotExportItsOldDataWhileTheClusterIsUnreachable() throws Exception {
        order(eu, "o-1");
        runJob(jobWithAStorage(), LONG);
        order(eu, "o-2");
        eu.exportTo(backup());

        first.links().cutAll();
        second.links().cutAll();
        assertFails(jobWithAStorage());
        assertEquals(Set.of(new Order("o-1"), new Order("o-2")), restored());
    }

    @Test
    void clusterThatHasLostItsData_replacesNoBackup_andGetsAFileOfItsOwnOnTheNextDay() throws Exception {
        order(eu, "o-1");
        runJob(Replica.builder("backup"), LONG);
        try (Replica empty = shop("eu");
                GossipNode node = GossipNode.builder(empty).start()) {
            order(empty, "o-2");
            String seed = node.address().toString();
            try (Replica job = Replica.builder("backup").open()) {
                assertThrows(IllegalStateException.class, () -> backUp(job, seed, 1, folder, today, LONG));
            }
            try (Replica job = Replica.builder("backup").open()) {
                backUp(job, seed, 1, folder, today.plusDays(1), LONG);
            }
        }
        assertEquals(Set.of(new Order("o-1")), restored());
        today = today.plusDays(1);
        assertEquals(Set.of(new Order("o-2")), restored());
    }

    private void assertFails(ReplicaBuilder job) throws Exception {
        byte[] before = Files.readAllBytes(backup());
        CompletionException failure = assertThrows(CompletionException.class, () -> runJob(job, SHORT));
        assertInstanceOf(TooFewPeersException.class, failure.getCause());
        assertArrayEquals(before, Files.readAllBytes(backup()));
    }

    private void runJob(ReplicaBuilder job, Duration timeout) throws InterruptedException {
        try (Replica replica = job.open()) {
            backUp(replica, first.address().toString(), 2, folder, today, timeout);
        }
    }

    private static void backUp(Replica replica, String seed, int nodes, Path folder, LocalDate today, Duration timeout)
            throws InterruptedException {
        // snippet: backup-job
        var node = GossipNode.builder(replica).seeds(seed).joinOnly().start();
        try {
            node.awaitData(timeout);
            node.catchUp(nodes, timeout).join(); // throws unless that many nodes answer
            replica.exportTo(folder.resolve("shop-" + today + ".crdt"));
        } finally {
            node.leave();
        }
        // end
    }

    private ReplicaBuilder jobWithAStorage() {
        return Replica.builder("backup").storage(DurableStorage.open(folder.resolve("job")));
    }

    private Set<Order> restored() {
        try (Replica replica = shop("restored")) {
            replica.importFrom(backup());
            return replica.<Order>set("orders").snapshot();
        }
    }

    private Path backup() {
        return folder.resolve("shop-" + today + ".crdt");
    }

    private static void order(Replica replica, String id) {
        replica.<Order>set("orders").add(new Order(id));
    }

    private static Replica shop(String name) {
        return Replica.builder(name)
                .codec(Codec.builder().register(Order.class, 100).build())
                .open();
    }
}
