// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.replica.store.ReplicaState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is kept for arrays and beans is counted and freed, and an update allocates nothing for those that it leaves alone. */
@Tag("slow")
@SuppressWarnings({"ArrayRecordComponent", "JavaUtilDate"})
final class MutableValueCostsTest {

    static final class Sensor {
        double value = 0.5;
        List<String> faults;
        transient Object owner;

        List<String> getFaults() {
            if (faults == null) {
                faults = new ArrayList<>();
            }
            return faults;
        }
    }

    record Job(int id, double share, Date due) {}

    record Site(
            @MergeAs(Kind.COUNTER) int visits,
            @MergeByKey Map<Integer, Sensor> sensors,
            @MergeById("id") List<Job> jobs,
            @MergeAs(Kind.REGISTER) List<float[]> samples) {

        static Site of(int size) {
            return new Site(
                    0,
                    IntStream.range(0, size).boxed().collect(Collectors.toMap(key -> key, key -> new Sensor())),
                    listOf(size, id -> new Job(id, 0.5, new Date(id))),
                    listOf(size, id -> new float[2]));
        }

        Site visited() {
            return new Site(visits + 1, sensors, jobs, samples);
        }
    }

    record Image(byte[] pixels) {}

    record Probe(Sensor sensor) {}

    private final Codec codec = Codec.builder()
            .register(Sensor.class, 100)
            .register(Date.class, 101, Date::getTime, (Long time) -> new Date(time))
            .build();

    private static <T> List<T> listOf(int size, IntFunction<T> element) {
        return IntStream.range(0, size).mapToObj(element).toList();
    }

    private Replica open() {
        return Replica.builder("site").codec(codec).open();
    }

    @Test
    void smallUpdate_allocatesNothingForOtherValues_evenIfTheyWereLookedAt() {
        long small = bytesOfUpdate(10);
        long large = bytesOfUpdate(1_010);

        assertTrue(large - small < 4_000, () -> small + " bytes, and " + large + " with 3,000 further values");
    }

    private long bytesOfUpdate(int size) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Replica replica = open()) {
            ReplicatedDocument site = replica.document("site");
            site.write(Site.of(size));
            site.read(Site.class).sensors.values().forEach(Sensor::getFaults);
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 5; round++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                site.updateOrCreate(Site.class, Site::visited);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            return least;
        }
    }

    @Test
    void twins_areCountedByTheReadAndByTheMeasurement() {
        try (Replica replica = open()) {
            replica.document("image").write(new Image(new byte[300_000]));
            replica.document("site").write(new Site(0, Map.of(), List.of(), listOf(1_000, id -> new float[2])));
            ReplicaState state = replica.state();
            ReplicaHeap.dropKeptReads(replica);
            long without = ReplicaHeap.of(replica);

            replica.document("image").read(Image.class);
            replica.document("site").read(Site.class);

            long measured = ReplicaHeap.of(replica) - without;
            long counted = state.takeKeptBytes();
            assertTrue(measured > 300_000 + 1_000 * (24 + 56), () -> measured + " bytes measured");
            assertTrue(counted >= measured && state.twinBytes() > 300_000, () -> counted + " of " + measured);
            ReplicaHeap.dropKeptReads(replica);
            assertEquals(0, state.twinBytes());
        }
    }

    @Test
    void closedReplica_keepsNoStoredValue_althoughARecordIsStillHeld() {
        List<WeakReference<Object>> stored = new ArrayList<>();
        Image image = readAndClose(stored);

        System.gc();

        assertNull(stored.get(0).get());
        assertEquals(3, image.pixels.length);
    }

    private Image readAndClose(List<WeakReference<Object>> stored) {
        try (Replica replica = open()) {
            ReplicatedDocument document = replica.document("image");
            document.write(new Image(new byte[3]));
            stored.add(new WeakReference<>(
                    document.read(it -> it.at("pixels").<byte[]>value().orElseThrow())));
            return document.read(Image.class);
        }
    }

    @Test
    void replacedBean_isFreed_althoughItsTransientFieldLeadsBackToIt() {
        try (Replica replica = open()) {
            WeakReference<Sensor> first = writeSensorThatOwnsItself(replica.document("probe"));
            for (int round = 0; round < 2; round++) {
                Sensor next = new Sensor();
                next.value = round;
                replica.document("probe").write(new Probe(next));
            }

            System.gc();

            assertNull(first.get());
        }
    }

    @Test
    void beanThatIsWrittenAgain_keepsItsTransientField_afterItsFirstCopyWasFreed() {
        Document document = new Document();
        Sensor first = new Sensor();
        first.owner = first;
        Sensor second = new Sensor();
        second.value = 1;
        document.write(new Probe(first));
        document.write(new Probe(second));

        System.gc();
        document.write(new Probe(first));

        assertNotNull(document.read(Probe.class).sensor().owner);
    }

    private static WeakReference<Sensor> writeSensorThatOwnsItself(ReplicatedDocument document) {
        Sensor sensor = new Sensor();
        sensor.owner = sensor;
        document.write(new Probe(sensor));
        assertEquals(new Probe(sensor), document.read(Probe.class));
        return new WeakReference<>(sensor);
    }
}
