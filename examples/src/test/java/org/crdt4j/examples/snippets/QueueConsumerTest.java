// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.OpText;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

/** Runs the consumer of the page on operations with crashes, late joiners, and messages that are lost, repeated and reordered. */
final class QueueConsumerTest {

    private static final long SEED = Long.getLong("crdt4j.seed", 1);

    private final Random random = new Random(SEED);
    private final List<byte[]> made = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();
    private final Map<Integer, byte[]> table = new TreeMap<>();
    private boolean mayCrash;

    @SuppressWarnings("serial")
    private static final class Crash extends RuntimeException {}

    private final class Connection implements QueueConsumer.Topic, QueueConsumer.Snapshots {
        private final int id = table.size();
        private int acknowledged = -1;

        private void crashSometimes() {
            if (mayCrash && random.nextInt(15) == 0) {
                throw new Crash();
            }
        }

        @Override
        public void subscribe() {
            acknowledged = acknowledged < 0 ? sent.size() : acknowledged;
        }

        @Override
        public void send(byte[] message) {
            made.add(message);
            crashSometimes();
            sent.add(message);
        }

        @Override
        public List<byte[]> poll() {
            List<byte[]> batch = new ArrayList<>(sent.subList(acknowledged, sent.size()));
            Collections.shuffle(batch, random);
            return batch;
        }

        @Override
        public void acknowledge() {
            crashSometimes();
            acknowledged = sent.size();
        }

        @Override
        public Optional<byte[]> readOwn() {
            return Optional.ofNullable(table.get(id));
        }

        @Override
        public void storeOwn(byte[] snapshot) {
            crashSometimes();
            table.put(id, snapshot);
        }

        @Override
        public List<byte[]> readAll() {
            return List.copyOf(table.values());
        }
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
                    case 0 -> consumers.get(at).repairAndCompact();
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
            consumer.repairAndCompact();
            consumer.consume();
            assertEquals(expected.object().value(), consumer.object().value(), "seed " + SEED);
        }
        return expected;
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
