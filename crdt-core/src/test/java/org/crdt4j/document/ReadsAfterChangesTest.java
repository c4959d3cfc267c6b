// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.sequence.KeyOrder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The maps and lists of a record share their parts with earlier reads, and still equal those that a new replica builds. */
@Tag("slow")
final class ReadsAfterChangesTest {

    private static final int IDS = 30;

    enum Size {
        SMALL,
        MEDIUM,
        LARGE
    }

    record Seat(int number) {}

    @MergeAs(Kind.DOCUMENT)
    record Task(int id, String title, int hours) {
        Task {
            if (hours < 0) {
                throw new IllegalArgumentException("hours");
            }
        }
    }

    record Plan(
            @MergeById("id") List<Task> tasks,
            @MergeByKey Map<String, Task> byOwner,
            @MergeByKey Map<Seat, String> guests,
            @MergeByKey(MapKind.QUANTITIES) Map<Size, Integer> stock,
            @MergeAs(Kind.LIST) List<String> lines) {

        static Plan of(List<Task> tasks) {
            return new Plan(tasks, Map.of(), Map.of(), Map.of(), List.of());
        }
    }

    private static List<Task> tasks(int count) {
        return IntStream.range(0, count).mapToObj(id -> new Task(id, "Task", 1)).toList();
    }

    @Test
    void afterMergesRollbacksAndCompaction_readsAndReportsEqualThoseOfANewReplica() {
        for (int seed = 0; seed < Scale.of(10); seed++) {
            try (Replica ann = Replica.builder("ann").open();
                    Replica bob = Replica.builder("bob").open()) {
                simulate(ann, bob, new Random(seed), "seed " + seed);
            }
        }
    }

    private static void simulate(Replica ann, Replica bob, Random random, String seed) {
        ann.document("plan").write(Plan.of(tasks(IDS / 2)));
        send(ann, bob);
        Plan[] heard = {bob.document("plan").read(Plan.class)};
        bob.record("plan", Plan.class).onChange(change -> {
            heard[0] = change.before().orElseThrow().equals(heard[0])
                    ? change.after().orElseThrow()
                    : Plan.of(List.of());
        });
        Plan earlier = heard[0];
        for (int step = 0; step < 40; step++) {
            Replica writer = random.nextBoolean() ? ann : bob;
            ReplicatedDocument plan = writer.document("plan");
            switch (random.nextInt(8)) {
                case 0 -> send(writer, writer == ann ? bob : ann);
                case 1 -> rollBack(writer, random);
                case 2 -> plan.write(earlier, changed(earlier, random));
                case 3, 4 -> plan.update(it -> changeByPath(it, random));
                case 5 -> compact(ann, bob);
                default -> {
                    Plan wanted = changed(plan.read(Plan.class), random);
                    plan.updateOrCreate(Plan.class, _ -> wanted);
                    assertEquals(wanted.tasks(), plan.read(Plan.class).tasks(), seed);
                    assertEquals(wanted.lines(), plan.read(Plan.class).lines(), seed);
                }
            }
            if (random.nextInt(3) > 0) {
                String text = earlier.toString();
                assertReadsLikeANewReplica(ann, seed);
                Plan read = assertReadsLikeANewReplica(bob, seed);
                assertEquals(read.toString(), heard[0].toString(), seed);
                assertEquals(text, earlier.toString(), seed);
                earlier = random.nextBoolean() ? read : earlier;
            }
        }
    }

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    private static void compact(Replica ann, Replica bob) {
        send(ann, bob);
        send(bob, ann);
        ann.compact(List.of(ann.version(), bob.version()));
        bob.compact(List.of(ann.version(), bob.version()));
    }

    private static void rollBack(Replica replica, Random random) {
        assertThrows(
                UnsupportedOperationException.class,
                () -> replica.update(transaction -> {
                    ReplicatedDocument plan = transaction.document("plan");
                    plan.updateOrCreate(Plan.class, it -> changed(it, random));
                    plan.update(it -> changeByPath(it, random));
                    plan.read(Plan.class).guests().clear();
                }));
    }

    private static Plan assertReadsLikeANewReplica(Replica replica, String seed) {
        try (Replica fresh = Replica.builder("fresh").open()) {
            replica.deltasSince(VersionVector.empty()).forEach(fresh::receive);
            Plan expected = fresh.document("plan").read(Plan.class);
            Plan read = replica.document("plan").read(Plan.class);
            assertEquals(expected.toString(), read.toString(), seed); // this compares the order of the keys too
            assertEquals(expected, read, seed);
            List<Integer> ids = read.tasks().stream().map(Task::id).toList();
            List<Integer> ordered = fresh
                    .document("plan")
                    .read(it -> StoredItems.namesIn(
                            (Document) it.at("tasks").live(Kind.DOCUMENT).orElseThrow()))
                    .stream()
                    .map(Integer::valueOf)
                    .filter(ids::contains)
                    .toList();
            assertEquals(ordered, ids, seed);
            return read;
        }
    }

