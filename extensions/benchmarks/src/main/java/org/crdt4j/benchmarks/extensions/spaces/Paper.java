// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.extensions.spaces;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.benchmarks.text.RecordedSession;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.history.SpaceHistory;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;

/** The recorded paper in a space: what a keystroke of a client takes, and its history. */
final class Paper {

    private static final String SPACE = "doc/paper";
    private static final String TEXT = "text";
    private static final int PLACES = 10;
    private static final int SINGLE_KEYS = 50;
    private static final int STEP = 100;
    private static final int PAGE = 50;
    private static final int SAMPLES = 21;

    private final RecordedSession session = new RecordedSession();
    private final int count;

    Paper(int count) throws IOException {
        this.count = count;
        session.read();
    }

    /** At the end of each tenth of the paper, some keystrokes travel one by one. Their mean counts. */
    JsonArray keystrokes() {
        try (Server server = new Server(new MemoryStore())) {
            CountingNetwork sending = new CountingNetwork(server.network());
            CountingNetwork receiving = new CountingNetwork(server.network());
            long up = 0;
            long down = 0;
            try (Spaces ann = Server.client(new MemoryStore(), sending);
                    Spaces bob = Server.client(new MemoryStore(), receiving)) {
                for (int place = 0; place < PLACES; place++) {
                    int end = (place + 1) * count / PLACES;
                    session.type(ann.space(SPACE).text(TEXT), place * count / PLACES, end - SINGLE_KEYS);
                    ann.space(SPACE).sync().synced().join();
                    bob.space(SPACE).sync().synced().join();
                    up -= sending.up.get();
                    down -= receiving.down.get();
                    for (int key = end - SINGLE_KEYS; key < end; key++) {
                        press(key, ann.space(SPACE), bob.space(SPACE));
                    }
                    up += sending.up.get();
                    down += receiving.down.get();
                }
                check(ann.space(SPACE)
                        .text(TEXT)
                        .toString()
                        .equals(bob.space(SPACE).text(TEXT).toString()));
            }
            JsonArray entries = new JsonArray();
            entries.add(Results.entry("clients-key-up", 0, "OURS", up / (PLACES * SINGLE_KEYS)));
            entries.add(Results.entry("clients-key-down", 0, "OURS", down / (PLACES * SINGLE_KEYS)));
            return entries;
        }
    }

    private void press(int key, Space writer, Space reader) {
        ReplicatedText text = writer.text(TEXT);
        session.type(text, key, key + 1);
        Server.await(() -> reader.text(TEXT).length() == text.length());
        Server.awaitStored(writer);
        Server.awaitStored(reader);
    }

    /** The history is its archive and the log since the last snapshot. */
    JsonArray history() {
        Store store = new MemoryStore();
        JsonArray entries = new JsonArray();
        try (Spaces spaces = Spaces.builder("ann").store(store).keepHistory().open()) {
            Space space = spaces.space(SPACE);
            for (int key = 0; key < count; key += STEP) {
                int from = key;
                space.confirm(() -> space.update(tx -> session.type(tx.text(TEXT), from, Math.min(count, from + STEP))))
                        .join();
            }
            SpaceHistory history = space.history();
            long middle = history.latest().revision() / 2;
            entries.add(Results.time(
                    "clients-at",
                    0,
                    "OURS",
                    median(() -> history.at(middle).text(TEXT).length() > 0)));
            entries.add(Results.time(
                    "clients-page",
                    0,
                    "OURS",
                    median(() -> !history.revisions(PAGE).isEmpty())));

            Store.Log log = store.read(SPACE, 0);
            long bytes = log.entries().stream()
                    .mapToLong(entry -> entry.data().length)
                    .sum();
            for (Store.Mark mark : store.marks(SPACE, "history/", "", Integer.MAX_VALUE)) {
                bytes += mark.value().length;
            }
            Store.Snapshot snapshot = log.snapshot();
            entries.add(Results.entry("clients-history", 0, "OURS", bytes));
            entries.add(Results.entry("clients-snapshot", 0, "OURS", snapshot == null ? 0 : snapshot.data().length));
        }
        return entries;
    }

    private static long median(BooleanSupplier read) {
        return LongStream.range(0, SAMPLES)
                .map(sample -> {
                    long start = System.nanoTime();
                    check(read.getAsBoolean());
                    return System.nanoTime() - start;
                })
                .sorted()
                .toArray()[SAMPLES / 2];
    }

    private static void check(boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException("what was read is not what was typed");
        }
    }
}
