// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.document.OrElse;
import org.crdt4j.document.RecordList;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedRichText;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Cursor;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.Outliner;

/** Random users of every built-in type, alone, nested and in records. They remove much, since that is what leaves traces. */
final class TwinWorkloads {

    private static final int KEYS = 60;
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    record Card(
            @OrElse("") String title,
            @MergeAs(Kind.COUNTER) long hits,
            Set<Integer> tags,
            @MergeAs(Kind.TEXT) String body,
            @MergeAs(Kind.LIST) List<Integer> steps,
            @MergeByKey(MapKind.QUANTITIES) Map<String, Integer> cart) {}

    private TwinWorkloads() {}

    /** The workloads in which no change refers to an older state than its replica has. */
    static Map<String, Function<Replica, TwinLaws.User>> plain() {
        Map<String, Function<Replica, TwinLaws.User>> all = new LinkedHashMap<>();
        all.put("sets", changing(TwinWorkloads::sets));
        all.put("maps", changing(TwinWorkloads::maps));
        all.put("counters", changing(TwinWorkloads::counters));
        all.put("small types", changing(TwinWorkloads::smallTypes));
        all.put("text", changing((objects, random) -> edit(objects.text("text"), random)));
        all.put("rich text", changing((objects, random) -> edit(objects.richText("page"), random)));
        all.put("list", changing(TwinWorkloads::list));
        all.put("items of a movable list", Moving::new);
        all.put("nested", changing(TwinWorkloads::nested));
        all.put("record", changing(TwinWorkloads::record));
        all.put("list by id", changing(TwinWorkloads::listById));
        all.put("operations", changing(TwinWorkloads::operations));
        return all;
    }

    /** Also the workloads whose changes can be of any age, or that depend on the numbers of events. */
    static Map<String, Function<Replica, TwinLaws.User>> all() {
        Map<String, Function<Replica, TwinLaws.User>> all = plain();
        all.put("movable list", changing(TwinWorkloads::movableList));
        all.put(
                "outline",
                changing((objects, random) -> objects.operations("outline", MovableTree.<String, String>type())
                        .update(tree -> tree.tops().isEmpty() && tree.removed().isEmpty()
                                ? tree.addTop("first", 0, "name")
                                : Outliner.draw(tree, "n" + random.nextInt(KEYS), random))));
        all.put("event times", changing(TwinWorkloads::eventTimes));
        all.put("undo", Undoing::new);
        all.put("stored cursors", Pointing::new);
        return all;
    }

    private static Function<Replica, TwinLaws.User> changing(BiConsumer<ReplicaObjects, RandomGenerator> change) {
        return replica -> new TwinLaws.User() {
            @Override
            public void change(RandomGenerator random) {
                if (random.nextInt(8) == 0) {
                    replica.update(tx -> {
                        change.accept(tx, random);
                        tx.pnCounter("transactions").increment();
                    });
                } else {
                    change.accept(replica, random);
                }
            }

            @Override
            public Object value() {
                return valuesOf(replica);
            }
        };
    }

    private static Map<String, Object> valuesOf(Replica replica) {
        Map<String, Object> values = new TreeMap<>();
        replica.names().forEach(name -> values.put(name, replica.plainValue(name)));
        values.put("marks", replica.richText("page").passages());
        return values;
    }

    private static void sets(ReplicaObjects objects, RandomGenerator random) {
        List<ReplicatedSet<Integer>> sets = List.of(
                objects.set("add-wins"),
                objects.removeWinsSet("remove-wins"),
                objects.lastWriterWinsSet("last-wins"),
                objects.twoPhaseSet("two-phase"));
        int element = random.nextInt(KEYS);
        boolean adds = random.nextBoolean();
        sets.forEach(set -> {
            if (adds) {
                set.add(element);
            } else {
                set.remove(element);
            }
        });
        if (random.nextInt(100) == 0) {
            sets.get(random.nextInt(3)).delete();
        }
    }

