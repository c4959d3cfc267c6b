// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.codec.ClassHistory;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.faults.Processes;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Processes that share only a PostgreSQL database compare their classes through it. */
@Tag("slow")
final class ClassesOnPostgresTest {
    private static final Codec RELEASED =
            Codec.builder().register(Price.class, 100).build();
    private static final Codec SWAPPED =
            Codec.builder().register(Swapped.class, 100).build();

    record Price(int net, int tax) {}

    record Swapped(int tax, int net) {}

    private final Fixtures fixtures = new Fixtures();
    private final List<Spaces> opened = new CopyOnWriteArrayList<>();
    private String url;

    @BeforeEach
    void createSchema() {
        Fixtures.assumePostgres();
        url = PostgresCluster.shared().newSchema();
    }

    @AfterEach
    void close() {
        opened.forEach(Spaces::close);
        fixtures.close();
    }

    private Spaces open(Store store, Codec codec) {
        Spaces spaces = Spaces.builder("shop")
                .codec(codec)
                .store(store)
                .patience(Processes.LONG)
                .open();
        opened.add(spaces);
        return spaces;
    }

    @Test
    void undeclaredChange_isRefused_andReadsTheRightValuesOnceItIsDeclared() {
        Space order = open(fixtures.listening(url), RELEASED).space("order");
        stored(order, () -> order.register("price").assign(new Price(100, 19)));

        assertThrows(IncompatibleTypeException.class, () -> open(fixtures.listening(url), SWAPPED));

        Codec declared = Codec.builder()
                .register(Swapped.class, 100, ClassHistory.start("net", "tax"))
                .build();
        assertEquals(
                Optional.of(new Swapped(19, 100)),
                open(fixtures.listening(url), declared)
                        .space("order")
                        .register("price")
                        .value());
    }

    @Test
    @Tag("long")
    void ofTwoConflictingVersionsThatStartAtOnce_oneIsRefused() {
        Store first = fixtures.listening(url);
        Store second = fixtures.listening(url);

        CompletableFuture<Boolean> released = CompletableFuture.supplyAsync(() -> opens(first, RELEASED));
        boolean swapped = opens(second, SWAPPED);

        assertEquals(!swapped, released.join());
    }

    private boolean opens(Store store, Codec codec) {
        try {
            open(store, codec);
            return true;
        } catch (IncompatibleTypeException refused) {
            return false;
        }
    }
}
