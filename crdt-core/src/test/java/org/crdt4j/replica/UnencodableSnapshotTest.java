// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.api.Test;

/** A value that was stored cannot be encoded for a while, by a fault of the application. */
class UnencodableSnapshotTest {

    private static final Set<Object> FILES = Set.of(Path.of("a"), Path.of("b"), Path.of("c"));

    private final InMemoryStorage storage = new InMemoryStorage();
    private boolean isFaulty;

    private final Codec codec = Codec.builder()
            .register(Path.class, 100, this::text, (String text) -> Path.of(text))
            .build();

    private String text(Path path) {
        if (isFaulty && path.equals(Path.of("b"))) {
            throw new IllegalStateException("no text for b");
        }
        return path.toString();
    }

    private Replica open() {
        return Replica.builder("here").codec(codec).storage(storage).open();
    }

    @Test
    void snapshotWithoutTheValue_doesNotReplaceTheRecords() {
        try (Replica replica = open()) {
            FILES.forEach(replica.set("files")::add);
            isFaulty = true;
            replica.checkpoint();
            isFaulty = false;
        }
        try (Replica again = open()) {
            assertEquals(FILES, again.set("files").snapshot());
            again.checkpoint();
        }
        try (Replica again = open()) {
            assertEquals(FILES, again.set("files").snapshot());
        }
    }

    @Test
    void newIdentity_losesNothing_thatCannotBeEncodedThen() {
        Replica peer = Replica.builder("peer").codec(codec).open();
        try (Replica replica = open()) {
            FILES.forEach(replica.set("files")::add);
            replica.counter("changes").increment();
            replica.checkpoint();
            replica.set("files").remove(Path.of("a"));
            replica.set("more").add(Path.of("b"));
            Talk.among(replica, peer);
            isFaulty = true;
            ReplicaId before = replica.id();
            peer.retire(before);
            Talk.among(replica, peer);
            assertNotEquals(before, replica.id());
            replica.counter("changes").increment();
        }
        for (int incarnation = 1; incarnation < 3; incarnation++) {
            ReplicaId next;
            try (Replica again = open()) {
                assertComplete(again);
                next = again.id().nextIncarnation();
            }
            Replica.builder("here")
                    .codec(codec)
                    .storage(storage)
                    .id(next)
                    .open()
                    .close();
        }
        isFaulty = false;
        try (Replica again = open()) {
            assertComplete(again);
            Invariants.check(again);
            again.checkpoint();
            Talk.among(again, peer);
            assertComplete(peer);
            assertEquals(again.version(), peer.version());
        }
        try (Replica again = open()) {
            assertComplete(again);
        }
    }

    private static void assertComplete(Replica replica) {
        assertEquals(Set.of(Path.of("b"), Path.of("c")), replica.set("files").snapshot());
        assertEquals(Set.of(Path.of("b")), replica.set("more").snapshot());
        assertEquals(2, replica.counter("changes").value());
    }
}
