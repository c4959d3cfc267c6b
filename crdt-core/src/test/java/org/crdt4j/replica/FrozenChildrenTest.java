// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Set;
import org.crdt4j.document.Document;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** The snapshot of a map of replicated children copies nothing, and still never changes. */
final class FrozenChildrenTest {

    record Customer(String name, Set<String> tags) {}

    @Test
    void changeAndSnapshot_doNotAllocateWithTheKeys() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Replica replica = Replica.builder("a").open()) {
            var rooms = replica.mapOf("rooms", AddWinsSet.<String>type());
            for (int room = 0; room < 3_000; room++) {
                rooms.update(room, guests -> guests.add("Ann"));
            }
            long least = Long.MAX_VALUE;
            for (int room = 0; room < 4; room++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                rooms.update(room, guests -> guests.add("Bob"));
                assertEquals(Set.of("Ann"), rooms.snapshot().get(7));
                assertEquals(Set.of("Ann"), rooms.value().get(8));
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertTrue(least < 30_000, least + " bytes");
        }
    }

    @Test
    void snapshotThatIsReadLate_hasTheValuesOfItsMoment() {
        Map<Object, Object> snapshot;
        try (Replica replica = Replica.builder("a").open()) {
            var notes = replica.mapOf("notes", Text.type());
            notes.update("kept", text -> text.insert(0, "one"));
            notes.update("removed", text -> text.insert(0, "two"));
            snapshot = notes.snapshot();
            notes.update("kept", text -> text.insert(1, "later"));
            notes.remove("removed");
            notes.update("added", text -> text.insert(0, "three"));
        }
        assertEquals(Map.of("kept", "one", "removed", "two"), snapshot);
        assertSame(snapshot.get("kept"), snapshot.get("kept"));
        assertThrows(UnsupportedOperationException.class, snapshot::clear);
    }

    @Test
    void snapshotOfRecords_equalsTheValuesOfTheChildren_alsoInATransaction() {
        try (Replica replica = Replica.builder("a").open()) {
            var customers = replica.mapOf("customers", Document.type());
            customers.update("ann", document -> document.write(new Customer("Ann", Set.of("new"))));
            Map<Object, Object> expected =
                    Map.of("ann", customers.read("ann", Document::value).orElseThrow());
            replica.update(tx -> {
                Map<Object, Object> before = customers.within(tx).snapshot();
                customers.within(tx).update("ann", document -> document.write(new Customer("Anna", Set.of())));
                assertEquals(expected, before);
            });
        }
    }
}