    @SuppressWarnings("JdkObsolete") // an application may pass a list without random access
    private static Plan changed(Plan plan, Random random) {
        List<Task> tasks = new ArrayList<>(plan.tasks());
        Map<String, Task> byOwner = new HashMap<>(plan.byOwner());
        Map<Seat, String> guests = new HashMap<>(plan.guests());
        Map<Size, Integer> stock = new HashMap<>(plan.stock());
        List<String> lines = new ArrayList<>(plan.lines());
        for (int left = random.nextInt(25) == 0 ? 250 : 1 + random.nextInt(4); left > 0; left--) {
            int id = random.nextInt(IDS);
            int index = random.nextInt(tasks.size());
            switch (random.nextInt(10)) {
                case 0 -> tasks.removeIf(task -> task.id() == id && tasks.size() > 10);
                case 1 -> tasks.add(random.nextInt(tasks.size()), tasks.remove(index));
                case 2 -> tasks.set(index, new Task(tasks.get(index).id(), "Edited " + id, id));
                case 3 -> tasks.add(index, new Task(IDS + random.nextInt(1 << 30), "New", 1));
                case 4 -> byOwner.put("owner " + id % 9, new Task(id, "Owned", id));
                case 5 -> byOwner.remove("owner " + id % 9);
                case 6 -> guests.compute(new Seat(id), (_, guest) -> guest == null ? "Guest" : null);
                case 7 -> stock.put(Size.values()[id % 3], id % 4);
                case 8 -> lines.add(random.nextInt(lines.size() + 1), "line " + id % 7);
                default -> lines.remove("line " + id % 7);
            }
        }
        return new Plan(random.nextBoolean() ? tasks : new LinkedList<>(tasks), byOwner, guests, stock, lines);
    }

    /* This also hides items and entries, takes the places of items, and adds copies of places as release 0.3.0 did. */
    private static void changeByPath(Document plan, Random random) {
        int id = random.nextInt(IDS / 2);
        RecordList<Task> tasks = plan.at("tasks").records(Task.class, "id");
        Place order = plan.at("tasks", StoredItems.ORDER.name());
        switch (random.nextInt(12)) {
            case 0 -> tasks.remove(id);
            case 1, 2 -> tasks.moveBefore(id, random.nextInt(IDS / 2));
            case 3, 4 -> plan.at("tasks", "" + id, "hours").assign(random.nextInt(3) - 1);
            case 5, 6 -> plan.at("byOwner", "owner " + id % 9, "hours").assign(random.nextInt(3) - 1);
            case 7 -> plan.at("guests", "" + id).assign("By path");
            case 8 -> plan.at("guests").remove();
            case 9 -> plan.at("stock", Size.values()[id % 3].name()).increment(random.nextInt(5) - 2);
            case 10 -> order.updateMovableList(list -> new KeyOrder(list).drop("" + id));
            default -> order.updateMovableList(list -> list.add(random.nextInt(list.size() + 1), "" + id));
        }
    }

    @Test
    void itemWithTheIdOfAnUnchangedOne_isRefused() {
        Document document = new Document();
        document.write(Plan.of(tasks(5)));
        for (int id : new int[] {0, 4, 7}) {
            List<Task> more = new ArrayList<>(document.read(Plan.class).tasks());
            more.add(2, new Task(id, "Twice", 1));
            more.add(new Task(7, "New", 1));
            assertThrows(IllegalArgumentException.class, () -> document.write(Plan.of(more)));
        }
        assertEquals(tasks(5), document.read(Plan.class).tasks());
    }

    record Names(@MergeByKey Map<String, Integer> all) {}

    @Test
    void keysWithOneHashCode_areWrittenSentAndFound() {
        Map<String, Integer> all = new HashMap<>();
        for (int bits = 0; bits < 2_048; bits++) {
            String binary = Integer.toBinaryString(2_048 + bits);
            all.put(binary.replace("0", "Aa").replace("1", "BB"), bits);
        }
        try (Replica ann = Replica.builder("ann").open();
                Replica bob = Replica.builder("bob").open()) {
            ann.document("names").write(new Names(all));
            send(ann, bob);
            Map<String, Integer> read = bob.document("names").read(Names.class).all();
            all.forEach((key, value) -> assertEquals(value, read.get(key)));
            assertNull(read.get("Aa".repeat(12)));
        }
    }

    @Test
    void keyOfAnotherClass_isAbsent_andTheMapCannotBeChanged() {
        Map<Seat, String> guests = new HashMap<>();
        IntStream.range(0, 200).forEach(number -> guests.put(new Seat(number), "Guest"));
        Document document = new Document();
        document.write(new Plan(List.of(), Map.of(), guests, Map.of(), List.of()));
        Map<?, ?> read = document.read(Plan.class).guests();
        assertEquals("Guest", read.get(new Seat(7)));
        assertFalse(read.containsKey(7));
        assertFalse(read.containsKey(null));
        assertEquals(guests, read);
        assertEquals(guests.hashCode(), read.hashCode());
        assertThrows(UnsupportedOperationException.class, () -> read.remove(new Seat(7)));
        assertThrows(
                UnsupportedOperationException.class,
                () -> read.entrySet().iterator().next().setValue(null));
    }
}
