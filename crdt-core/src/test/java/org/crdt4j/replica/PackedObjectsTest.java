// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.message.Message;
import org.crdt4j.sequence.SequenceOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted operation-based objects behave the same after the retention, when they have no entries any more. */
class PackedObjectsTest {

    private static final int NAMES = 120;

    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica eu = replica(1).storage(disk).open();
    private final Replica us = replica(2).open();

    private static ReplicaBuilder replica(long id) {
        return Replica.builder("replica" + id)
                .id(ReplicaId.of(id))
                .retention(Duration.ZERO)
                .time(() -> Instant.ofEpochMilli(1_000));
    }

    private static ReplicatedOperations<OpText, SequenceOperation, TextChange> draft(ReplicaObjects in, int number) {
        return in.operations("draft/" + number, OpText.type());
    }

    private static void write(ReplicaObjects in, int number, String text) {
        draft(in, number).update(draft -> draft.append(text));
    }

    /* Every tenth draft stays. The others are deleted at eu, and us has not heard of that. */
    private void deleteMost() {
        for (int number = 0; number < NAMES; number++) {
            write(eu, number, "old");
        }
        Talk.among(eu, us);
        for (int number = 0; number < NAMES; number++) {
            if (number % 10 != 0) {
                draft(eu, number).delete();
            }
        }
        eu.digest();
    }

    private static void assertMostAreDeleted(Replica replica) {
        for (int number = 0; number < NAMES; number++) {
            boolean stays = number % 10 == 0;
            assertEquals(stays ? 0 : 1, draft(replica, number).generation());
            assertEquals(stays ? "old" : "", draft(replica, number).value());
        }
        assertEquals(NAMES / 10, replica.names().size());
        assertEquals(0, replica.stats().divergences());
        Invariants.check(replica);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void peerThatIsBehind_andNewcomer_getTheDeletions(boolean byScan) {
        deleteMost();
        if (byScan) {
            eu.set("dropped").add("x");
            eu.set("dropped").delete();
            eu.digest();
        }
        write(us, 7, " and late");
        Replica newcomer = replica(3).open();
        Replica imported = replica(4).open();

        imported.receiveAll(eu.deltasSince(imported.version()));
        Talk.deliver(eu, newcomer, eu.digest());
        assertMostAreDeleted(imported);
        assertMostAreDeleted(newcomer);
        Talk.among(eu, us, newcomer);

        List.of(eu, us, newcomer).forEach(PackedObjectsTest::assertMostAreDeleted);
        assertEquals(eu.version(), us.version());
        assertEquals(byScan, newcomer.stats().scansCompleted() > 0);
    }

    @Test
    void snapshots_keepTheGenerations() {
        deleteMost();
        byte[] late = Talk.push(us, replica -> write(replica, 7, " and late"));
        eu.checkpoint();
        eu.close();
        try (Replica restarted = replica(1).storage(disk).open()) {
            restarted.checkpoint();
        }

        try (Replica restarted = replica(1).storage(disk).open()) {
            assertEquals(NAMES, restarted.stats().objects());
            restarted.receive(late);
            assertMostAreDeleted(restarted);
            Talk.among(restarted, us);
            assertMostAreDeleted(us);
        }
    }

    @Test
    void name_isUsedAgain_byAnOldHandle_andWhereItIsNotPackedYet() {
        Replica patient = replica(3).retention(Duration.ofDays(1)).open();
        var handle = draft(eu, 7);
        handle.update(text -> text.append("old"));
        handle.delete();
        Talk.among(eu, patient);
        List<TextChange> changes = new ArrayList<>();
        handle.onChange(change -> changes.add(change.change()));
        eu.digest();

        handle.update(text -> text.append("eu"));
        write(patient, 7, "patient ");
        Talk.among(eu, patient);

        assertEquals("patient eu", handle.value());
        assertEquals("patient eu", draft(patient, 7).value());
        assertEquals(2, changes.size());
        assertEquals(0, eu.stats().divergences() + patient.stats().divergences());
        Invariants.check(eu);
    }

    @Test
    void deletionsInTransactions_reachAPeerByAScan() {
        deleteMost();
        Talk.among(eu, us);
        eu.update(tx -> List.of(1, 2, 99).forEach(number -> write(tx, number, "again")));
        Talk.among(eu, us);
        eu.update(tx -> {
            List.of(1, 2, 99).forEach(number -> draft(tx, number).delete());
            write(tx, 50, "er");
        });
        eu.set("dropped").add("x");
        eu.set("dropped").delete();

        Talk.among(eu, us);

        assertEquals("older", draft(us, 50).value());
        List.of(1, 2, 99).forEach(number -> assertEquals(2, draft(us, number).generation()));
        assertEquals(eu.version(), us.version());
        assertEquals(eu.names(), us.names());
    }

    private static List<String> draftsIn(List<byte[]> messages) {
        return messages.stream()
                .map(Talk::decode)
                .flatMap(message -> message instanceof Message.RangeRows range
                        ? range.rows().stream()
                        : message instanceof Message.Rows rows ? rows.rows().stream() : Stream.empty())
                .map(Message.Row::name)
                .filter(name -> name.startsWith("draft/"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answer_hasEachOnce_andUnpacksNone_besideATransactionOnOthers(boolean byScan) {
        eu.update(tx -> List.of("a", "b").forEach(name -> tx.set(name).add("x")));
        if (byScan) {
            eu.set("dropped").add("x");
            eu.set("dropped").delete();
        }
        deleteMost();
        long before = ReplicaHeap.of(eu);

        assertEquals(NAMES, draftsIn(eu.deltasSince(VersionVector.empty())).size());
        assertTrue(ReplicaHeap.of(eu) - before < 50 * NAMES);
    }

    @ParameterizedTest
    @CsvSource({"40, false", "40, true", "520, false", "520, true"})
    void answer_hasEachOnce_ifTheyWereDeletedTogether(int names, boolean byScan) {
        eu.update(tx -> IntStream.range(0, names).forEach(number -> write(tx, number, "old")));
        eu.update(tx ->
                IntStream.range(0, names).forEach(number -> draft(tx, number).delete()));
        if (byScan) {
            eu.set("dropped").add("x");
            eu.set("dropped").delete();
        }
        eu.digest();

        List<byte[]> answer = eu.deltasSince(VersionVector.empty());
        us.receiveAll(answer);

        int rows = draftsIn(answer).size();
        assertTrue(rows <= (byScan ? 2 * names : names), rows + " rows"); // a scan also lists what it has sent ahead
        assertEquals(eu.version(), us.version());
        IntStream.range(0, names)
                .forEach(number -> assertEquals(1, draft(us, number).generation()));
    }

    @Test
    void name_keepsItsType_andItsGenerationBesideARival() {
        write(eu, 7, "old");
        draft(eu, 7).delete();
        eu.digest();
        String refusal = assertThrows(
                        IllegalArgumentException.class, () -> eu.set("draft/7").add("x"))
                .getMessage();
        assertTrue(refusal.contains("op-text"), refusal);
        eu.digest();

        us.set("draft/7").add("rival");
        Talk.among(us, eu);

        assertEquals(Set.of("rival"), eu.set("draft/7").snapshot());
        assertEquals(1, draft(eu, 7).generation());
        assertEquals(1, draft(us, 7).generation());
    }
}
