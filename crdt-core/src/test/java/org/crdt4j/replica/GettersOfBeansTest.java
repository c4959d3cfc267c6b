// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

/** The getters that the library tries lose no edit and leave the application's beans alone. Change reports run none. */
final class GettersOfBeansTest {

    abstract static class Chore<T extends Chore<T>> {
        boolean paid;

        abstract T self();

        T paid() {
            paid = true;
            return self();
        }
    }

    static final class Task extends Chore<Task> {
        static int finished;

        boolean done;
        boolean urgent;

        @Override
        Task self() {
            return this;
        }

        Task done() {
            finished++;
            done = true;
            return this;
        }

        Task isUrgent() {
            urgent = true;
            return this;
        }

        @Override
        public String toString() {
            return paid + " " + done + " " + urgent;
        }
    }

    static final class Note {
        static int looks;

        String text = "old";
        final transient List<String> list = new ArrayList<>();
        final transient Map<String, String> map = new ConcurrentHashMap<>();
        final transient String[] array = new String[1];
        final transient StringBuilder builder = new StringBuilder();
        final transient AtomicReference<String> reference = new AtomicReference<>();
        final transient Queue<String> events = new ArrayDeque<>(List.of("created"));
        final transient List<Object> cycle = new ArrayList<>(List.of(this));

        String getCaches() {
            looks++;
            list.add(text);
            map.putIfAbsent("key", text);
            array[0] = array[0] == null ? text : array[0];
            builder.append(text);
            reference.compareAndSet(null, text);
            return List.of(list, map, array[0], builder, reference) + " " + events.poll();
        }
    }

    static final class Folder {
        Note note = new Note();

        Note getNote() {
            return note;
        }
    }

    /** The content of its label depends on whether the getter of its unit has run before. */
    static final class Amount {
        static int looks;

        String label;
        String unit;

        String getLabel() {
            if (label == null) {
                label = "1 " + unit;
            }
            return label;
        }

        String getUnit() {
            looks++;
            if (unit == null) {
                unit = "kg";
            }
            return unit;
        }
    }

    static final class Category {
        String name = "old";
        String path;
        Category parent;

        Category getRoot() {
            if (path == null) {
                path = "/" + name;
            }
            return parent == null ? this : parent.getRoot();
        }
    }

    /** Gains an entry during each iteration, as if another thread had added it. */
    static final class BusyTable extends HashMap<Integer, String> {
        private static final long serialVersionUID = 1;

        @Override
        public void forEach(BiConsumer<? super Integer, ? super String> action) {
            for (Map.Entry<Integer, String> entry : entrySet()) {
                action.accept(entry.getKey(), entry.getValue());
                put(size(), "offer");
            }
        }
    }

    static final class Line {
        int count;
        transient Object prices;

        static Line of(int count, Object prices) {
            Line line = new Line();
            line.count = count;
            line.prices = prices;
            return line;
        }

        int getCount() {
            return count;
        }
    }

    record Order(
            Line first,
            @MergeAs(Kind.LIST) List<Line> lines,
            @MergeAs(Kind.MOVABLE_LIST) List<Line> sorted) {}

    static final class Catalogue {
        final BusyTable table = new BusyTable();

        Catalogue() {
            table.putAll(Map.of(0, "tea", 1, "milk"));
        }
    }

    record Card(Object value) {}

    record Shelf(@MergeAs(Kind.LIST) List<Folder> folders) {}

    private static final Codec CODEC = Codec.builder()
            .register(Task.class, 100)
            .register(Note.class, 101)
            .register(Amount.class, 102)
            .register(Folder.class, 103)
            .register(Category.class, 104)
            .register(Line.class, 105)
            .build();

    private final Replica here = Replica.builder("here").codec(CODEC).open();
    private final Replica peer = Replica.builder("peer").codec(CODEC).open();
    private final ReplicatedDocument document = here.document("it");

    private Object atPeer() {
        Talk.among(here, peer);
        return peer.document("it").read(Card.class).value;
    }

    @Test
    void editByAFluentMethod_isStored_andSoIsItsReversal() {
        Task.finished = 0;
        for (UnaryOperator<Task> edit : List.<UnaryOperator<Task>>of(Task::done, Task::paid, Task::isUrgent)) {
            Task edited = edit.apply(new Task());
            document.write(new Card(new Task()));
            document.write(new Card(edited));
            assertEquals(edited.toString(), atPeer().toString());

            document.write(new Card(new Task()));
            assertEquals("false false false", atPeer().toString());

            document.updateOrCreate(Card.class, card -> new Card(edit.apply((Task) card.value)));
            assertEquals(edited.toString(), atPeer().toString());
        }
        assertEquals(2, Task.finished, "only this test calls done()");
    }

