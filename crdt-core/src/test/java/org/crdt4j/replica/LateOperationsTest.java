// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.op.OpText;
import org.crdt4j.sequence.SequenceOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operation-based text at a replica that has compacted, at one that has not, and at one that is behind the compaction. */
class LateOperationsTest {

    private static final String TYPED = "Hello big, late";

    private final InMemoryStorage disk = new InMemoryStorage();
    private Replica compacted = replica(1).storage(disk).open();
    private final Replica other = replica(2).open();
    private final Replica behind = replica(3).open();

    private static ReplicaBuilder replica(long id) {
        return Replica.builder("replica" + id).id(ReplicaId.of(id)).time(() -> Instant.ofEpochMilli(1_000));
    }

    private static void edit(Replica replica, Function<OpText, SequenceOperation> prepare) {
        replica.operations("note", OpText.type()).update(prepare);
    }

    private static String textAt(Replica replica) {
        return replica.operations("note", OpText.type()).read(OpText::value);
    }

    private static void send(Replica from, Replica to) {
        to.receiveAll(from.deltasSince(to.version()));
    }

    /* more removed runs than a text keeps in any case */
    private void churn() {
        for (int round = 0; round < 140; round++) {
            edit(compacted, text -> text.insert(1, "-"));
            edit(compacted, text -> text.insert(1, "+"));
            edit(compacted, text -> text.delete(1, 3));
        }
    }

    private void typeBesideDroppedText() {
        edit(compacted, text -> text.append("Hello big"));
        send(compacted, other);
        edit(other, text -> text.append(" world"));
        Talk.among(compacted, other, behind);
        edit(behind, text -> text.append(", late"));
        edit(compacted, text -> text.delete(9, 15));
        churn();
        send(compacted, other);
        assertTrue(compacted.compact(List.of(other.version())));
    }

    private void assertConverges() {
        Talk.among(compacted, other, behind);
        for (Replica replica : List.of(compacted, other, behind)) {
            assertEquals(textAt(compacted), textAt(replica));
            assertEquals(compacted.version(), replica.version());
            assertEquals(0, replica.stats().divergences());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void insertBesideDroppedText_hasTheSamePlaceEverywhere(boolean isRestarted) {
        typeBesideDroppedText();
        if (isRestarted) {
            compacted.checkpoint();
            compacted.close();
            compacted = replica(1).storage(disk).open();
        }
        send(behind, other);
        send(other, behind);
        assertEquals(TYPED, textAt(other));

        assertConverges();

        assertEquals("Hello big", textAt(other).replace(", late", ""));
        assertEquals(TYPED.length(), textAt(other).length());
    }

    @Test
    void insertThatOnlyItsAuthorHadToMove_hasTheSamePlaceEverywhere() {
        typeBesideDroppedText();
        send(behind, other);
        send(compacted, behind);
        send(behind, compacted);

        assertConverges();
    }

    @Test
    void insertBesideClearedText_makesNoFurtherEvent() {
        edit(compacted, text -> text.append("Hello"));
        Talk.among(compacted, other, behind);
        edit(behind, text -> text.append(", late"));
        edit(compacted, OpText::clear);
        edit(compacted, text -> text.append("!"));

        assertConverges();

        assertEquals(3, other.version().get(compacted.id()));
        assertEquals(0, other.version().get(other.id()));
        assertEquals(1, other.version().get(behind.id()));
    }

    @ParameterizedTest
    @ValueSource(longs = {4, 5, 6})
    void randomEditsAndCompactions_converge(long seed) {
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        List<Replica> all = new ArrayList<>(List.of(compacted, other, behind));
        edit(compacted, text -> text.append("abcdefghijklmnopqrstuvwxyz"));
        Talk.among(compacted, other, behind);
        churn();
        for (int step = 0; step < 200; step++) {
            Replica replica = all.get(random.nextInt(3));
            int at = random.nextInt(textAt(replica).length() + 1);
            String typed = String.valueOf((char) (0x100 + step));
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> edit(replica, text -> text.insert(at, typed));
                case 3, 4 -> edit(replica, text -> text.delete(at, Math.min(at + 2, text.length())));
                case 5 -> send(replica, all.get((all.indexOf(replica) + 1 + random.nextInt(2)) % 3));
                default -> {
                    if (step > 100) {
                        replica.compact(List.of(replica.version()));
                    }
                }
            }
        }

        assertConverges();
    }
}
