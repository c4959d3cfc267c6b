// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;

/** When the digests that follow a push are due. */
final class FollowUpsTest {
    private static final ReplicaId PEER = ReplicaId.of(1);

    private static long pauseOf(long id) {
        FollowUps followUps = new FollowUps(ReplicaId.of(id));
        followUps.add(PEER, 0);
        assertEquals(List.of(PEER), followUps.takeDue(FollowUps.DELAY_NANOS));
        followUps.add(PEER, FollowUps.DELAY_NANOS);
        return followUps.deadline() - FollowUps.DELAY_NANOS;
    }

    @Test
    void nodesThatReceiveTheSamePushes_pauseForDifferentTimes() {
        Set<Long> hundredths = new TreeSet<>();
        for (long id = -50; id <= 50; id++) { // applications may number their replicas
            hundredths.add(pauseOf(id) / 10_000_000);
        }
        assertEquals(List.of(100L, 101L, 102L, 103L, 104L, 105L, 106L, 107L, 108L, 109L), List.copyOf(hundredths));
    }

    @Test
    void postponing_delaysScheduledAndLaterDigestsAndSchedulesNone() {
        FollowUps followUps = new FollowUps(ReplicaId.of(2));
        followUps.postpone(5_000_000_000L);
        assertEquals(Long.MAX_VALUE, followUps.deadline());
        followUps.add(PEER, 0);
        assertEquals(5_000_000_000L, followUps.deadline());
        followUps.postpone(6_000_000_000L);
        assertEquals(List.of(), followUps.takeDue(5_999_999_999L));
        assertEquals(List.of(PEER), followUps.takeDue(6_000_000_000L));
    }
}
