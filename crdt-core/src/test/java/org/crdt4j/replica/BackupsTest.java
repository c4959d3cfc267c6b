// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.exchange.Backups;
import org.crdt4j.replica.exchange.ExchangeFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that has had a node never replaces an export with changes that it lacks. */
final class BackupsTest {
    private final List<Replica> replicas = new ArrayList<>();
    private final Replica eu = withNode(Replica.builder("eu"));
    private final Replica us = withNode(Replica.builder("us"));

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        replicas.forEach(Replica::close);
    }

    private Replica open(ReplicaBuilder builder) {
        replicas.add(builder.open());
        return replicas.getLast();
    }

    private Replica withNode(ReplicaBuilder builder) {
        Replica replica = open(builder);
        replica.parts().attachNode(() -> true);
        return replica;
    }

    private Path file() {
        return folder.resolve("shop");
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    private static Set<Object> ordersIn(Path file) {
        try (Replica reader = Replica.builder("reader").open()) {
            reader.importFrom(file);
            return reader.set("orders").snapshot();
        }
    }

    private String refusalAt(Replica replica) throws IOException {
        byte[] before = Files.readAllBytes(file());
        String message = assertThrows(IllegalStateException.class, () -> replica.exportTo(file()))
                .getMessage();
        assertArrayEquals(before, Files.readAllBytes(file()));
        assertFalse(Files.exists(folder.resolve("shop.part")));
        return message;
    }

    @Test
    void replicaThatIsBehind_keepsTheFileAndItsOwnExport_untilItHasCaughtUp() throws IOException {
        eu.set("orders").add(1);
        send(eu, us);
        eu.set("orders").add(2);
        eu.exportTo(file());
        us.set("orders").add(3);

        String message = refusalAt(us);

        assertTrue(message.contains("shop.incomplete") && message.contains("caught up"), message);
        assertEquals(Set.of(1, 3), ordersIn(folder.resolve("shop.incomplete")));
        send(eu, us);
        us.exportTo(file());
        assertEquals(Set.of(1, 2, 3), ordersIn(file()));
    }

    @Test
    void emptyCluster_keepsTheFile_untilItImportsOrDeletesIt() throws IOException {
        eu.set("orders").add(1);
        eu.exportTo(file());

        refusalAt(us);
        us.importFrom(file());
        us.exportTo(file());
        assertEquals(Set.of(1), ordersIn(file()));

        Files.delete(file());
        withNode(Replica.builder("tenant")).exportTo(file());
        assertEquals(Set.of(), ordersIn(file()));
    }

    @Test
    void replicaWhoseNodeHasStopped_keepsTheFile_andOneWithoutANodeReplacesIt() throws IOException {
        eu.set("orders").add(1);
        eu.exportTo(file());
        Replica job = open(Replica.builder("job"));
        job.parts().attachNode(() -> true).stop();

        refusalAt(job);

        open(Replica.builder("tool")).exportTo(file());
        assertEquals(Set.of(), ordersIn(file()));
    }

    @Test
    void fileThatNoReplicaCanImport_isReplaced() throws IOException {
        eu.set("orders").add(1);
        eu.exportTo(file());
        byte[] whole = Files.readAllBytes(file());
        byte[] damaged = whole.clone();
        damaged[damaged.length / 2] ^= 1;

        for (byte[] content : List.of(new byte[0], new byte[100], Arrays.copyOf(whole, whole.length - 1), damaged)) {
            Files.write(file(), content);
            us.exportTo(file());
            assertEquals(Set.of(), ordersIn(file()));
        }
    }

    @Test
    void exportOfANewerRelease_isKept() throws IOException {
        eu.exportTo(file());
        byte[] content = Files.readAllBytes(file());
        content["CRDT4JX".length()]++;
        Files.write(file(), content);

        assertTrue(refusalAt(eu).contains("newer release"));
    }

    @Test
    void exportWithMessagesBeyondTheOwnLimits_isKept() throws IOException {
        eu.set("orders").add("x".repeat(200_000));
        eu.exportTo(file());
        Limits low = Limits.defaults().withMaxValueBytes(10_000).withMaxMessageBytes(100_000);

        refusalAt(withNode(
                Replica.builder("small").codec(Codec.builder().limits(low).build())));
    }

    @Test
    void exportOfSingleEvents_isKept() throws IOException {
        eu.text("notes").append("x");
        ExchangeFile.write(file(), ClassLayouts.NONE, eu.deltasSince(VersionVector.empty())::forEach);

        refusalAt(us);
    }

    @Test
    void exportThatEndsAfterALaterOne_leavesThatFile() throws IOException {
        Path part = folder.resolve("slow");
        eu.set("orders").add(1);
        ExchangeFile.Placement slow = new Backups(Codec.standard(), eu::version).begin("");
        eu.exportTo(part);
        eu.set("orders").add(2);
        eu.exportTo(file());

        slow.place(part, file());

        assertEquals(Set.of(1, 2), ordersIn(file()));
        assertFalse(Files.exists(part));
    }

    @Test
    void fileThatAnotherReplicaWritesDuringTheExport_isKept() {
        Path part = folder.resolve("slow");
        ExchangeFile.Placement slow = new Backups(Codec.standard(), us::version).begin("");
        us.exportTo(part);
        eu.set("orders").add(1);
        eu.exportTo(file());

        assertThrows(IllegalStateException.class, () -> slow.place(part, file()));

        assertEquals(Set.of(1), ordersIn(file()));
    }

    @Test
    void anyHistory_refusesExactlyTheExportsThatLackChanges() throws IOException {
        for (long seed : Scale.seeds(2, 30)) {
            Files.deleteIfExists(file());
            play(seed);
        }
    }

    private void play(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Replica> cluster = List.of("a", "b", "c").stream()
                .map(name -> withNode(Replica.builder(name).retention(Duration.ZERO)))
                .toList();
        VersionVector inFile = VersionVector.empty();
        for (int step = 0; step < 60; step++) {
            Replica replica = cluster.get(random.nextInt(3));
            String name = "set-" + random.nextInt(3);
            switch (random.nextInt(8)) {
                case 0 -> replica.set(name).add(step);
                case 1 -> replica.set(name).delete();
                case 2 ->
                    replica.update(tx ->
                            List.of("from", "to").forEach(it -> tx.counter(it).increment()));
                case 3, 4, 5 ->
                    cluster.stream().filter(peer -> !peer.equals(replica)).forEach(peer -> send(peer, replica));
                default -> {
                    if (replica.version().covers(inFile)) {
                        replica.exportTo(file());
                        inFile = replica.version();
                    } else {
                        assertThrows(IllegalStateException.class, () -> replica.exportTo(file()), "seed " + seed);
                    }
                }
            }
        }
    }
}
