// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.editors;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Clients type, five in a document. In each round, each types a word and moves its cursor. A delay is the time from when an edit was due
 * until another client has applied it. It fails if an edit does not arrive.
 */
final class Typing {

    static final Duration ROUND = Duration.ofSeconds(2);

    private static final int IN_A_DOCUMENT = 5;
    private static final int CONNECTING = 25;

    final Histogram delays = new ConcurrentHistogram(3);

    private final ServerProcess server;
    private final EditorsProbe.Sizes sizes;
    private final List<Client> clients = new ArrayList<>();
    private final Semaphore arrivals = new Semaphore(0);

    Typing(ServerProcess server, EditorsProbe.Sizes sizes) {
        this.server = server;
        this.sizes = sizes;
    }

    /** Returns the processor time of the server for each second of typing. */
    long run() throws InterruptedException {
        connect();
        warmUp();
        delays.reset();
        long before = server.processorNanos();
        type();
        awaitRounds(sizes.rounds());
        long used = server.processorNanos() - before;
        for (int id = 0; id < clients.size(); id++) {
            if (!clients.get(id)
                    .text()
                    .equals(clients.get(id - id % IN_A_DOCUMENT).text())) {
                throw new IllegalStateException("the clients of a document differ");
            }
        }
        return used / (sizes.rounds() * ROUND.toSeconds());
    }

    private void connect() {
        List<CompletableFuture<Client>> connecting = new ArrayList<>();
        for (int id = 0; id < sizes.clients(); id++) {
            if (id >= CONNECTING) {
                connecting.get(id - CONNECTING).join();
            }
            connecting.add(server.connect(id, "typed-" + id / IN_A_DOCUMENT, this::arrived));
        }
        connecting.forEach(client -> clients.add(client.join()));
    }

    private void arrived(long dueNanos) {
        delays.recordValue(System.nanoTime() - dueNanos);
        arrivals.release();
    }

    private void awaitRounds(int rounds) throws InterruptedException {
        if (!arrivals.tryAcquire(rounds * clients.size() * (IN_A_DOCUMENT - 1), 2, TimeUnit.MINUTES)) {
            throw new IllegalStateException("edits have not arrived");
        }
    }

    /* As fast as the server can. At the pace of typists, a JVM would still be compiling during the measurement. */
    private void warmUp() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(sizes.warmUpSeconds());
        do {
            clients.forEach(client -> client.type(System.nanoTime()));
            awaitRounds(1);
        } while (end - System.nanoTime() > 0);
    }

    /* Each client has a random phase, so edits also come in bursts. */
    private void type() {
        Random random = new Random(1);
        long[] phases =
                random.longs(clients.size(), 0, ROUND.toNanos()).sorted().toArray();
        List<Client> inTurn = new ArrayList<>(clients);
        Collections.shuffle(inTurn, random);
        long start = System.nanoTime();
        for (int round = 0; round < sizes.rounds(); round++) {
            for (int turn = 0; turn < phases.length; turn++) {
                long due = start + round * ROUND.toNanos() + phases[turn];
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                inTurn.get(turn).type(due);
            }
        }
    }
}
