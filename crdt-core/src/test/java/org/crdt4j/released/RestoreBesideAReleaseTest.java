// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restarts and restores of a replica with a storage lose nothing beside the last release. */
@Tag("slow")
@Tag("thresholds")
final class RestoreBesideAReleaseTest {
    private static final ReplicaId EU = ReplicaId.of(7);

    private final InMemoryStorage disk = new InMemoryStorage();

    private static AnyReplica start() {
        AnyReplica old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        old.open(1);
        return old;
    }

    private static Replica open(InMemoryStorage storage) {
        return AnyRelease.withId(Replica.builder("eu"), EU).storage(storage).open();
    }

    private static void synchronise(Replica today, AnyReplica old) {
        for (int round = 0; round < 2; round++) {
            Conversation.between(today.digest(), message -> replies(today, message), old.digest(), old::receive);
        }
    }

    private static List<byte[]> replies(Replica replica, byte[] message) {
        List<byte[]> replies = new ArrayList<>();
        replica.receive(message).replies().forEachRemaining(replies::add);
        return replies;
    }

    @Test
    void ordinaryRestarts_areNoForkForAnyReplica() {
        AnyReplica old = start();
        Replica behindOld = Replica.builder("us").open();
        for (int start = 1; start <= 6; start++) {
            try (Replica eu = open(disk)) {
                if (start % 2 == 0) {
                    eu.onPush(old::receive);
                    eu.onPush(behindOld::receive);
                }
                eu.counter("sold").increment();
                eu.update(tx -> {
                    tx.counter("sold").increment();
                    tx.set("orders").add("order");
                });
                if (start % 3 == 0) {
                    eu.deltasSince(behindOld.version()).forEach(old::receive);
                }
                synchronise(eu, old);
                old.everything().forEach(behindOld::receive);
                assertEquals(String.valueOf(2 * start), old.counter("sold"));
                assertEquals(2L * start, behindOld.counter("sold").value());
                assertEquals(eu.version().toText(), behindOld.version().toText());
                assertEquals(EU, eu.id());
            }
        }
    }

    @Test
    void unsentWritesOfARestoredReplica_moveWhenAReleasedPeerKnowsTheirNumbers() {
        AnyReplica old = start();
        InMemoryStorage backup = new InMemoryStorage();
        try (Replica eu = open(disk)) {
            eu.counter("sold").increment();
            backup.replaceBy(disk.loadSnapshot().orElseThrow());
            disk.loadRecords().forEach(backup::append);
            eu.counter("sold").increment();
            synchronise(eu, old);
        }
        Replica restored = open(backup);
        restored.counter("sold").increment();
        synchronise(restored, old);
        assertNotEquals(EU, restored.id());
        assertEquals(3, restored.counter("sold").value());
        assertEquals("3", old.counter("sold"));
    }
}
