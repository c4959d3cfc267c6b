// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's directory is copied while the node runs. Later the copy is restored in place, and the node writes before it meets a peer. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RestoredBackupTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int WRITES = 40;

    private final Transport transport = new InMemoryNetwork(new Random(1)).transport();

    @TempDir
    Path directory;

    private GossipNode start(Replica replica, String... seeds) {
        return LiveNodes.patient(replica)
                .transport(transport)
                .seeds(seeds)
                .interval(Duration.ofMillis(20), Duration.ofMillis(100))
                .reconnect(Duration.ofMillis(10), Duration.ofMillis(50))
                .start();
    }

    private Replica open() {
        return Replica.builder("us").storage(DurableStorage.open(directory)).open();
    }

    private static void write(Replica replica, String what) {
        for (int number = 0; number < WRITES; number++) {
            replica.set("orders").add(what + number);
            replica.pnCounter("sold").increment();
            replica.counter("stock").increment(2);
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // only a container; never compared
    private record Content(byte[] bytes, FileTime time) {}

    private Map<Path, Content> copy() throws IOException {
        Map<Path, Content> copy = new LinkedHashMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                copy.put(file, new Content(Files.readAllBytes(file), Files.getLastModifiedTime(file)));
            }
        }
        return copy;
    }

    private void putBack(Map<Path, Content> copy) throws IOException {
        for (Path file : this.copy().keySet()) {
            if (!copy.containsKey(file)) {
                Files.delete(file);
            }
        }
        for (Map.Entry<Path, Content> file : copy.entrySet()) {
            Files.write(file.getKey(), file.getValue().bytes);
            Files.setLastModifiedTime(file.getKey(), file.getValue().time);
        }
    }

    private static void assertAll(int lives, Replica... replicas) throws InterruptedException {
        assertWrites(lives, replicas);
        for (Replica replica : replicas) {
            assertEquals(0, replica.stats().divergences());
        }
    }

    private static void assertRepaired(int lives, Replica back, Replica peer) throws InterruptedException {
        Await.until(
                "both have all orders",
                () -> Stream.of(back, peer).allMatch(each -> each.set("orders").size() == lives * WRITES));
        assertWrites(lives, back, peer);
        assertEquals(1, back.stats().divergences());
    }

    private static void assertWrites(int lives, Replica... replicas) throws InterruptedException {
        for (Replica one : replicas) {
            for (Replica other : replicas) {
                assertTrue(one.await(other.version(), TIMEOUT));
            }
        }
        long writes = (long) lives * WRITES;
        for (Replica replica : replicas) {
            assertEquals(writes, replica.set("orders").size());
            assertEquals(writes, replica.pnCounter("sold").value());
            assertEquals(2 * writes, replica.counter("stock").value());
        }
    }

    @Test
    void whatWasWrittenBeforeAndAfter_isAllThere() throws Exception {
        Replica eu = Replica.builder("eu").open();
        try (GossipNode euNode = start(eu)) {
            String seed = euNode.address().toString();
            Replica us = open();
            GossipNode usNode = start(us, seed);
            write(us, "old");
            Map<Path, Content> backup = copy();
            write(us, "later");
            assertAll(2, us, eu);
            usNode.close();
            us.close();
            for (int life = 3; life < 6; life++) { // the same backup is restored several times
                putBack(backup);
                Replica back = open();
                write(back, "life" + life);
                try (GossipNode backNode = start(back, seed)) {
                    assertTrue(backNode.awaitPeers(1, TIMEOUT));
                    if (OS.WINDOWS.isCurrentOs()) { // the storage cannot notice the restore, so the replicas have to
                        assertRepaired(life, back, eu);
                    } else {
                        assertAll(life, back, eu);
                    }
                }
                back.close();
            }
        }
        eu.close();
    }

    /* a storage that cannot tell that it is an earlier state */
    private static Storage copyOf(Storage storage) {
        Storage copy = new InMemoryStorage();
        copy.replaceBy(storage.loadSnapshot().orElseThrow());
        storage.loadRecords().forEach(copy::append);
        return copy;
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "1, 1", "1, 2"})
    void restoreThatTheStorageDoesNotNotice_isRepairedAtTheFirstContact(int before, int after) throws Exception {
        Storage disk = new InMemoryStorage();
        Replica us = Replica.builder("us").storage(disk).open();
        write(us, "old");
        Replica back = Replica.builder("us").storage(copyOf(disk)).open();
        IntStream.range(0, before).forEach(round -> write(us, "later" + round));
        Replica eu = Replica.builder("eu").open();
        us.deltasSince(eu.version()).forEach(eu::receive);
        CountDownLatch complete = new CountDownLatch((1 + before + after) * WRITES);
        eu.<String>set("orders")
                .onChange(
                        first -> first.forEach(order -> complete.countDown()),
                        change -> change.change().added().forEach(order -> complete.countDown()));
        try (GossipNode backNode = start(back)) {
            IntStream.range(0, after).forEach(round -> write(back, "restored" + round));
            try (GossipNode euNode = start(eu, backNode.address().toString())) {
                assertTrue(euNode.awaitPeers(1, TIMEOUT));
                assertTrue(complete.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
                assertWrites(1 + before + after, back, eu);
            }
        }
        assertEquals(1, back.stats().divergences());
    }

    @Test
    void otherValuesUnderTheSameEvents_areFoundByTheAuditsOfTwoOtherNodes() throws Exception {
        List<Replica> witnesses = new ArrayList<>();
        CountDownLatch merged = new CountDownLatch(2);
        for (String order : List.of("first", "second")) {
            Replica twin = Replica.builder("us").parts().id(ReplicaId.of(1)).open();
            twin.set("orders").add(order);
            Replica witness = Replica.builder(order).open();
            twin.deltasSince(witness.version()).forEach(witness::receive);
            witness.set("orders").onChange(change -> {
                if (!change.change().added().isEmpty()) {
                    merged.countDown();
                }
            });
            witnesses.add(witness);
        }
        try (GossipNode one = start(witnesses.get(0));
                GossipNode other = start(witnesses.get(1), one.address().toString())) {
            assertTrue(other.awaitPeers(1, TIMEOUT));
            assertTrue(merged.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        }
        witnesses.forEach(witness ->
                assertEquals(Set.of("first", "second"), witness.set("orders").snapshot()));
    }
}
