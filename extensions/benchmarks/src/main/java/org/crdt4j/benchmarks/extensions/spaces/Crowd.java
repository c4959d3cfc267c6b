// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.benchmarks.report.Results;

/** Many clients of one server, two to a space. The time of a change runs from when it was due until the other client has applied it. */
final class Crowd {

    private static final int WARM_UP_PERIODS = 2;
    private static final int PERIODS = 2;

    private Crowd() {}

    static JsonArray measure(Postgres database, int count, Duration period) {
        try (Server server = new Server(Postgres.spaces(database.here))) {
            List<BareClient> clients = new ArrayList<>();
            for (int index = 0; index < count; index++) {
                clients.add(new BareClient(server.network(), "crowd/" + index / 2, index % 2));
            }
            clients.forEach(client -> Server.await(client::isReady));
            List<Long> delays = run(clients, period.toNanos());
            JsonArray entries = new JsonArray();
            entries.add(Results.time("clients-crowd-median", count, "OURS", delays.get(delays.size() / 2)));
            entries.add(Results.time("clients-crowd-p99", count, "OURS", delays.get(delays.size() * 99 / 100)));
            return entries;
        }
    }

    /* returns the delays, sorted */
    private static List<Long> run(List<BareClient> clients, long period) {
        List<Integer> order = new ArrayList<>();
        for (int index = 0; index < clients.size(); index++) {
            order.add(index);
        }
        Collections.shuffle(order, new Random(1));
        Queue<Long> delays = new ConcurrentLinkedQueue<>();
        long start = System.nanoTime();
        for (int turn = 0; turn < (WARM_UP_PERIODS + PERIODS) * clients.size(); turn++) {
            long due = start + turn * period / clients.size();
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            int index = order.get(turn % clients.size());
            boolean counts = turn >= WARM_UP_PERIODS * clients.size();
            clients.get(index ^ 1).expect(counts ? () -> delays.add(System.nanoTime() - due) : () -> {});
            clients.get(index).change();
        }
        Server.await(() -> delays.size() == PERIODS * clients.size());
        return delays.stream().sorted().toList();
    }
}
