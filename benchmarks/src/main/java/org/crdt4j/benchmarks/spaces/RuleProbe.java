// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.MemoryNetwork;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Upload;
import org.crdt4j.spaces.sync.Verdict;

/**
 * Measures a confirmed upload to a map of 100 and of 100,000 entries, with a rule and without one. Stores and network are in memory, so that
 * they do not hide the cost of the rule. The four cases take turns.
 */
public final class RuleProbe {

    private static final int WARM_UP = 3_000;
    private static final int UPLOADS = 3_001;

    private RuleProbe() {}

    /** Prints the median times. */
    public static void main(String[] arguments) {
        try (Pair small = new Pair(100, true);
                Pair large = new Pair(100_000, true);
                Pair smallFloor = new Pair(100, false);
                Pair largeFloor = new Pair(100_000, false)) {
            for (int index = -WARM_UP; index < UPLOADS; index++) {
                for (Pair pair : List.of(small, large, smallFloor, largeFloor)) {
                    pair.upload(index);
                }
            }
            print("with a rule", small, large);
            print("without one", smallFloor, largeFloor);
        }
    }

    private static void print(String title, Pair small, Pair large) {
        System.out.printf(
                Locale.ROOT,
                "%s: %.0f us with 100 entries, %.0f us with 100,000, ratio %.2f%n",
                title,
                small.micros(),
                large.micros(),
                large.micros() / small.micros());
    }

    /** A server and its client. */
    private static final class Pair implements AutoCloseable {

        private final Spaces server =
                Spaces.builder("server").store(new MemoryStore()).open();
        private final SpaceEndpoint endpoint;
        private final Spaces client;
        private final long[] nanos = new long[UPLOADS];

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

        /* An upload with a negative index is not counted. */
        void upload(int index) {
            Space space = client.space("s");
            long start = System.nanoTime();
            space.sync()
                    .confirm(() -> space.map("m").put(1 + Math.floorMod(index, 99), index - 2 * UPLOADS))
                    .join();
            nanos[Math.max(0, index)] = System.nanoTime() - start;
        }

        double micros() {
            Arrays.sort(nanos);
            return nanos[UPLOADS / 2] / 1e3;
        }

        @Override
        public void close() {
            client.close();
            endpoint.close();
            server.close();
        }
    }
}
