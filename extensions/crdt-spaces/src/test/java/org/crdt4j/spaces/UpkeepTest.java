// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What spaces do by themselves: snapshots, compaction and expiry. */
@Tag("slow")
final class UpkeepTest {

    private final AtomicLong millis =
            new AtomicLong(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());
    private final InstantSource clock = () -> Instant.ofEpochMilli(millis.get());
    private final Processes processes = new Processes(new MemoryStore(clock, new SplittableRandom(1)));

    @AfterEach
    void close() {
        processes.close();
    }

    private SpacesBuilder timed(SpacesBuilder builder) {
        return builder.lease(Duration.ofDays(1_000))
                .replicas(replica -> replica.time(clock).ticker(() -> TimeUnit.MILLISECONDS.toNanos(millis.get())));
    }

    private void pass(Duration time) {
        millis.addAndGet(time.toMillis());
    }

    /* writes until the log is replaced, and returns the size of the snapshot */
    private int snapshot(Running running, String name) {
        Space space = running.space(name);
        long position = processes.store.read(name, 0).head().position();
        while (true) {
            stored(space, () -> space.register("filler").assign("x".repeat(2_000)));
            until(running.spaces().engine.snapshots::isIdle);
            Store.Snapshot made = processes.store.read(name, 0).snapshot();
            if (made != null && made.position() > position) {
                return made.data().length - 2_000;
            }
        }
    }

    @Test
    @Tag("long")
    void log_staysShort_evenIfEachProcessWritesOnce() {
        int starts = Scale.isFull() ? 200 : 110;
        for (int start = 0; start < starts; start++) {
            Running once = processes.start();
            stored(
                    once.space("ann"),
                    () -> once.space("ann").counter("x".repeat(100)).increment());
            until(once.spaces().engine.snapshots::isIdle);
            once.spaces().close();
        }

        assertTrue(processes.store.read("ann", 0).entries().size() < 100);
        assertEquals(
                starts, processes.start().space("ann").counter("x".repeat(100)).value());
    }

    @Test
    void snapshot_dropsDeletedObjects_alsoForAProcessThatHasMissedTheDeletion() {
        Running one = processes.start();
        Space ann = one.space("ann");
        stored(ann, () -> {
            for (int index = 0; index < 200; index++) {
                ann.set("cart/" + index).add("milk");
            }
        });
        Space late =
                processes.start(new Line(processes.store).deaf(), same -> same).space("ann");
        assertEquals(200, late.names("cart/", "", 999).size());
        stored(
                ann,
                () -> ann.names("cart/", "", 999).forEach(name -> ann.set(name).delete()));

        assertTrue(snapshot(one, "ann") < 300);

        stored(late, () -> late.set("cart/7").add("tea"));
        stored(ann, () -> ann.set("cart/8").add("rice"));
        for (Space each : List.of(ann, late, processes.start().space("ann"))) {
            each.refresh();
            assertEquals(List.of("cart/7", "cart/8"), each.names("cart/", "", 999));
            assertEquals(List.of("tea"), List.copyOf(each.set("cart/7").snapshot()));
        }
    }

    /** The snapshot has dropped the objects, or compacted them, before the changes of a process that was cut off arrive. */
    @Test
    void lateChanges_toWhatWasDeletedMeanwhile_mergeAsBetweenTwoReplicas() {
        Running one = processes.start(this::timed);
        for (int repeats : new int[] {1, 6_000}) { // as single changes, and folded
            String name = "ann" + repeats;
            Space ann = one.space(name);
            Running cutOff = processes.start(new Line(processes.store).deaf(), this::timed);
            Space late = cutOff.space(name);
            stored(late, () -> edit(late, "a", 1));
            ann.refresh();
            cutOff.line().cut();
            edit(late, "b", repeats);
            stored(ann, () -> deleteAll(ann));
            for (int round = 0; round < 3; round++) {
                snapshot(one, name);
                pass(Duration.ofHours(1));
            }
            cutOff.line().mend();
            stored(late, () -> {});

            Replica first = Replica.builder("first").time(clock).open();
            Replica second = Replica.builder("second").time(clock).open();
            edit(second, "a", 1);
            first.receiveAll(second.deltasSince(first.version()));
            edit(second, "b", repeats);
            deleteAll(first);
            first.receiveAll(second.deltasSince(first.version()));
            Running fresh = processes.start(this::timed);
            for (Space each : List.of(ann, late, fresh.space(name))) {
                each.refresh();
                assertEquals(values(first), values(each));
            }
            assertEquals(
                    0, fresh.spaces().stats().behind() + one.spaces().stats().behind());
        }
    }

    private static void edit(ReplicaObjects objects, String item, int increments) {
        objects.text("text").append(item);
        objects.movableList("list").add(item);
        objects.map("map").put(item, item);
        objects.counterMap("counts").increment("key", 3);
        objects.lastWriterWinsSet("set").add(item);
        for (int count = 0; count < increments; count++) {
            objects.counter("counter").increment();
        }
    }

    private static void deleteAll(ReplicaObjects objects) {
        objects.text("text").delete();
        objects.movableList("list").delete();
        objects.map("map").delete();
        objects.counterMap("counts").delete();
        objects.lastWriterWinsSet("set").remove("a");
        objects.counter("counter").delete();
    }

    private static String values(ReplicaObjects objects) {
        return List.of(
                        objects.text("text"),
                        objects.movableList("list").snapshot(),
                        objects.map("map").snapshot(),
                        objects.counterMap("counts").snapshot(),
                        objects.lastWriterWinsSet("set").snapshot(),
                        objects.counter("counter").value())
                .toString();
    }

