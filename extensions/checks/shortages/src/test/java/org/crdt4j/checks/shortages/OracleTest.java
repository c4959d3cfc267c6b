// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The comparison with the ledger finds each kind of wrong data. */
@Tag("long")
class OracleTest {

    private static final Set<String> WRITTEN = Set.of("a-0", "a-1", "a-2");

    @Test
    void writeThatHasThrownMayExistOrNot() {
        assertEquals("", Content.ofWords("a-0 ").faults(Set.of("a-0"), WRITTEN));
        assertEquals("", Content.ofWords("a-0 a-1 ").faults(Set.of("a-0"), WRITTEN));
    }

    @Test
    void lostInventedAndRepeatedWritesAreFaults() {
        assertEquals("lacks 2, first [a-0, a-2]; ", Content.ofWords("a-1 ").faults(WRITTEN, WRITTEN));
        assertEquals("has invented 1, first [b-0]; ", Content.ofWords("b-0 ").faults(Set.of(), WRITTEN));
        assertEquals("counts 2 for 1 elements; ", Content.ofWords("a-0 a-0 ").faults(Set.of(), WRITTEN));
    }

    @Test
    void writeStaysOpenUntilItsCallThrowsOrItsFutureEnds() {
        Ledger ledger = new Ledger("a");
        List<Event> last = List.of(Event.BEGUN, Event.RETURNED, Event.THROWN, Event.ACKNOWLEDGED, Event.FAILED);
        for (int write = 0; write < last.size(); write++) {
            ledger.record(Event.BEGUN, write);
            ledger.record(last.get(write), write);
        }

        assertEquals(Set.of("a-0", "a-1"), ledger.open());
    }
}
