// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.sequence.Editable;
import org.crdt4j.sequence.History;

/** A writer and its peer, which share an object of one size in one placement, and what a change of it costs in each way. */
final class CostRun<T> implements AutoCloseable {

    /** The ways in which an application makes or receives a change. */
    enum Way {
        PLAIN("plain"),
        TRANSACTION("in a transaction"),
        LISTENER("with a listener"),
        UNDO("with undo and redo"),
        SNAPSHOT("after a snapshot"),
        ITERATOR("after an iterator"),
        DIGEST("with a digest"),
        RECEIVER("at the receiver"),
        RECEIVER_OF_TRANSACTION("at the receiver of a transaction"),
        RECEIVER_WITH_LISTENER("at a receiver with a listener"),
        DELTAS_SINCE("in deltasSince"),
        DELTAS_SINCE_SEVERAL("in deltasSince with another change");

        private final String words;

        Way(String words) {
            this.words = words;
        }

        /** {@return whether the measured work includes making the change} */
        boolean includesWriter() {
            return this != RECEIVER && this != RECEIVER_OF_TRANSACTION && this != RECEIVER_WITH_LISTENER;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    private static final String KEY = "measured";

    private final Placement<T> placement;
    private final Replica writer;
    private final Replica peer;
    private final History history = new History();

    CostRun(Placement<T> placement, Codec codec) {
        this.placement = placement;
        AtomicLong micros = new AtomicLong();
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        InstantSource time = () -> start.plusNanos(1_000 * micros.incrementAndGet());
        writer = open(1, codec, time);
        peer = open(2, codec, time);
    }

    private Replica open(int number, Codec codec, InstantSource time) {
        return Replica.builder("replica-" + number)
                .parts()
                .id(ReplicaId.of(number))
                .type(placement.type())
                .codec(codec)
                .time(time)
                .ticker(() -> 0)
                .random(new SplittableRandom(number))
                .listenerExecutor(Runnable::run)
                .open();
    }

    /** Changes the object without measuring. */
    void prepare(Consumer<? super T> change) {
        placement.update(writer, KEY, change);
    }

    /** Changes another object in the same container. */
    void prepareNeighbour(int number, Consumer<? super T> change) {
        placement.update(writer, "neighbour-" + number, change);
    }

    boolean hasUndo() {
        List<Boolean> answer = new ArrayList<>();
        placement.read(writer, KEY, object -> answer.add(object instanceof Editable));
        return answer.contains(true);
    }

    /** {@return the cost of a change and of a query after it} */
    Cost measureRead(Consumer<? super T> change, Consumer<? super T> query) {
        return Cost.of(() -> {
            prepare(change);
            placement.read(writer, KEY, query);
        });
    }

    Cost measure(Way way, Consumer<? super T> change) {
        Consumer<ReplicaObjects> update = objects -> placement.update(objects, KEY, change);
        Runnable plain = () -> update.accept(writer);
        Runnable transaction = () -> writer.update(update);
        return switch (way) {
            case PLAIN -> Cost.of(plain);
            case TRANSACTION -> Cost.of(transaction);
            case LISTENER -> listening(writer, plain);
            case UNDO -> Cost.of(() -> undoAndRedo(change));
            case SNAPSHOT -> {
                writer.object(placement.objectOf(KEY), placement.type()).read(Crdt::state);
                yield Cost.of(plain);
            }
            case ITERATOR -> {
                placement.read(writer, KEY, CostRun::beginIterating);
                yield Cost.of(plain);
            }
            case DIGEST -> {
                List<byte[]> digest = new ArrayList<>();
                yield Cost.of(() -> {
                            plain.run();
                            digest.add(writer.digest());
                        })
                        .sending(digest);
            }
            case RECEIVER, RECEIVER_OF_TRANSACTION -> {
                List<byte[]> pushes = pushesOf(way == Way.RECEIVER ? plain : transaction);
                yield Cost.of(() -> deliver(pushes)).sending(pushes);
            }
            case RECEIVER_WITH_LISTENER -> {
                List<byte[]> pushes = pushesOf(plain);
                yield listening(peer, () -> deliver(pushes)).sending(pushes);
            }
            case DELTAS_SINCE, DELTAS_SINCE_SEVERAL -> {
                catchUp();
                if (way == Way.DELTAS_SINCE_SEVERAL) {
                    writer.counter("other").increment();
                }
                List<byte[]> answer = new ArrayList<>();
                yield Cost.of(() -> {
                            plain.run();
                            answer.addAll(writer.deltasSince(peer.version()));
                            deliver(answer);
                        })
                        .sending(answer);
            }
        };
    }

    private void undoAndRedo(Consumer<? super T> change) {
        prepare(object -> ((Editable) object).recordIn(history, () -> change.accept(object)));
        prepare(object -> ((Editable) object).undo(history));
        prepare(object -> ((Editable) object).redo(history));
    }

    private static void beginIterating(Object object) {
        Object value = object instanceof Crdt<?, ?> live ? live.value() : object;
        Object elements = value instanceof Map<?, ?> map ? map.entrySet() : value;
        if (elements instanceof Iterable<?> iterable) {
            var iterator = iterable.iterator();
            if (iterator.hasNext()) {
                iterator.next();
            }
        }
    }

    private static Cost listening(Replica replica, Runnable operation) {
        Subscription subscription = replica.onChange("", change -> {});
        try {
            return Cost.of(operation);
        } finally {
            subscription.close();
        }
    }

    private List<byte[]> pushesOf(Runnable update) {
        catchUp();
        List<byte[]> pushes = new ArrayList<>();
        Subscription subscription = writer.onPush(pushes::add);
        try {
            update.run();
        } finally {
            subscription.close();
        }
        return pushes;
    }

    private void catchUp() {
        if (!peer.version().equals(writer.version())) {
            deliver(writer.deltasSince(peer.version()));
        }
    }

    /* a message that is refused would look cheap */
    private void deliver(List<byte[]> messages) {
        messages.forEach(peer::receive);
        if (!peer.version().equals(writer.version())) {
            throw new LawViolation(CostLaws.LAW, "the peer applies what it is sent", writer.version(), peer.version());
        }
    }

    @Override
    public void close() {
        writer.close();
        peer.close();
    }
}
