// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.editors;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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
    private final CountDownLatch missing;
    private volatile long measuredFrom;

    Typing(ServerProcess server, EditorsProbe.Sizes sizes) {
        this.server = server;
        this.sizes = sizes;
        missing = new CountDownLatch((sizes.warmUps() + sizes.rounds()) * sizes.clients() * (IN_A_DOCUMENT - 1));
    }

    /** Returns the processor time of the server for each second of typing. */
    long run() throws InterruptedException {
        connect();
        long before = type();
        if (!missing.await(2, TimeUnit.MINUTES)) {
            throw new IllegalStateException(missing.getCount() + " edits have not arrived");
        }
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
        if (dueNanos - measuredFrom >= 0) {
            delays.recordValue(System.nanoTime() - dueNanos);
        }
        missing.countDown();
    }

    /* Each client has a random phase, so edits also come in bursts. Returns the processor time at the end of the warm-up. */
    private long type() {
        Random random = new Random(1);
        long[] phases =
                random.longs(clients.size(), 0, ROUND.toNanos()).sorted().toArray();
        List<Client> inTurn = new ArrayList<>(clients);
        Collections.shuffle(inTurn, random);
        long before = server.processorNanos();
        long start = System.nanoTime();
        measuredFrom = start + sizes.warmUps() * ROUND.toNanos();
        for (int round = 0; round < sizes.warmUps() + sizes.rounds(); round++) {
            if (round == sizes.warmUps()) {
                before = server.processorNanos();
            }
            for (int turn = 0; turn < phases.length; turn++) {
                long due = start + round * ROUND.toNanos() + phases[turn];
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                inTurn.get(turn).type(due);
            }
        }
        return before;
    }
}
