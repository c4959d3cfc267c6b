// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.editors;

import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YAccess;
import org.crdt4j.yjs.endpoint.YEndpoint;

/**
 * One node serves 1,000 clients in 200 documents over loopback WebSockets. Each client makes a change every five seconds. Prints the time
 * from when a change was due until each other client of its document has applied it, and fails if one is missing.
 */
public final class EditorsProbe {

    private static final int CLIENTS = 1_000;
    private static final int DOCUMENTS = 200;
    private static final int OTHERS = CLIENTS / DOCUMENTS - 1;
    private static final int WARM_UP_ROUNDS = 2;
    private static final long ROUND_NANOS = Duration.ofSeconds(5).toNanos();

    private final int rounds;
    private final List<Client> clients = new ArrayList<>();
    private final Histogram micros = new ConcurrentHistogram(3);

    /* how late the changes were made: the pauses of the machine and the JVM, which are part of the measured times */
    private final Histogram floorMicros = new Histogram(3);
    private final CountDownLatch missing;
    private volatile long measuredFrom;

    private EditorsProbe(int rounds) {
        this.rounds = rounds;
        missing = new CountDownLatch((WARM_UP_ROUNDS + rounds) * CLIENTS * OTHERS);
    }

    /** Takes the number of measured rounds of five seconds, and optionally a new directory for a durable storage. */
    public static void main(String[] arguments) throws Exception {
        ReplicaBuilder builder = Replica.builder("probe");
        if (arguments.length > 1) {
            builder.storage(DurableStorage.open(Path.of(arguments[1])));
        }
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (Replica replica = builder.open()) {
            YEndpoint<String> endpoint = new YEndpoint<>(replica, (document, user) -> YAccess.WRITE);
            var unused = timer.scheduleWithFixedDelay(endpoint::resume, 100, 100, TimeUnit.MILLISECONDS);
            Server server = new Server(endpoint);
            server.start();
            try {
                EditorsProbe probe = new EditorsProbe(Integer.parseInt(arguments[0]));
                probe.connect(server.port.get(1, TimeUnit.MINUTES));
                probe.type();
                probe.report(replica);
            } finally {
                timer.shutdownNow();
                server.stop();
            }
        }
    }

    private void connect(int port) throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        for (int id = 0; id < CLIENTS; id++) {
            Client client = new Client(id, this::arrived);
            URI address = URI.create("ws://127.0.0.1:" + port + "/" + id % DOCUMENTS);
            http.newWebSocketBuilder().buildAsync(address, client).get(1, TimeUnit.MINUTES);
            client.synced.get(1, TimeUnit.MINUTES);
            clients.add(client);
        }
    }

    private void arrived(long dueNanos) {
        if (dueNanos - measuredFrom >= 0) {
            micros.recordValue((System.nanoTime() - dueNanos) / 1_000);
        }
        missing.countDown();
    }

    /* Each client has a random phase, so changes also come in bursts. */
    private void type() {
        Random random = new Random(1);
        long[] phases = random.longs(CLIENTS, 0, ROUND_NANOS).sorted().toArray();
        List<Client> inTurn = new ArrayList<>(clients);
        Collections.shuffle(inTurn, random);
        long start = System.nanoTime();
        measuredFrom = start + WARM_UP_ROUNDS * ROUND_NANOS;
        for (int round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
            for (int turn = 0; turn < CLIENTS; turn++) {
                long due = start + round * ROUND_NANOS + phases[turn];
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                if (round >= WARM_UP_ROUNDS) {
                    floorMicros.recordValue((System.nanoTime() - due) / 1_000);
                }
                inTurn.get(turn).type(due);
            }
        }
    }

    private static void print(String what, Histogram times) {
        System.out.printf(
                Locale.ROOT,
                "%s; ms: median %.1f, p99 %.1f, maximum %.1f%n",
                what,
                times.getValueAtPercentile(50) / 1e3,
                times.getValueAtPercentile(99) / 1e3,
                times.getMaxValue() / 1e3);
    }

    private void report(Replica replica) throws InterruptedException {
        boolean isComplete = missing.await(30, TimeUnit.SECONDS);
        print(micros.getTotalCount() + " of " + rounds * CLIENTS * OTHERS + " deliveries", micros);
        print("floor, the delay of the timer", floorMicros);
        for (int id = 0; id < CLIENTS; id++) {
            String onServer = ReplicatedYDocument.of(replica, "doc/" + id % DOCUMENTS)
                    .read(document -> document.text("notes").value());
            if (!isComplete || !clients.get(id).text().equals(onServer)) {
                throw new IllegalStateException("not every client has the text of the server");
            }
        }
    }
}
