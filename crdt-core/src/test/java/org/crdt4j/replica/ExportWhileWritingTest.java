// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Things happen while an export encodes a value in the middle of the objects. */
final class ExportWhileWritingTest {

    private final AtomicReference<Runnable> atNextEncoding = new AtomicReference<>(() -> {});
    private final Codec codec = Codec.builder()
            .register(Path.class, 100, this::text, (String text) -> Path.of(text))
            .build();
    private final Replica eu =
            Replica.builder("eu").codec(codec).retention(Duration.ZERO).open();
    private final Replica us = Replica.builder("us").codec(codec).open();

    @TempDir
    Path directory;

    private Path file;

    private String text(Path path) {
        atNextEncoding.getAndSet(() -> {}).run();
        return path.toString();
    }

    @BeforeEach
    void fill() {
        file = directory.resolve("backup");
        eu.counter("a").increment(5);
        eu.set("files").add(Path.of("x"));
        for (int user = 0; user < 1_100; user++) {
            eu.register("user/" + user).assign(user);
        }
        eu.counter("z").increment(5);
    }

    private void exportWhileAnotherThread(Runnable action) {
        atNextEncoding.set(() -> CompletableFuture.runAsync(action)
                .orTimeout(2, TimeUnit.MINUTES)
                .join());
        eu.exportTo(file);
        assertEquals(List.of(), us.importFrom(file));
        assertEquals(1_103, us.names().size());
        assertArrayEquals(new String[] {"backup"}, directory.toFile().list());
    }

    @Test
    void transaction_doesNotWait_andIsNotInTheFile() {
        exportWhileAnotherThread(() -> eu.update(tx -> {
            tx.counter("a").decrement();
            tx.counter("z").increment();
            tx.counter("zz").increment();
        }));
        assertEquals(6, eu.counter("z").value());
        assertEquals(
                List.of(5L, 5L),
                List.of(us.counter("a").value(), us.counter("z").value()));
    }

    @Test
    void closing_letsTheExportEnd() {
        exportWhileAnotherThread(eu::close);
    }

    @Test
    void secondExportToTheSameFile_damagesNeither() {
        exportWhileAnotherThread(() -> eu.exportTo(file));
    }

    @Test
    void error_leavesNoFile() {
        atNextEncoding.set(() -> {
            throw new LinkageError("no serializer");
        });
        assertThrows(LinkageError.class, () -> eu.exportTo(file));
        assertArrayEquals(new String[0], directory.toFile().list());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void objectThatCannotBeEncoded_staysAtTheImporter_andArrivesLater(boolean hasDroppedObjects) {
        Talk.among(eu, us);
        eu.set("files").add(Path.of("y"));
        eu.counter("z").increment();
        if (hasDroppedObjects) {
            eu.register("user/7").delete();
            eu.compact();
        }
        atNextEncoding.set(() -> {
            throw new IllegalStateException("no text");
        });
        assertThrows(IllegalStateException.class, () -> eu.exportTo(file));
        us.importFrom(file.resolveSibling(file.getFileName() + ".incomplete"));
        assertEquals(6, us.counter("z").value());
        assertEquals(Set.of(Path.of("x")), us.set("files").snapshot());
        assertFalse(us.version().covers(eu.version()));
        Talk.among(eu, us);
        assertEquals(RandomEdits.values(eu), RandomEdits.values(us));
    }
}