    @Test
    @Tag("long")
    void traces_leaveTheSnapshotAndTheLoadedSpace_ifTheApplicationForgets() {
        UnaryOperator<SpacesBuilder> settings = builder -> timed(builder).forgetAfter(Duration.ofDays(7));
        assertTrue(sizeAfterRemovals("early", settings, 5) > 3_000);
        assertTrue(sizeAfterRemovals("ann", settings, 10) < 1_500);

        Space ann = processes.start(settings).space("ann");
        assertTrue(ann.explain("set").orElseThrow().bytes() < 100);
        assertTrue(ann.explain("text").orElseThrow().bytes() < 300);
        assertEquals(1, ann.lastWriterWinsSet("set").size());
    }

    @Test
    void traces_stay_byDefault_andIfCompactionIsSwitchedOff() {
        int days = Scale.isFull() ? 30 : 10;
        assertTrue(sizeAfterRemovals("ann", this::timed, days) > 3_000);
        assertTrue(sizeAfterRemovals(
                        "bob",
                        builder -> timed(builder)
                                .forgetAfter(Duration.ofDays(7))
                                .replicas(replica -> replica.autoCompaction(false)),
                        days)
                > 3_000);
    }

    /* Each day another process types a little, so the text is never at rest and no process remembers anything. */
    private int sizeAfterRemovals(String name, UnaryOperator<SpacesBuilder> settings, int days) {
        for (int day = 0; day < days; day++) {
            Running today = processes.start(settings);
            Space space = today.space(name);
            int removals = day == 0 ? 300 : 0;
            stored(space, () -> {
                for (int index = 0; index < removals; index++) {
                    space.lastWriterWinsSet("set").add("item " + index);
                    space.lastWriterWinsSet("set").remove("item " + (index - 1));
                    space.text("text").insert(0, "x");
                    space.text("text").delete(0, 1);
                }
                space.text("text").append("y");
            });
            until(today.spaces().engine.snapshots::isIdle);
            today.spaces().close();
            pass(Duration.ofDays(1));
        }
        /* The first snapshot drops the traces, and the second one also the record of their age. */
        Running before = processes.start(settings);
        snapshot(before, name);
        before.spaces().close();
        pass(Duration.ofDays(1));
        Running last = processes.start(settings);
        int size = snapshot(last, name);
        last.spaces().close();
        return size;
    }

    @Test
    void objectPastItsTimeToLive_isGoneAtTheNextLoad() {
        Duration hour = Duration.ofHours(1);
        Running first = processes.start(builder -> timed(builder).timeToLive("cart", hour));
        first.space("ann").set("cart").add("milk");
        first.space("ann").set("wishes").add("tea");
        first.spaces().close();
        pass(hour.dividedBy(2));
        Running second = processes.start(builder -> timed(builder).timeToLive("cart", hour));
        assertEquals(List.of("cart", "wishes"), second.space("ann").names("", "", 9));
        second.spaces().close();

        pass(hour);

        Running third = processes.start(builder -> timed(builder).timeToLive("cart", hour));
        assertEquals(List.of("wishes"), third.space("ann").names("", "", 9));
    }

    @Test
    void changeThatIsStoredAfterTheExpiry_keepsTheObject() {
        UnaryOperator<SpacesBuilder> settings = builder -> timed(builder).timeToLive("cart", Duration.ofHours(1));
        Running first = processes.start(settings);
        first.space("ann").counterMap("cart").increment("milk", 2);
        first.spaces().close();
        pass(Duration.ofMinutes(50));
        Running writer = processes.start(settings);
        assertEquals(2, writer.space("ann").counterMap("cart").get("milk"));
        writer.line().cut();
        writer.space("ann").counterMap("cart").increment("milk");
        pass(Duration.ofMinutes(20));
        Running other = processes.start(settings);
        Space ann = other.space("ann");
        assertEquals(List.of(), ann.names("", "", 9));
        stored(ann, () -> ann.register("seen").assign("yes"));

        writer.line().mend();

        until(() -> ann.counterMap("cart").get("milk") == 3);
        assertEquals(
                3, processes.start(settings).space("ann").counterMap("cart").get("milk"));
    }

    @Test
    void entryOfAnExpiringMap_leavesALoadedSpace_andItsListenerHearsThat() {
        Space ann = processes.start(this::timed).space("ann");
        List<Object> heard = new CopyOnWriteArrayList<>();
        ann.expiringMap("online").put("phone", true, Duration.ofSeconds(5));
        ann.onChange("online", heard::add);

        pass(Duration.ofMinutes(5));

        until(() -> !heard.isEmpty());
        assertTrue(ann.expiringMap("online").isEmpty());
    }

    @Test
    void processWhoseClockIsBehind_seesAndOverwritesWhatIsStored() {
        Running ahead = processes.start(builder ->
                builder.replicas(replica -> replica.time(() -> clock.instant().plus(Duration.ofHours(3)))));
        Running behind = processes.start(this::timed);
        stored(ahead.space("ann"), () -> ahead.space("ann").register("name").assign("Anne"));
        Space ann = behind.space("ann");

        assertEquals(Optional.of("Anne"), ann.register("name").value());
        stored(ann, () -> ann.register("name").assign("Ann"));
        snapshot(behind, "ann");

        assertEquals(Optional.of("Ann"), ann.register("name").value());
        assertEquals(
                Optional.of("Ann"),
                processes.start(this::timed).space("ann").register("name").value());
    }
}
