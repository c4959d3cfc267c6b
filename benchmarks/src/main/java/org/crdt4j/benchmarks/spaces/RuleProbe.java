// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.MemoryNetwork;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.Verdict;

/**
 * Measures a confirmed upload to a large map, with a rule and without one. The floor is the same upload to a map of 100 entries. Stores and
 * network are in memory, so that they do not hide the cost of the rule.
 */
final class RuleProbe {

    private static final int FEW_ENTRIES = 100;

    private RuleProbe() {}

    static JsonArray measure(int entries, Turns turns) throws Exception {
        JsonArray results = new JsonArray();
        for (Measure measure : List.of(Measure.CLIENTS_RULE, Measure.CLIENTS_NO_RULE)) {
            boolean hasRule = measure == Measure.CLIENTS_RULE;
            try (Pair large = new Pair(entries, hasRule);
                    Pair small = new Pair(FEW_ENTRIES, hasRule)) {
                results.addAll(
                        turns.compare(measure, entries, Turns.median(large::upload), Turns.median(small::upload)));
            }
        }
        return results;
    }

    /** A server and its client. */
    private static final class Pair implements AutoCloseable {

        private final Spaces server =
                Spaces.builder("server").store(new MemoryStore()).open();
        private final SpaceEndpoint endpoint;
        private final Spaces client;
        private int uploads;

        Pair(int entries, boolean hasRule) {
            server.space("s")
                    .update(tx -> IntStream.range(0, entries)
                            .forEach(key -> tx.map("m").put(key, key)));
            SpaceEndpoint.Builder<String> builder = SpaceEndpoint.builder(
                    server, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE);
            endpoint = (hasRule ? builder.rule(Pair::keepsTheFirstEntry) : builder)
                    .bytesPerSecond(1L << 40)
                    .build();
            client = Spaces.builder("client")
                    .store(new MemoryStore())
                    .server(new MemoryNetwork(endpoint, ForkJoinPool.commonPool()), () -> "user")
                    .open();
            client.space("s").sync().synced().join();
        }

        private static Verdict keepsTheFirstEntry(String user, Upload upload) {
            boolean isKept = upload.before()
                    .map("m")
                    .get(0)
                    .equals(upload.after().map("m").get(0));
            return isKept && upload.changes().size() == 1 ? Verdict.accept() : Verdict.refuse("the first entry stays");
        }

        /* returns the nanoseconds that it has taken */
        long upload() {
            Space space = client.space("s");
            int number = ++uploads;
            long start = System.nanoTime();
            space.sync()
                    .confirm(() -> space.map("m").put(1 + number % (FEW_ENTRIES - 1), -number))
                    .join();
            return System.nanoTime() - start;
        }

        @Override
        public void close() {
            client.close();
            endpoint.close();
            server.close();
        }
    }
}
