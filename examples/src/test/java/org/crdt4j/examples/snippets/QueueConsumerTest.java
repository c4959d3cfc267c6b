// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

/** Runs the consumer of the page on operations with crashes, late joiners, and messages that are lost, repeated and reordered. */
final class QueueConsumerTest {

    private static final long SEED = Long.getLong("crdt4j.seed", 1);

    private final Random random = new Random(SEED);
    private final List<byte[]> made = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();
    private final Map<Integer, byte[]> table = new TreeMap<>();
    private final List<Map.Entry<Integer, byte[]>> appended = new ArrayList<>();
    private long writtenBytes;
    private boolean dropsTombstones = true;
    private boolean isDown;
    private boolean mayCrash;

    @SuppressWarnings("serial")
    private static final class Crash extends RuntimeException {}

    private final class Connection implements QueueConsumer.Topic, QueueConsumer.Table {
        private final int id = table.size();
        private int polled;

        private void crashSometimes() {
            if (isDown || (mayCrash && random.nextInt(15) == 0)) {
                throw new Crash();
            }
        }

        @Override
        public void subscribe() {
            polled = sent.size();
        }

        @Override
        public void send(byte[] message) {
            crashSometimes();
            sent.add(message);
        }

        @Override
        public List<byte[]> poll() {
            List<byte[]> batch = new ArrayList<>(sent.subList(Math.max(0, polled - 3), sent.size()));
            polled = sent.size();
            crashSometimes();
            Collections.shuffle(batch, random);
            return batch;
        }

        @Override
        public void register(byte[] snapshot) {
            table.putIfAbsent(id, snapshot);
        }

        @Override
        public void append(List<byte[]> messages) {
            crashSometimes();
            made.addAll(messages);
            for (byte[] message : messages) {
                appended.add(Map.entry(id, message));
                writtenBytes += message.length;
            }
        }

        @Override
        public void replaceOwnRows(byte[] snapshot) {
            crashSometimes();
            table.put(id, snapshot);
            appended.removeIf(row -> row.getKey() == id);
            writtenBytes += snapshot.length;
        }

        @Override
        public QueueConsumer.Rows readAll() {
            return new QueueConsumer.Rows(
                    List.copyOf(table.values()),
                    appended.stream().map(Map.Entry::getValue).toList());
        }
    }

    @Test
    void changeOfALargeSet_writesOnlyItsOperation() {
        var writer = start(OpAddWinsSet.<Integer>type(), new Connection());
        var reader = start(OpAddWinsSet.<Integer>type(), new Connection());
        mayCrash = false;
        IntStream.range(0, 1_000).forEach(element -> writer.change(set -> set.add(element)));
        writer.repairAndSave();
        assertEquals(List.of(), appended);
        writtenBytes = 0;

        writer.change(set -> set.add(-1));
        reader.consume();

        assertTrue(writtenBytes < 100, writtenBytes + " bytes");
        assertEquals(1_001, reader.object().size());
        assertEquals(
                1_001,
                start(OpAddWinsSet.<Integer>type(), new Connection()).object().size());
    }

    @Test
    void counterMap_growsWithEachStart_andANewObjectForEachPeriodBoundsIt() {
        for (int keys : List.of(20, 300)) {
            Map<Integer, Long> points = IntStream.range(0, keys).boxed().collect(toMap(key -> key, key -> 1L));
            List<Integer> sizes = new ArrayList<>();
            for (int period = 0; period < 3; period++) {
                table.clear();
                sent.clear();
                Connection connection = new Connection();
                for (int start = 1; start <= 7; start++) {
                    var consumer = start(OpCounterMap.<Integer>type(), connection);
                    mayCrash = false;
                    consumer.change(map -> map.incrementAll(points));
                    consumer.repairAndSave();
                    assertEquals(start, consumer.object().get(0));
                    sizes.add(table.get(0).length);
                }
            }
            assertTrue(sizes.get(6) - sizes.get(0) > 6 * keys, sizes::toString);
            assertEquals(sizes.get(6), sizes.get(20), sizes.get(6) / 10.0);
        }
    }

    @Test
    void counterMapInAReplicaWithAStorage_keepsOneIdThroughItsStarts() {
        InMemoryStorage storage = new InMemoryStorage();
        for (int start = 1; start <= 5; start++) {
            try (Replica replica = Replica.builder("eu").storage(storage).open()) {
                var points = replica.operations("points", OpCounterMap.<String>type());
                points.update(map -> map.increment("ann", 1));
                long counted = points.read(map -> map.get("ann"));
                assertEquals(start, counted);
                assertEquals(1, replica.version().size());
            }
        }
    }

