// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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
        assertEquals(1_000_000_000, pauseOf(7_700_000_000L));
        assertEquals(1_054_775_807, pauseOf(Long.MAX_VALUE));
        assertEquals(1_099_999_999, pauseOf(-1));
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