    private static void maps(ReplicaObjects objects, RandomGenerator random) {
        int key = random.nextInt(KEYS);
        if (random.nextInt(100) == 0) {
            objects.map("map").delete();
        } else if (random.nextBoolean()) {
            objects.map("map").put(key, random.nextInt());
            objects.expiringMap("sessions").put(key, random.nextInt(), Duration.ofDays(365));
            objects.multiMap("multi").put(key % 5, key);
        } else {
            objects.map("map").remove(key);
            objects.expiringMap("sessions").remove(key);
            objects.multiMap("multi").remove(key % 5, key);
        }
    }

    /* The times of the replicas' own writes are even. */
    private static void eventTimes(ReplicaObjects objects, RandomGenerator random) {
        int key = random.nextInt(KEYS);
        if (random.nextInt(40) == 0) {
            objects.map("places").put(key, "late", START.minusMillis(1 + 2L * random.nextInt(1_000)));
        } else if (random.nextInt(3) == 0) {
            objects.map("places").put(key, "depot");
        } else {
            objects.map("places").remove(key);
        }
    }

    private static void counters(ReplicaObjects objects, RandomGenerator random) {
        int key = random.nextInt(8);
        int amount = 1 + random.nextInt(100);
        switch (random.nextInt(8)) {
            case 0 -> objects.counter("counter/" + key).reset();
            case 1 -> objects.counter("counter/" + key).delete();
            case 2, 3 -> objects.counterMap("counts").remove(key);
            case 4, 5 -> objects.counterMap("counts").increment(key, amount);
            default -> objects.counter("counter/" + key).increment(amount);
        }
    }

    private static void smallTypes(ReplicaObjects objects, RandomGenerator random) {
        int value = random.nextInt(1_000);
        switch (random.nextInt(12)) {
            case 0 -> objects.register("register").assign(value);
            case 1 -> objects.register("register").delete();
            case 2 -> objects.multiValueRegister("values").assign(value);
            case 3 -> objects.multiValueRegister("values").delete();
            case 4 ->
                List.of(objects.flag("on"), objects.disableWinsFlag("off")).forEach(flag -> flag.enable());
            case 5 ->
                List.of(objects.flag("on"), objects.disableWinsFlag("off")).forEach(flag -> flag.disable());
            case 6 -> objects.<Integer>maxRegister("max").assign(value);
            case 7 -> objects.boundedCounter("bounded").increment(1 + value);
            case 8 -> objects.growOnlySet("grows").add(value);
            case 9 -> objects.causalLog("log").clear();
            default -> objects.causalLog("log").append(value);
        }
    }

    private static String word(RandomGenerator random) {
        return Integer.toString(random.nextInt(1_000, 40_000), Character.MAX_RADIX);
    }

    private static boolean deletes(int length, RandomGenerator random) {
        return length > 20 && random.nextInt(length > 80 ? 2 : 4) == 0;
    }

    private static void edit(ReplicatedText text, RandomGenerator random) {
        if (random.nextInt(1_000) == 0) {
            text.delete();
        } else {
            text.update(live -> edit(live, random));
        }
    }

    private static void edit(Text text, RandomGenerator random) {
        if (deletes(text.length(), random)) {
            int from = random.nextInt(text.length() - 4);
            text.delete(from, from + 1 + random.nextInt(4));
        } else {
            text.insert(random.nextInt(text.length() + 1), word(random));
        }
    }

    private static void edit(ReplicatedRichText page, RandomGenerator random) {
        int length = page.length();
        int from = length > 10 ? random.nextInt(length - 6) : 0;
        if (length > 10 && random.nextInt(4) == 0) {
            if (random.nextBoolean()) {
                page.markExactly(from, from + 6, "link", random.nextInt(10));
            } else {
                page.unmark(from, from + 6, "link");
            }
        } else if (deletes(length, random)) {
            page.delete(from, from + 1 + random.nextInt(4));
        } else {
            page.insert(random.nextInt(length + 1), word(random));
        }
    }