    @Test
    void rowsOfAnEndedConsumer_keepTombstonesUntilTheyAreDeleted() {
        var type = OpLastWriterWinsMap.<Integer, Integer>type();
        var ended = start(type, new Connection());
        var running = start(type, new Connection());
        mayCrash = false;
        ended.change(map -> map.put(-1, 1));
        for (int key : IntStream.range(0, 200).toArray()) {
            running.change(map -> map.put(key, 1));
            running.change(map -> map.remove(key));
        }
        maintain(running);
        maintain(running);
        int withTombstones = table.get(1).length;

        table.remove(0);
        appended.removeIf(row -> row.getKey() == 0);
        maintain(running);

        assertTrue(table.get(1).length < withTombstones / 4, table.get(1).length + " of " + withTombstones);
        assertEquals(Map.of(-1, 1), running.object().value());
    }

    @Test
    void lateEvents_areOrderedByTheirTimes() {
        dropsTombstones = false;
        play(OpLastWriterWinsMap.<Integer, Integer>type(), (map, step) -> {
            Instant time = Instant.ofEpochSecond(1_000L + step - random.nextInt(100));
            return random.nextBoolean() ? map.put(step / 5, step, time) : map.remove(step / 5, time);
        });
    }

    @Test
    void changesThatHaveThrown_areSavedWithTheNextOne() {
        Connection connection = new Connection();
        var consumer = start(OpPnCounter.type(), connection);
        mayCrash = false;
        isDown = true;
        assertThrows(Crash.class, () -> consumer.change(counter -> counter.increment(1)));
        isDown = false;
        consumer.object().observe(change -> {
            throw new Crash();
        });
        assertThrows(Crash.class, () -> consumer.change(counter -> counter.increment(10)));
        consumer.object().observe(null);
        consumer.change(counter -> counter.increment(100));

        assertEquals(111, start(OpPnCounter.type(), connection).object().value());
    }

    @Test
    void counter_countsEachSavedOperationOnce() {
        var all = play(OpPnCounter.type(), (counter, step) -> counter.increment());
        assertEquals(made.size(), all.object().value());
    }

    @Test
    void map_keepsItsValuesAndDropsItsRemovals() {
        var uncompacted = play(
                OpLastWriterWinsMap.<Integer, Integer>type(),
                (map, step) -> random.nextInt(3) == 0 ? map.put(step / 5, step) : map.remove(step / 5));
        assertTrue(table.get(0).length < uncompacted.snapshot().length, "seed " + SEED);
    }

    @Test
    void removeWinsSet_keepsItsElements() {
        play(
                OpRemoveWinsSet.<Integer>type(),
                (set, step) -> random.nextBoolean() ? set.add(step / 9) : set.remove(step / 9));
    }

    @Test
    void text_keepsItsOrder() {
        play(
                OpText.type(),
                (text, step) -> text.length() > 3 && random.nextBoolean()
                        ? text.delete(text.length() / 2, text.length() / 2 + 2)
                        : text.insert(random.nextInt(text.length() + 1), step.toString()));
    }

    @Test
    void tree_keepsItsShape() {
        play(
                MovableTree.<Integer, Integer>type(),
                (tree, step) -> tree.contains(step - 3) ? tree.add(step, step - 3, step) : tree.addTop(step, step));
    }

    /** Checks that all consumers end with the value of a replica that gets every operation and never compacts, and returns that one. */
    private <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> OpReplica<T, O> play(
            OpType<T, O, S> type, BiFunction<T, Integer, O> change) {
        List<Connection> connections = new ArrayList<>();
        List<QueueConsumer<T, O, S>> consumers = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            if (step % 100 == 0) {
                connections.add(new Connection());
                consumers.add(start(type, connections.get(consumers.size())));
            }
            int at = random.nextInt(consumers.size());
            int number = step;
            try {
                switch (random.nextInt(6)) {
                    case 0 -> maintain(consumers.get(at));
                    case 1, 2 -> consumers.get(at).consume();
                    default -> consumers.get(at).change(object -> change.apply(object, number));
                }
            } catch (Crash crash) {
                consumers.set(at, start(type, connections.get(at)));
            }
        }
        mayCrash = false;
        OpReplica<T, O> expected = new OpReplica<>(type);
        made.forEach(expected::receiveEncoded);
        for (QueueConsumer<T, O, S> consumer : consumers) {
            maintain(consumer);
            consumer.consume();
            assertEquals(expected.object().value(), consumer.object().value(), "seed " + SEED);
        }
        return expected;
    }

    private void maintain(QueueConsumer<?, ?, ?> consumer) {
        if (dropsTombstones) {
            consumer.dropTombstones();
        }
        consumer.repairAndSave();
    }

    private <T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> QueueConsumer<T, O, S> start(
            OpType<T, O, S> type, Connection connection) {
        mayCrash = false;
        var consumer = new QueueConsumer<>(type, connection, connection);
        consumer.start();
        mayCrash = true;
        return consumer;
    }
}
