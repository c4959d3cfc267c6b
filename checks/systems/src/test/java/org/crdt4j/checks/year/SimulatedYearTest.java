// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.year;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;

/**
 * A year of three replicas with a storage that forget after a week, on virtual time. The test does what their nodes would, and nothing that an
 * operator would. It prints the figures that it measures.
 */
@Tag("long")
final class SimulatedYearTest {

    private static final long SEED = 39;
    private static final long START = Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();
    private static final int ROUNDS_A_DAY = 2;
    private static final int STEPS_A_ROUND = 8;
    private static final int LEAVES = 100;
    private static final int RETURNS = 130;
    private static final int BACKUP = 180;
    private static final int RESTORE = 200;
    private static final Set<Integer> MEASURED = Set.of(36, 99, 129, 150, 210, 360);

    /* what a killed process may cost for good: its identity stays in the objects that it has changed */
    private static final long HEAP_OF_A_POD = 300;
    private static final long BYTES_OF_A_POD = 130;

    /* what a deleted operation-based object costs for good: its name and its generation */
    private static final long HEAP_OF_A_NAME = 40;
    private static final long BYTES_OF_A_NAME = 90;

    private record Size(long heap, long disk, long newcomer) {}

    private final Random random = new Random(SEED);
    private final Churn churn = new Churn(random);
    private final AtomicLong millis = new AtomicLong();
    private final InMemoryStorage diskOfEu = new InMemoryStorage();
    private final InMemoryStorage diskOfUs = new InMemoryStorage();
    private final InMemoryStorage backup = new InMemoryStorage();
    private final Replica eu = open("eu", diskOfEu);
    private final Replica ship = open("ship", new InMemoryStorage());
    private Replica us = open("us", diskOfUs);
    private String lateSession = "";

    /* the clocks must not refer to the test, or it would count as the heap of a replica */
    private Replica open(String name, Storage storage) {
        AtomicLong clock = millis;
        InstantSource time = () -> Instant.ofEpochMilli(START + clock.get());
        LongSupplier ticker = () -> clock.get() * 1_000_000;
        return Replica.builder(name)
                .storage(storage)
                .forgetAfter(Duration.ofDays(7))
                .time(time)
                .ticker(ticker)
                .random(new Random(random.nextLong()))
                .open();
    }

    @Test
    void afterTenTimesTheOperations_heapDiskAndANewcomerTakeAboutTheSame() {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
        System.out.println("seed " + SEED + "\n| day | heap | snapshot | sent to a new replica |");
        Map<Integer, Size> sizes = new TreeMap<>();
        for (int day = 1; day <= 360; day++) {
            incidents(day);
            live(day);
            if (MEASURED.contains(day)) {
                Size size = measure();
                sizes.put(day, size);
                System.out.printf(
                        "| %d | %d kB | %d kB | %d kB |%n",
                        day, size.heap / 1000, size.disk / 1000, size.newcomer / 1000);
            }
        }

        checkValues();
        Size first = sizes.get(36);
        Size last = sizes.get(360);
        int days = 360 - 36;
        assertTrue(last.heap <= 1.2 * first.heap + days * (HEAP_OF_A_POD + HEAP_OF_A_NAME), sizes::toString);
        assertTrue(last.disk <= 1.2 * first.disk + days * (BYTES_OF_A_POD + BYTES_OF_A_NAME), sizes::toString);
        assertTrue(last.newcomer <= 1.2 * first.newcomer + days * (BYTES_OF_A_POD + BYTES_OF_A_NAME), sizes::toString);
    }

    private void incidents(int day) {
        if (day == LEAVES) {
            ship.text("notes").insert(100, "written at sea ");
            ship.counterMap("views").increment("at sea");
            lateSession = churn.liveSessions().get(0);
            ship.map("sessions").put(lateSession, "changed at sea, and removed later");
        } else if (day == RETURNS) {
            assertEquals(List.of(ship.id()), silentForDays());
            compare(List.of(eu, us, ship));
            assertTrue(us.text("notes").toString().contains("written at sea"));
            assertTrue(eu.compaction().lateChanges() > 0, "the ship was away for longer than the replicas remember");
            assertTrue(us.map("sessions").containsKey(lateSession));
            eu.map("sessions").remove(lateSession);
        } else if (day == BACKUP) {
            diskOfUs.loadSnapshot().ifPresent(backup::replaceBy);
            diskOfUs.loadRecords().forEach(backup::append);
        } else if (day == RESTORE) {
            us.close();
            us = open("us", new Restored(backup));
            us.text("notes").insert(100, "written after the restore ");
            us.counterMap("views").increment("after the restore");
            compare(List.of(eu, us, ship));
            assertTrue(eu.text("notes").toString().contains("written after the restore"));
        }
    }

