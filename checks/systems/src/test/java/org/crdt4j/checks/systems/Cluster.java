// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.events.Arrival;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.systems.Application;
import org.crdt4j.systems.Outbox;
import org.crdt4j.systems.Traffic;

/**
 * Three nodes that run applications on virtual time, with the same faults in every ten days. The first node is never killed, so that its
 * heap shows what a process collects in a year.
 */
final class Cluster implements AutoCloseable {

    private static final int STEPS_A_DAY = 12;
    private static final Duration STEP = Duration.ofDays(1).dividedBy(STEPS_A_DAY);
    private static final int STEPS_OF_A_TAKEOVER = 3;

    private final long seed = Long.getLong("crdt4j.seed", 1);
    private final Random random = new Random(seed);
    private final AtomicReference<Instant> time = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(seed));
    private final List<Node> nodes = new ArrayList<>();
    private final List<Node> connected = new ArrayList<>();
    private final List<Traffic> traffics = new ArrayList<>();
    private final Outbox outbox = new Outbox();
    private final List<Duration> clockErrors = new ArrayList<>(
            List.of(Duration.ofHours(5), Duration.ofDays(10), Duration.ofHours(-5), Duration.ofDays(-400)));
    private boolean killsInNextAction;
    private int step;
    private int lastFault;

    Cluster(Path directories, Application... applications) {
        System.out.println("-Dcrdt4j.seed=" + seed);
        for (Application application : applications) {
            traffics.add(new Traffic(application, new Random(random.nextLong())));
        }
        for (int number = 0; number < Node.NAMES.size(); number++) {
            nodes.add(new Node(number, directories, network, time));
            nodes.get(number).start(random.nextLong(), traffics);
        }
        Collections.shuffle(clockErrors, random);
        heal();
    }

    /** Runs for a multiple of ten days, and compares each node with the ledgers once in a number of steps. */
    void run(int days, int stepsOfACheck) throws InterruptedException {
        for (int left = days * STEPS_A_DAY; left > 0; left--) {
            causeFault();
            traffics.forEach(traffic -> traffic.produce(time.get().plus(STEP)));
            takeStep();
            if (step % stepsOfACheck == 0) {
                checkAll();
            }
        }
    }

    /** Lets the queues run dry for three days, and checks all actions since the start. */
    void finish() throws InterruptedException {
        for (int left = 3 * STEPS_A_DAY; left > 0; left--) {
            takeStep();
        }
        checkAll();
        for (Traffic traffic : traffics) {
            assertEquals(Set.of(Arrival.values()), traffic.answers().keySet());
            System.out.println(traffic);
        }
        System.out.println(outbox);
        outbox.checkEnd(nodes.get(0), traffics);
        outbox.checkThatAnActionWasKilled();
    }

    /** Deletes each object at some node, and uses it again for a day. The nodes have to agree again on which of them acts. */
    void deleteAndGoOn() throws InterruptedException {
        traffics.forEach(traffic -> traffic.delete(nodes.get(random.nextInt(nodes.size()))));
        exchange();
        checkAll();
        lastFault = step;
        for (int left = STEPS_A_DAY; left > 0; left--) {
            traffics.forEach(traffic -> traffic.produce(time.get().plus(STEP)));
            takeStep();
            checkAll();
        }
    }

    Node.Size measure() {
        return nodes.get(0).measure();
    }

    /* A node starts while it is still cut off, so its first upkeep sees only its old data. */
    private void causeFault() {
        Node victim = nodes.get(1 + step / (10 * STEPS_A_DAY) % 2);
        switch (step % (10 * STEPS_A_DAY)) {
            case 15 -> {
                killsInNextAction = true;
                Collections.rotate(traffics, 1);
            }
            case 25 -> killsInNextAction = false;
            case 50 -> cutOff(nodes.get(random.nextInt(nodes.size())));
            case 80 -> cutOff(victim);
            case 81 -> victim.kill(); // it has events that no other node has
            case 40, 70, 100, 110 -> {
                Collections.rotate(clockErrors, 1);
                nodes.get(random.nextInt(nodes.size())).setClockError(clockErrors.get(0));
            }
            case 45, 75, 105, 115 -> nodes.forEach(node -> node.setClockError(Duration.ZERO));
            case 33, 92 -> restart();
            case 34, 65, 93 -> heal();
            default -> {}
        }
    }

    private void cutOff(Node node) {
        node.cutOff();
        connected.remove(node);
    }

    private void restart() {
        for (Node node : nodes) {
            if (!node.isRunning()) {
                node.start(random.nextLong(), traffics);
                outbox.restarted(node);
            }
        }
    }

    private void heal() {
        network.healAll();
        connected.clear();
        connected.addAll(nodes);
    }

    private List<Node> running() {
        return nodes.stream().filter(Node::isRunning).toList();
    }

    /* The nodes do their upkeep in any order, and do not wait for each other's changes. */
    private void takeStep() throws InterruptedException {
        step++;
        boolean isWhole = connected.size() == nodes.size();
        if (!isWhole || killsInNextAction || nodes.stream().anyMatch(Node::hasWrongClock)) {
            lastFault = step;
        }
        time.updateAndGet(now -> now.plus(STEP));
        List<Node> running = new ArrayList<>(running());
        /* A node whose clock is behind takes events by the time of its peers from a moment on that the ledger cannot know. */
        List<Node> consumers = running.stream()
                .filter(node -> !node.now().isBefore(node.rightTime()))
                .toList();
        traffics.forEach(traffic -> traffic.deliver(time.get(), consumers));
        running.forEach(node -> node.catchUp(isWhole));
        exchange();
        if (killsInNextAction) {
            running.remove(0); // the first node stalls, so that another one acts
        }
        Collections.shuffle(running, random);
        for (Node node : running) {
            upkeep(node);
            if (killsInNextAction) {
                exchange(); // otherwise the ledger could not know which timeouts the killed node has got
            }
        }
        exchange();
    }

    private void upkeep(Node node) {
        try {
            for (Traffic traffic : traffics) {
                traffic.upkeep(node, (key, subject) -> act(node, key));
            }
        } catch (AssertionError wrong) {
            throw at(node, wrong);
        } catch (IllegalStateException closed) {
            if (node.isRunning()) {
                throw closed;
            }
        }
    }

    private void act(Node node, String key) {
        outbox.add(key, step > lastFault + STEPS_OF_A_TAKEOVER);
        if (killsInNextAction) {
            killsInNextAction = false;
            outbox.killedBeforeTheMarkOf(key);
            cutOff(node);
            node.kill();
        }
    }

    private void exchange() throws InterruptedException {
        for (Node from : connected) {
            for (Node to : connected) {
                assertTrue(
                        to.replica().await(from.replica().version(), Node.PATIENCE),
                        () -> to + " lacks changes of " + from + " in step " + step);
            }
        }
        traffics.forEach(traffic -> traffic.exchanged(connected));
    }

    private void checkAll() throws InterruptedException {
        for (Node node : running()) {
            check(node);
        }
    }

    private AssertionError at(Node node, AssertionError wrong) {
        return new AssertionError("seed " + seed + ", step " + step + ", " + node + ": " + wrong.getMessage(), wrong);
    }

    private void check(Node node) throws InterruptedException {
        try {
            for (Traffic traffic : traffics) {
                traffic.check(node, outbox, step);
            }
            assertEquals(0, node.divergences());
        } catch (AssertionError wrong) {
            throw at(node, wrong);
        }
    }

    @Override
    public void close() {
        running().forEach(Node::kill);
    }
}