    private static void list(ReplicaObjects objects, RandomGenerator random) {
        var list = objects.<Integer>list("list");
        if (list.size() > 10 && random.nextBoolean()) {
            list.remove(random.nextInt(list.size()));
        } else {
            list.add(random.nextInt(list.size() + 1), random.nextInt());
        }
    }

    private static void movableList(ReplicaObjects objects, RandomGenerator random) {
        var board = objects.<Integer>movableList("board");
        switch (board.size() < 5 ? 0 : random.nextInt(4)) {
            case 0 -> board.add(random.nextInt(board.size() + 1), random.nextInt());
            case 1 -> board.remove(random.nextInt(board.size()));
            case 2 -> board.set(random.nextInt(board.size()), random.nextInt());
            default -> board.move(random.nextInt(board.size()), random.nextInt(board.size()));
        }
    }

    private static void nested(ReplicaObjects objects, RandomGenerator random) {
        int outer = random.nextInt(2);
        int key = random.nextInt(KEYS);
        var maps = objects.mapOf("maps", LastWriterWinsMap.<Integer, Integer>type());
        var counters = objects.mapOf("counters", ResettableCounter.type());
        var carts = objects.mapOf("carts", CounterMap.<Integer>type());
        var sets = objects.mapOf("sets", AddWinsSet.<Integer>type());
        var texts = objects.mapOf("texts", Text.type());
        if (random.nextInt(200) == 0) {
            List.of(maps, carts, sets, texts).forEach(map -> map.remove(outer));
        } else if (random.nextBoolean()) {
            maps.update(outer, map -> map.put(key, random.nextInt()));
            counters.update(key % 4, counter -> counter.increment(key + 1));
            carts.update(outer, cart -> cart.increment(key % 4, key + 1));
            sets.update(outer, set -> set.add(key));
        } else {
            maps.update(outer, map -> map.remove(key));
            counters.remove(key % 4);
            carts.update(outer, cart -> cart.remove(key % 4));
            sets.update(outer, set -> set.remove(key));
        }
        texts.update(outer, text -> edit(text, random));
    }

    private static void record(ReplicaObjects objects, RandomGenerator random) {
        if (random.nextInt(150) == 0) {
            objects.document("card").delete();
            return;
        }
        objects.document("card").updateOrCreate(Card.class, card -> {
            Set<Integer> tags = new HashSet<>(card.tags());
            int tag = random.nextInt(10);
            if (!tags.remove(tag)) {
                tags.add(tag);
            }
            List<Integer> steps = new ArrayList<>(card.steps());
            steps.add(random.nextInt(steps.size() + 1), random.nextInt());
            if (steps.size() > 8) {
                steps.remove(/* index */ random.nextInt(steps.size()));
            }
            List<String> words = new ArrayList<>(List.of(card.body().split(" ", -1)));
            words.add(random.nextInt(words.size() + 1), word(random));
            if (words.size() > 8) {
                words.remove(random.nextInt(words.size()));
            }
            Map<String, Integer> cart = new HashMap<>(card.cart());
            cart.merge("item " + random.nextInt(4), 2, Integer::sum);
            cart.remove("item " + random.nextInt(8));
            return new Card(word(random), card.hits() + 1, tags, String.join(" ", words), steps, cart);
        });
    }

    record Task(
            int id,
            @MergeAs(Kind.TEXT) String title,
            @MergeAs(Kind.COUNTER) long hits) {}

    private static void listById(ReplicaObjects objects, RandomGenerator random) {
        int id = random.nextInt(8);
        int choice = random.nextInt(3);
        String word = word(random);
        objects.document("plan").update(plan -> {
            RecordList<Task> tasks = plan.at("tasks").records(Task.class, "id");
            if (tasks.find(id).isEmpty()) {
                tasks.add(new Task(id, word, 1));
            } else if (choice == 0) {
                tasks.remove(id);
            } else if (choice == 1) {
                tasks.moveToEnd(id);
            } else {
                tasks.update(id, task -> new Task(id, task.title() + word, task.hits() + 1));
            }
        });
    }

