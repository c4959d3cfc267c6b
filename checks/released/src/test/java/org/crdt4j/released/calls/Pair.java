// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.OpReplica;
import org.crdt4j.released.AnyRelease;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;

/** Two replicas of one object, on the sides 0 and 1. */
interface Pair extends AutoCloseable {

    /** Returns the object whose methods are called. */
    Object object(int side);

    Object version(int side);

    /** Returns how many messages both sides have pushed, if this kind of pair delivers them. */
    default int pushed() {
        return 0;
    }

    /** Gives a side the changes of the other one. */
    void mergeInto(int side);

    /** Makes some calls as one change, if this kind of object can do that. */
    default void together(int side, Consumer<Object> calls) {
        change(side, calls);
    }

    /** Makes calls on the object of a side. */
    default void change(int side, Consumer<Object> calls) {
        calls.accept(object(side));
    }

    /** Takes an operation that a side has made, if the pair has to deliver it. */
    default void send(int side, Tagged<?> operation) {}

    /** Returns what a new replica gets from a side, if this kind of pair can make one. */
    default String copyOf(int side) {
        return "nothing";
    }

    /** Does a random task around the object, such as saving or reopening it. Returns the name of the task and what it shows. */
    default List<?> maintain(int side) {
        return List.of();
    }

    @Override
    default void close() {}

    /** Objects in two instances of {@link Replica}. */
    final class Handles implements Pair {
        private final Dice dice;
        private final Function<ReplicaObjects, Object> lookup;
        private final List<Replica> replicas;
        private final List<Object> handles;

        Handles(Dice dice, Function<ReplicaObjects, Object> lookup) {
            this.dice = dice;
            this.lookup = lookup;
            replicas = List.of(open(1), open(2));
            handles = replicas.stream().map(lookup).toList();
        }

        private Replica open(int id) {
            return AnyRelease.withId(Replica.builder("r" + id), ReplicaId.of(id))
                    .codec(Bean.CODEC)
                    .random(new Random(id))
                    .time(dice)
                    .ticker(dice::nanos)
                    .open();
        }

        @Override
        public Object object(int side) {
            return handles.get(side);
        }

        @Override
        public Object version(int side) {
            return replicas.get(side).version();
        }

        @Override
        public void mergeInto(int side) {
            Replica receiver = replicas.get(side);
            Replica sender = replicas.get(1 - side);
            sender.deltasSince(receiver.version()).forEach(receiver::receive);
            if (dice.oneIn(3)) {
                receiver.expire();
                receiver.compact(List.of(sender.version()));
            }
        }

        @Override
        public void together(int side, Consumer<Object> calls) {
            replicas.get(side).update(transaction -> calls.accept(lookup.apply(transaction)));
        }

        @Override
        public void close() {
            replicas.forEach(Replica::close);
        }
    }

    /** Plain objects, which merge directly or through their saved form. */
    final class Plain implements Pair {
        private final Dice dice;
        private final List<Mergeable<Crdt<?, ?>>> objects = new ArrayList<>();

        @SuppressWarnings("unchecked") // both objects have one type
        Plain(Dice dice, CrdtType<?, ?, ?> type) {
            this.dice = dice;
            for (int id = 1; id <= 2; id++) {
                Object object = type.create(ReplicaContext.of(ReplicaId.of(id), new HybridClock(dice), dice::nanos));
                objects.add((Mergeable<Crdt<?, ?>>) object);
            }
        }

        @Override
        public Crdt<?, ?> object(int side) {
            return (Crdt<?, ?>) objects.get(side);
        }

        @Override
        public Object version(int side) {
            return objects.get(side).version();
        }

        @Override
        public void mergeInto(int side) {
            if (dice.oneIn(2)) {
                objects.get(side).merge(object(1 - side));
            } else {
                Bean.CODEC.mergeInto(objects.get(side), Bean.CODEC.save(objects.get(1 - side)));
            }
        }

        @Override
        public void together(int side, Consumer<Object> calls) {
            object(side).inOneDelta(() -> calls.accept(object(side)));
        }
    }

    /** Operation-based objects without a {@link Replica}. Their operations arrive in any order. */
    final class Operations<T extends OpCrdt<O, ?, ?>, O> implements Pair {
        private final Dice dice;
        private final List<OpReplica<T, O>> replicas = new ArrayList<>();
        private final List<List<Tagged<O>>> unsent = List.of(new ArrayList<>(), new ArrayList<>());

        Operations(Dice dice, Supplier<T> objects) {
            this.dice = dice;
            for (int id = 1; id <= 2; id++) {
                replicas.add(new OpReplica<>(objects.get(), ReplicaId.of(id), new HybridClock(dice)));
            }
        }

        @Override
        public Object object(int side) {
            return replicas.get(side);
        }

        @Override
        public Object version(int side) {
            return replicas.get(side).delivered();
        }

        @Override
        @SuppressWarnings("unchecked") // the replica of that side has made the operation
        public void send(int side, Tagged<?> operation) {
            unsent.get(side).add((Tagged<O>) operation);
        }

        @Override
        public void mergeInto(int side) {
            List<Tagged<O>> operations = unsent.get(1 - side);
            while (!operations.isEmpty()) {
                replicas.get(side).receive(operations.remove(dice.below(operations.size())));
            }
        }
    }
}
