// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.spaces;

import com.google.gson.JsonArray;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntPredicate;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.socket.MemoryNetwork;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Verdict;

/**
 * Measures how long a device takes to upload its offline edits if a rule refuses some of them, so that the others are issued again. Stores and
 * network are in memory.
 */
final class RefusalsProbe {

    private static final int BYTES_OF_A_PAGE = 1_000;
    private static final int FEW_PAGES = 10;

    private RefusalsProbe() {}

    /** Measures some number of edits in a space with some number of pages, which the edits do not touch. */
    static JsonArray measure(int edits, int pages, Turns turns) throws Exception {
        JsonArray results = turns.compare(
                Measure.CLIENTS_ONE_REFUSAL,
                edits,
                end -> upload(edits, pages, edit -> edit == 0),
                end -> upload(edits, FEW_PAGES, edit -> edit == 0));
        results.addAll(turns.compare(
                Measure.CLIENTS_MANY_REFUSALS,
                edits,
                end -> upload(edits, pages, edit -> edit % 10 == 0),
                end -> upload(edits, pages, edit -> false)));
        return results;
    }

    /* returns the nanoseconds from connecting until each edit has its outcome */
    private static long upload(int edits, int pages, IntPredicate isRefused) {
        try (Spaces server = Spaces.builder("server").store(new MemoryStore()).open();
                SpaceEndpoint endpoint = SpaceEndpoint.<String>builder(
                                server, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                        .rule((user, upload) ->
                                upload.names().contains("price") ? Verdict.refuse("it is fixed") : Verdict.accept())
                        .bytesPerSecond(1L << 40)
                        .build()) {
            write(server.space("s"), pages);
            MemoryNetwork network = new MemoryNetwork(endpoint, ForkJoinPool.commonPool());
            try (Spaces client = Spaces.builder("client")
                    .store(new MemoryStore())
                    .server(network, () -> "user")
                    .open()) {
                Space space = client.space("s");
                space.sync().synced().join();
                network.cut();
                long accepted = edit(space, edits, isRefused);
                CompletableFuture<Void> last =
                        space.sync().confirm(() -> space.counter("count").increment());
                network.mend();
                long start = System.nanoTime();
                client.reconnect();
                last.join();
                long nanoseconds = System.nanoTime() - start;
                if (server.space("s").counter("count").value() != accepted + 1) {
                    throw new IllegalStateException("the server does not have exactly the accepted edits");
                }
                return nanoseconds;
            }
        }
    }

    private static void write(Space space, int pages) {
        SplittableRandom random = new SplittableRandom(1);
        byte[] page = new byte[BYTES_OF_A_PAGE / 2];
        for (int number = 0; number < pages; number++) {
            random.nextBytes(page);
            space.map("pages").put(number, HexFormat.of().formatHex(page));
        }
    }

    /* returns how many of the edits the rule accepts */
    private static long edit(Space space, int edits, IntPredicate isRefused) {
        long accepted = 0;
        for (int edit = 0; edit < edits; edit++) {
            boolean changesPrice = isRefused.test(edit);
            space.update(tx -> {
                tx.text("notes").append("x");
                tx.counter("count").increment();
                if (changesPrice) {
                    tx.counter("price").increment();
                }
            });
            accepted += changesPrice ? 0 : 1;
        }
        return accepted;
    }
}
