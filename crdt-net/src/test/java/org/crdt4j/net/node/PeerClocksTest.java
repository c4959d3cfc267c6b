// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** What a node concludes from the times in the reports of its peers. */
final class PeerClocksTest {
    private static final long DAY = TimeUnit.DAYS.toMillis(1);
    private static final long START = 20_000 * DAY;
    private static final ReplicaId PEER = ReplicaId.of(2);

    private long elapsed;
    private final PeerClocks clocks = new PeerClocks(
            Replica.builder("eu")
                    .parts()
                    .id(ReplicaId.of(1))
                    .time((InstantSource) () -> Instant.ofEpochMilli(START + elapsed))
                    .ticker(() -> TimeUnit.MILLISECONDS.toNanos(elapsed))
                    .open(),
            false);

    @Test
    void lateReport_holdsBackDropping_butOnlySeveralProveAnError() {
        clocks.heard(PEER, START);
        elapsed = DAY;
        for (int report = 0; report < 4; report++) {
            assertEquals(0, clocks.error(60_000));
            clocks.heard(PEER, START);
            assertEquals(START, clocks.confirmed(START + DAY));
        }
        assertEquals(DAY, clocks.error(60_000));
        clocks.heard(PEER, START + DAY);
        assertEquals(0, clocks.error(60_000));
    }

    @Test
    void nodeThatHearsNoPeerForAWeek_trustsItsClockAgain() {
        clocks.heard(PEER, START - DAY);
        elapsed = 7 * DAY;
        assertEquals(DAY, clocks.error(60_000));
        assertEquals(0, clocks.error(DAY));
        elapsed++;
        assertEquals(0, clocks.error(60_000));
        assertEquals(START + elapsed, clocks.confirmed(START + elapsed));
    }

    @Test
    void node_asksForReportsUntilTheClocksAgree_evenIfTheApplicationNeverAsks() {
        assertTrue(clocks.wantsReport());
        clocks.heard(PEER, START + DAY);
        assertTrue(clocks.wantsReport(), "one peer does not show which clock is wrong");
        clocks.heard(ReplicaId.of(3), START);
        assertFalse(clocks.wantsReport());
    }
}
