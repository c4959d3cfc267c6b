// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Status.Absence;
import org.junit.jupiter.api.Test;

/** When members without storage are due, on virtual time. */
final class AbsencesTest {

    private static final long SECOND = 1_000_000_000;
    private static final long HOUR = 3_600 * SECOND;
    private static final ReplicaId POD = ReplicaId.of(1);

    private final Absences absences = new Absences(HOUR, SECOND, 2);

    private List<ReplicaId> due(int rank, long now) {
        return absences.due(member -> false, () -> rank, now);
    }

    @Test
    void member_isDueOnceAnHourAfterItWasLastPresent() {
        absences.met(POD, 0);
        assertEquals(List.of(), absences.due(member -> true, () -> 0, 5 * HOUR));
        assertEquals(List.of(), due(0, 6 * HOUR - SECOND));
        assertEquals(List.of(POD), due(0, 6 * HOUR));
        assertEquals(List.of(), due(0, 7 * HOUR));
        assertEquals(Long.MAX_VALUE, absences.deadline());
    }

    @Test
    void laterNodes_waitForTheRetirementOfEarlierOnes() {
        absences.met(POD, 0);
        assertEquals(List.of(), due(2, HOUR + 7 * SECOND));
        assertEquals(List.of(POD), due(2, HOUR + 8 * SECOND));
    }

    @Test
    void newPeer_goesOnCounting() {
        Absences witness = new Absences(HOUR, SECOND, 2);
        witness.met(POD, 0);
        assertEquals(List.of(), witness.toTell(member -> true, HOUR / 4));
        witness.toTell(member -> false, HOUR / 4).forEach(absence -> absences.told(absence, 0));
        assertEquals(List.of(), due(0, 3 * HOUR / 4 - SECOND));
        assertEquals(List.of(POD), due(0, 3 * HOUR / 4));
    }

    @Test
    void reports_neitherOverruleOwnKnowledgeNorFillTheMemory() {
        absences.met(POD, 0);
        for (int id = 1; id < 100; id++) {
            absences.told(new Absence(ReplicaId.of(id), Long.MAX_VALUE), 0);
        }
        assertEquals(List.of(ReplicaId.of(2)), due(0, SECOND));
    }
}
