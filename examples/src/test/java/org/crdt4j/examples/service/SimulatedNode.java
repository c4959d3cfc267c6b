// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Storage;
import org.jspecify.annotations.Nullable;

/**
 * A checkout with its queue, its disk and a clock that is up to 25 seconds off. It can be killed before and after each write
 * to the disk or the outbox. From then on, nothing that it does has an effect.
 */
final class SimulatedNode implements Storage, Outbox, InstantSource {

    final Deque<Event> queue = new ArrayDeque<>();
    Checkout checkout;
    Instant emptyAt = Instant.EPOCH;
    boolean isCutOff;
    boolean isDown;
    boolean lacksOutbox;
    boolean lacksConsumer;

    private final String name;
    private final ShopSimulation world;
    private final Random random;
    private final long skewMillis;
    private final List<byte[]> records = new ArrayList<>();
    private final List<Ledger.Purchase> cancelled = new ArrayList<>();
    private byte @Nullable [] snapshot;
    private Replica replica;
    private QueueTimes queues;
    private boolean isAlive;
    private boolean isWorking;

    SimulatedNode(String name, ShopSimulation world) {
        this.name = name;
        this.world = world;
        random = world.random;
        skewMillis = random.nextLong(-25_000, 25_001);
        start();
    }

    private void start() {
        isAlive = true;
        replica = Replica.builder(name)
                .time(this)
                .ticker(() -> Duration.between(ShopSimulation.START, world.now).toNanos())
                .random(new Random(random.nextLong()))
                .storage(this)
                .open();
        replica.onPush(message -> peers().forEach(peer -> world.pushes.add(() -> {
            if (peers().contains(peer)) {
                peer.replica.receive(message);
            }
        })));
        queues = new QueueTimes(replica, name, ShopSimulation.NAMES);
        checkout = new Checkout(replica, world.times, this, this, queues::consumed);
    }

    void kill() {
        isAlive = false;
        replica.close();
    }

    /** Lets the consumer and the timer run once. */
    void work() {
        if (isDown) {
            return;
        }
        if (!isAlive) {
            replica.close();
            start();
            catchUp();
        }
        isWorking = true;
        cancelled.clear();
        consume();
        try {
            checkout.upkeep(queues.complete(() -> !world.fails(8) && catchUp()));
            checkUnitsAreFree();
        } catch (SQLException failure) {
            world.ledger.count("failed upkeeps");
        }
        isWorking = false;
        if (world.fails(30)) {
            replica.checkpoint();
        }
    }

    /* A backlog takes several rounds, so upkeeps run in the middle of it. */
    private void consume() {
        for (int taken = 0; taken < 8 && isAlive && !lacksConsumer; taken++) {
            if (queue.isEmpty()) {
                emptyAt = instant();
                queues.wasEmptyAt(emptyAt);
                return;
            }
            Event event = queue.getFirst();
            if (event instanceof Event.Order order) {
                Ledger.Purchase purchase = world.ledger.purchases.get(order.id());
                purchase.queuedAfter = Collections.min(List.of(purchase.queuedAfter, queues.consumed()));
            }
            Arrival arrival = checkout.accept(event);
            world.ledger.check(arrival == Arrival.NEW || arrival == Arrival.REPEATED, "an event is refused", event);
            if (isAlive) {
                queue.removeFirst();
                if (event instanceof Event.Cancellation end
                        && checkout.orders().get(end.order()).isPresent()) {
                    cancelled.add(world.ledger.purchases.get(end.order()));
                }
            }
        }
    }

    private void checkUnitsAreFree() {
        for (Ledger.Purchase purchase : cancelled) {
            boolean isFree = purchase.order.lines().keySet().stream()
                    .flatMap(article -> checkout.stock().get(article, purchase.order.id()).stream())
                    .allMatch(Stock.Order::isCancelled);
            boolean isShipped = !purchase.all(Letter.Kind.PARCEL).isEmpty();
            world.ledger.check(isFree || isShipped, "a cancelled order holds units after an upkeep", purchase.order);
        }
    }

    private List<SimulatedNode> peers() {
        return world.nodes.stream()
                .filter(peer -> !peer.equals(this) && isAlive && peer.isAlive && !isCutOff && !peer.isCutOff)
                .toList();
    }

    private boolean catchUp() {
        boolean wasWorking = isWorking;
        isWorking = false;
        for (SimulatedNode peer : peers()) {
            for (int round = 0; round < 5 && !replica.version().equals(peer.replica.version()); round++) {
                exchange(replica.digest(), replica, peer.replica);
            }
        }
        isWorking = wasWorking;
        return peers().size() == world.nodes.size() - 1;
    }

    private static void exchange(byte[] message, Replica from, Replica to) {
        List<byte[]> replies = new ArrayList<>();
        to.receive(message).replies().forEachRemaining(replies::add);
        replies.forEach(reply -> exchange(reply, to, from));
    }

    private boolean survives() {
        if (isAlive && isWorking && world.fails(world.writesPerKill)) {
            isAlive = false;
            world.ledger.count("kills");
        }
        return isAlive;
    }

    private void reachOutbox() throws SQLException {
        if (!survives() || lacksOutbox || world.fails(60)) {
            throw new SQLException("the request or its answer is lost");
        }
    }

    @Override
    public Letter add(Letter letter) throws SQLException {
        if (find(letter.key()).isEmpty()) {
            world.receive(letter);
        }
        return find(letter.key()).orElseThrow();
    }

    @Override
    public Optional<Letter> find(String key) throws SQLException {
        reachOutbox();
        return Optional.ofNullable(world.letters.get(key));
    }

    @Override
    public Instant instant() {
        return world.now.plusMillis(skewMillis);
    }

    @Override
    public Optional<byte[]> loadSnapshot() {
        return Optional.ofNullable(snapshot);
    }

    @Override
    public List<byte[]> loadRecords() {
        return List.copyOf(records);
    }

    @Override
    public void append(byte[] record) {
        if (survives()) {
            records.add(record);
        }
        survives();
    }

    @Override
    public void replaceBy(byte[] all) {
        if (isAlive) {
            snapshot = all;
            records.clear();
        }
    }

    @Override
    public void close() {}
}