    private static void operations(ReplicaObjects objects, RandomGenerator random) {
        int key = random.nextInt(KEYS);
        boolean adds = random.nextBoolean();
        switch (random.nextInt(5)) {
            case 0 ->
                objects.operations("set", OpAddWinsSet.<Integer>type())
                        .update(set -> adds ? set.add(key) : set.remove(key));
            case 1 ->
                objects.operations("map", OpLastWriterWinsMap.<Integer, Integer>type())
                        .update(map -> adds ? map.put(key, random.nextInt()) : map.remove(key));
            case 2 ->
                objects.operations("counts", OpCounterMap.<Integer>type())
                        .update(counts -> counts.increment(key % 4, key));
            case 3 ->
                objects.operations("text", OpText.type())
                        .update(text -> adds || text.length() < 10
                                ? text.insert(random.nextInt(text.length() + 1), word(random))
                                : text.delete(key % 7, key % 7 + 3));
            default ->
                objects.operations("tree", MovableTree.<Integer, Integer>type()).update(tree -> {
                    int parent = random.nextInt(KEYS);
                    if (!tree.contains(key)) {
                        return tree.isRemoved(key) ? tree.moveToTop(key) : tree.addTop(key, key);
                    }
                    boolean mayMove =
                            tree.contains(parent) && !tree.path(parent).contains(key);
                    return mayMove ? tree.move(key, parent) : adds ? tree.rename(key, parent) : tree.remove(key);
                });
        }
    }

    /** Chooses items by value. The order of concurrent moves to one place depends on event numbers, which milestones shift. */
    private record Moving(Replica replica) implements TwinLaws.User {

        @Override
        public void change(RandomGenerator random) {
            var board = replica.<Integer>movableList("board");
            List<Integer> items = value();
            int index = items.size() < 5 ? -1 : board.snapshot().indexOf(items.get(random.nextInt(items.size())));
            switch (index < 0 ? 0 : random.nextInt(3)) {
                case 0 -> board.add(random.nextInt(board.size() + 1), random.nextInt());
                case 1 -> board.remove(index);
                default -> board.set(index, random.nextInt());
            }
        }

        @Override
        public List<Integer> value() {
            return replica.<Integer>movableList("board").snapshot().stream()
                    .sorted()
                    .toList();
        }
    }

    /** Rarely edits and undoes through one handle, while another handle edits much. */
    private record Undoing(Replica replica, ReplicatedText mine, ReplicatedRichText myPage) implements TwinLaws.User {

        Undoing(Replica replica) {
            this(replica, replica.text("text"), replica.richText("page"));
        }

        @Override
        public void change(RandomGenerator random) {
            switch (random.nextInt(12)) {
                case 0 -> {
                    edit(mine, random);
                    edit(myPage, random);
                }
                case 1 -> List.of(mine, myPage).forEach(handle -> handle.undo());
                default -> {
                    edit(replica.text("text"), random);
                    edit(replica.richText("page"), random);
                }
            }
        }

        @Override
        public Object value() {
            return valuesOf(replica);
        }
    }

    /** Stores cursors, and types at them much later. */
    private record Pointing(Replica replica) implements TwinLaws.User {

        @Override
        public void change(RandomGenerator random) {
            ReplicatedText text = replica.text("text");
            var bookmarks = replica.<Integer, String>map("bookmarks");
            int key = random.nextInt(20);
            if (random.nextInt(6) > 0) {
                edit(text, random);
            } else if (bookmarks.containsKey(key)) {
                text.insert(text.indexOf(Cursor.parse(bookmarks.get(key).orElseThrow())), "<" + key + ">");
            } else {
                bookmarks.put(
                        key, text.cursor(random.nextInt(text.length() + 1)).toString());
            }
        }

        /* The text of a cursor has numbers of events, which upkeep may shift. */
        @Override
        public Object value() {
            return replica.text("text").toString();
        }
    }
}