    @Test
    void getterThatReturnsItsOwnBean_isNoEdit() {
        document.write(new Card(new Category()));
        var before = here.version();

        document.updateOrCreate(Card.class, card -> new Card(((Category) card.value).getRoot()));

        assertEquals(before, here.version());
    }

    @Test
    void write_leavesTheTransientFieldsOfABeanAlone() {
        document.write(new Card(new Folder()));
        document.updateOrCreate(Card.class, card -> {
            ((Folder) card.value).note.text = "new";
            return card;
        });

        for (Object folder : List.of(document.read(Card.class).value, atPeer())) {
            assertEquals("[[new], {key=new}, new, new, new] created", ((Folder) folder).note.getCaches());
        }
    }

    @Test
    void transientTableThatChangesDuringTheCopy_failsNoWrite() {
        BusyTable table = new Catalogue().table;

        assertLinesAreWritten(table);
        assertLinesAreWritten(List.of(table));

        assertTrue(table.size() > 2, "a copy has met the change");
    }

    @Test
    void tableInsideATransientObjectOfTheApplication_isNotRead() {
        Catalogue catalogue = new Catalogue();

        assertLinesAreWritten(catalogue);

        assertEquals(2, catalogue.table.size());
    }

    private void assertLinesAreWritten(Object prices) {
        for (int count = 1; count <= 3; count++) {
            List<Line> lines = List.of(Line.of(0, prices), Line.of(count, prices));
            document.updateOrCreate(Order.class, old -> new Order(lines.get(1), lines, lines));
            Talk.among(here, peer);

            Order stored = peer.document("it").read(Order.class);
            assertEquals(count, stored.first.count);
            assertEquals(
                    List.of(0, count), stored.lines.stream().map(Line::getCount).toList());
            assertEquals(
                    List.of(0, count),
                    stored.sorted.stream().map(Line::getCount).toList());
        }
    }

    @Test
    void replacedItemsWithCaches_areNotComparedEachWithEach() {
        int few = looksToReplace(20);
        int many = looksToReplace(80);

        assertTrue(many <= 5 * few, few + " and " + many);
    }

    private int looksToReplace(int items) {
        Note.looks = 0;
        for (String text : List.of("old", "new")) {
            List<Folder> folders =
                    IntStream.range(0, items).mapToObj(item -> new Folder()).toList();
            IntStream.range(0, items).forEach(item -> folders.get(item).note.text = text + item);
            here.document("shelf" + items).write(new Shelf(folders));
        }
        return Note.looks;
    }

    @Test
    void looksInEitherOrder_areNoEdit() {
        document.write(new Card(new Amount()));
        var version = here.version();
        Amount labelFirst = new Amount();
        Amount unitFirst = new Amount();
        assertEquals("1 null, kg", labelFirst.getLabel() + ", " + labelFirst.getUnit());
        assertEquals("kg, 1 kg", unitFirst.getUnit() + ", " + unitFirst.getLabel());

        for (Amount lookedAt : List.of(labelFirst, unitFirst)) {
            document.write(new Card(new Amount()), new Card(lookedAt));
            assertEquals(version, here.version(), lookedAt.label);
        }
    }

    @Test
    void listeners_runNoGetter_andHearTheChoiceOfADefault() {
        var tree = here.operations("tree", MovableTree.<String, Amount>type());
        tree.update(it -> it.addTop("node", new Amount()));
        here.movableList("list").add(new Amount());
        putEverywhere(new Amount());
        Map<String, Integer> heard = new HashMap<>();
        for (Replica replica : List.of(here, peer)) {
            replica.onChange("", change -> heard.merge(change.name(), 1, Integer::sum));
        }
        Amount chosen = new Amount();
        chosen.unit = "kg";
        Amount.looks = 0;

        tree.update(it -> it.rename("node", chosen));
        here.movableList("list").set(0, chosen);
        putEverywhere(chosen);

        assertEquals(Map.of("tree", 2, "list", 2, "map", 2, "register", 2, "values", 2), heard);
        assertEquals(0, Amount.looks);
    }

    private void putEverywhere(Amount amount) {
        here.map("map").put("key", amount);
        here.register("register").assign(amount);
        here.multiValueRegister("values").assign(amount);
        Talk.among(here, peer);
    }
}
