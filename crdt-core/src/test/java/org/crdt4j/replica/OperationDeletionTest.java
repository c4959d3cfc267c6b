// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpAddWinsSet.Operation;
import org.crdt4j.op.SourceId;
import org.crdt4j.op.SourcePartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletion of operation-based objects through their handles. */
class OperationDeletionTest {

    private final Replica eu = replica("eu", 1).open();
    private final Replica us = replica("us", 2).open();

    private static ReplicaBuilder replica(String name, long id) {
        return Replica.builder(name).id(ReplicaId.of(id)).time(() -> Instant.ofEpochMilli(1_000));
    }

    private static ReplicatedOperations<OpAddWinsSet<String>, Operation<String>, SetChange<String>> tags(
            ReplicaObjects in) {
        return in.operations("tags", OpAddWinsSet.<String>type());
    }

    private static void add(ReplicaObjects at, String element) {
        tags(at).update(set -> set.add(element));
    }

    @Test
    void deletion_winsOverConcurrentOperations_andListenersSeeWhatIsGone() {
        add(eu, "old");
        Talk.among(eu, us);
        add(us, "concurrent");
        List<SetChange<String>> changes = new ArrayList<>();
        tags(us).onChange(change -> changes.add(change.change()));
        tags(eu).delete();
        Talk.among(eu, us);
        for (Replica replica : List.of(eu, us)) {
            assertEquals(Set.of(), tags(replica).value());
            assertEquals(Set.of(), replica.names());
            assertEquals(1, tags(replica).generation());
            assertEquals(0, replica.stats().divergences());
        }
        assertEquals(List.of(new SetChange<>(Set.of(), Set.of("old", "concurrent"))), changes);
        assertEquals(eu.version(), us.version());
    }

    @Test
    void concurrentDeletions_keepWhatEachWritesAfterwards() {
        add(eu, "old");
        Talk.among(eu, us);
        for (Replica replica : List.of(eu, us)) {
            tags(replica).delete();
            tags(replica).delete();
            add(replica, replica.name());
        }
        Talk.among(eu, us);
        assertEquals(Set.of("eu", "us"), tags(eu).value());
        assertEquals(Set.of("eu", "us"), tags(us).value());
        assertEquals(Set.of("tags"), us.names());
    }

    @Test
    void objectWithoutOperations_isNotDeleted() {
        add(eu, "unseen");
        tags(us).delete();
        assertEquals(VersionVector.empty(), us.version());
        Talk.among(eu, us);
        assertEquals(Set.of("unseen"), tags(us).value());
    }

    @Test
    void transaction_replacesAnObjectInOneEvent_orNotAtAll() {
        add(eu, "old");
        Talk.among(eu, us);
        assertThrows(
                ArithmeticException.class,
                () -> eu.update(tx -> {
                    tags(tx).delete();
                    throw new ArithmeticException();
                }));
        assertEquals(Set.of("old"), tags(eu).value());
        us.receive(Talk.push(
                eu,
                replica -> replica.update(tx -> {
                    add(tx, "dropped");
                    tags(tx).delete();
                    add(tx, "new");
                })));
        add(eu, "later");
        Talk.among(eu, us);
        assertEquals(Set.of("new", "later"), tags(us).value());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterARestart_lateOperationsStillHaveNoEffect(boolean fromSnapshot) {
        InMemoryStorage storage = new InMemoryStorage();
        byte[] late = Talk.push(us, replica -> add(replica, "late"));
        try (Replica before = replica("asia", 3).storage(storage).open()) {
            add(before, "old");
            tags(before).delete();
            if (fromSnapshot) {
                before.checkpoint();
            }
        }
        try (Replica after = replica("asia", 3).storage(storage).open()) {
            after.receive(late);
            assertEquals(Set.of(), after.names());
            add(after, "new");
            Talk.among(after, us);
            assertEquals(Set.of("new"), tags(us).value());
        }
    }

    @Test
    void deletedName_takesFewBytes() {
        for (int i = 0; i < 100; i++) {
            add(eu, "element " + i);
        }
        tags(eu).delete();
        assertEquals(18, eu.explain("tags").orElseThrow().bytes());
    }

    @Test
    void objectWithEventsOfALog_isRefused() {
        SourcePartition partition = new SourcePartition("tags", 0);
        tags(eu).accept(new SourceId("tags", 0, 0), Instant.EPOCH, set -> set.add("x"));
        String refusal =
                assertThrows(IllegalStateException.class, tags(eu)::delete).getMessage();
        assertTrue(refusal.contains("position"), refusal);
        assertEquals(1, tags(eu).position(partition));
    }
}
