// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.crdt4j.error.CorruptDataException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that exchange their changes by files. */
class ExchangeFileTest {

    private final Replica eu = Replica.builder("eu").open();
    private final Replica us = Replica.builder("us").open();

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void fill() {
        file = directory.resolve("eu.crdt");
        eu.set("tags").addAll(List.of("a", "b"));
        eu.counter("stock").increment(5);
        us.set("tags").add("c");
    }

    @Test
    void whatAReplicaHas_isMergedByAnother() {
        eu.exportTo(file);
        assertEquals(List.of(), us.importFrom(file));
        assertEquals(Set.of("a", "b", "c"), us.set("tags").snapshot());
        assertEquals(5, us.counter("stock").value());
        us.importFrom(file);
        assertEquals(5, us.counter("stock").value(), "importing twice changes nothing");

        us.exportTo(file);
        eu.importFrom(file);
        assertEquals(us.version(), eu.version());
        assertEquals(us.set("tags").snapshot(), eu.set("tags").snapshot());
    }

    @Test
    void replicaWithoutAnything_canBeExportedToo() {
        Replica.builder("new").open().exportTo(file);
        assertEquals(List.of(), us.importFrom(file));
    }

    @Test
    void damagedFile_isRefusedWhole() throws IOException {
        eu.exportTo(file);
        byte[] intact = Files.readAllBytes(file);
        for (int length = 0; length < intact.length; length++) {
            refuse(Arrays.copyOf(intact, length));
        }
        for (int index = 0; index < intact.length; index++) {
            byte[] changed = intact.clone();
            changed[index] ^= 0x40;
            refuse(changed);
        }
        refuse(Arrays.copyOf(intact, intact.length + 1));
    }

    /* Were empty records skipped or verified, each four zeros would cost a round, and here the first message would be merged. */
    @Test
    void emptyRecord_endsTheFileAtOnce_evenWithTheRightChecksum() throws IOException {
        eu.exportTo(file);
        byte[] intact = Files.readAllBytes(file);
        ByteBuffer padded = ByteBuffer.allocate(intact.length + 4_000).put(intact, 0, intact.length - 8);
        padded.putInt(padded.capacity() - 8, -1);
        CRC32C checksum = new CRC32C();
        checksum.update(padded.array(), 0, padded.capacity() - 4);
        padded.putInt(padded.capacity() - 4, (int) checksum.getValue());
        assertTrue(refuse(padded.array()).contains("damaged"));
        assertTrue(refuse(Arrays.copyOf(Arrays.copyOf(intact, intact.length - 10), 1 << 20))
                .contains("damaged"));
    }

    @Test
    void runOfEmptyMessages_isRefusedAtTheFirst() {
        AtomicInteger taken = new AtomicInteger();
        List<byte[]> empty = new AbstractList<>() {
            @Override
            public byte[] get(int index) {
                taken.incrementAndGet();
                return new byte[0];
            }

            @Override
            public int size() {
                return 10_000;
            }
        };
        assertThrows(CorruptDataException.class, () -> us.receiveAll(empty));
        assertEquals(1, taken.get());
    }

    private String refuse(byte[] bytes) throws IOException {
        Files.write(file, bytes);
        String message = assertThrows(CorruptDataException.class, () -> us.importFrom(file))
                .getMessage();
        assertEquals(Set.of("c"), us.set("tags").snapshot());
        assertEquals(Set.of("tags"), us.names());
        return message;
    }

    @Test
    void otherFiles_areNamedForWhatTheyAre() throws IOException {
        assertTrue(
                refuse("no export at all".getBytes(StandardCharsets.US_ASCII)).endsWith("was not written by exportTo"));
        assertTrue(refuse("CRDT4JX\u0002 and more".getBytes(StandardCharsets.US_ASCII))
                .contains("newer version"));
        assertThrows(UncheckedIOException.class, () -> us.importFrom(directory.resolve("missing")));
    }

    @Test
    void exportThatFails_leavesTheFileAsItWas() throws IOException {
        eu.exportTo(file);
        byte[] before = Files.readAllBytes(file);
        Files.createDirectory(directory.resolve("eu.crdt.part"));
        assertThrows(UncheckedIOException.class, () -> eu.exportTo(file));
        assertEquals(-1, Arrays.mismatch(before, Files.readAllBytes(file)));
        assertFalse(Files.exists(directory.resolve("eu.crdt.part")));
    }
}