    /* A process without a storage works for the first round of each day, and is killed. */
    private void live(int day) {
        List<Replica> present = day >= LEAVES && day < RETURNS ? List.of(eu, us) : List.of(eu, us, ship);
        Replica pod = open("pod", Storage.none());
        List<Replica> withPod = new ArrayList<>(present);
        withPod.add(pod);
        pod.parts().tick();
        talk(pod, eu, pod.parts().capabilities());
        talk(pod, eu, pod.digest());
        pod.counter("requests").increment();
        eu.operations("draft/" + day, OpText.type()).update(text -> text.insert(0, "lorem ipsum"));
        us.operations("draft/" + (day - 7), OpText.type()).delete();
        for (int round = 0; round < ROUNDS_A_DAY; round++) {
            Replica writer = present.get(random.nextInt(present.size()));
            for (int step = 0; step < STEPS_A_ROUND; step++) {
                millis.incrementAndGet();
                churn.step(writer);
            }
            millis.addAndGet(Duration.ofMinutes(1).toMillis());
            compare(round == 0 ? withPod : present);
            millis.addAndGet(
                    Duration.ofDays(1).dividedBy(ROUNDS_A_DAY).minusMinutes(1).toMillis());
            if (round == 0) {
                eu.parts().succession().retireAbsent(pod.id());
            }
        }
    }

    /* the first replica hears all, and then tells all */
    private static void compare(List<Replica> replicas) {
        Replica first = replicas.get(0);
        List<Replica> others = replicas.subList(1, replicas.size());
        replicas.forEach(each -> each.parts().tick());
        others.forEach(other -> talk(other, first, other.digest()));
        others.forEach(other -> talk(first, other, first.digest()));
        others.forEach(other -> other.compaction().report().ifPresent(report -> talk(other, first, report)));
    }

    private static void talk(Replica from, Replica to, byte[] opening) {
        record Letters(Replica from, Replica to, Iterator<byte[]> messages) {}
        Deque<Letters> open =
                new ArrayDeque<>(List.of(new Letters(from, to, List.of(opening).iterator())));
        while (!open.isEmpty()) {
            Letters next = open.removeFirst();
            next.messages.forEachRemaining(message -> open.addLast(
                    new Letters(next.to, next.from, next.to.receive(message).replies())));
        }
    }

    private Size measure() {
        eu.checkpoint();
        long newcomer = 0;
        for (Iterator<byte[]> messages = eu.messagesSince(VersionVector.empty()); messages.hasNext(); ) {
            newcomer += messages.next().length;
        }
        long heap = GraphLayout.parseInstance(eu).totalSize()
                - GraphLayout.parseInstance(diskOfEu).totalSize();
        return new Size(heap, diskOfEu.loadSnapshot().orElseThrow().length, newcomer);
    }

    private void checkValues() {
        compare(List.of(eu, us, ship));
        for (Replica replica : List.of(eu, us, ship)) {
            assertEquals(Churn.values(eu), Churn.values(replica));
            assertEquals(0, replica.stats().divergences());
        }
        assertEquals(
                Set.copyOf(churn.liveSessions()), eu.map("sessions").snapshot().keySet());
        assertEquals(churn.liveSessions().size() + 2, eu.counterMap("views").size());
        assertEquals(360, eu.counter("requests").value());
        assertFalse(eu.names().contains("cart/0"));
        assertEquals(
                7, eu.names().stream().filter(name -> name.startsWith("draft/")).count());
        assertEquals(List.of(), silentForDays());
    }

    /* The others report only twice a day, so they may lack the latest milestone. */
    private List<ReplicaId> silentForDays() {
        return eu.compaction().waitsFor().entrySet().stream()
                .filter(silence -> silence.getValue().toDays() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A storage that was set back to a backup. */
    private record Restored(InMemoryStorage storage) implements Storage {

        @Override
        public boolean mayBeEarlier() {
            return true;
        }

        @Override
        public Optional<byte[]> loadSnapshot() {
            return storage.loadSnapshot();
        }

        @Override
        public List<byte[]> loadRecords() {
            return storage.loadRecords();
        }

        @Override
        public void append(byte[] record) {
            storage.append(record);
        }

        @Override
        public void replaceBy(byte[] snapshot) {
            storage.replaceBy(snapshot);
        }

        @Override
        public void close() {
            storage.close();
        }
    }
}
