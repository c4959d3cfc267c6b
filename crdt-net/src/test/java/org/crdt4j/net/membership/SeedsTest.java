// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.membership.Seeds.Backoff;
import org.junit.jupiter.api.Test;

final class SeedsTest {
    private static final ReplicaId PEER = ReplicaId.of(5);

    private final Seeds<String> seeds = new Seeds<>(List.of("x", "y"), new Backoff(10, 100), new Random(1), 0);

    @Test
    void all_areDueOnceAtTheBeginning() {
        assertEquals(List.of("x", "y"), seeds.due(0));
        assertEquals(List.of(), seeds.due(1_000_000));
        assertEquals(Long.MAX_VALUE, seeds.deadline());
    }

    @Test
    void failures_doubleTheWaitUpToTheMost() {
        long now = 0;
        long[] waits = {10, 20, 40, 80, 100, 100, 100};
        seeds.due(now);
        for (long wait : waits) {
            seeds.failed("x", now);
            long due = seeds.deadline();
            assertTrue(due >= now + wait / 2 && due <= now + wait, () -> "waits until " + due);
            assertEquals(List.of(), seeds.due(due - 1));
            assertEquals(List.of("x"), seeds.due(due));
            now = due;
        }
    }

    @Test
    void manyFailures_doNotOverflow() {
        long now = 0;
        for (int i = 0; i < 200; i++) {
            seeds.due(now);
            seeds.failed("x", now);
            assertTrue(seeds.deadline() > now && seeds.deadline() <= now + 100, "failure " + i);
            now += 100;
        }
    }

    @Test
    void linkedPeer_isLeftAloneUntilItsLinkBreaks() {
        seeds.due(0);
        seeds.answered("x", PEER);
        seeds.linked(PEER, 0);
        assertEquals(Long.MAX_VALUE, seeds.deadline());
        assertEquals(1, seeds.unlinked(PEER, 1000));
        assertTrue(seeds.deadline() > 1000 && seeds.deadline() <= 1010, "a link that held starts from the first wait");
    }

    @Test
    void peerThatDialedInstead_isLeftAloneToo() {
        seeds.due(0);
        seeds.answered("y", PEER);
        seeds.failed("y", 0);
        seeds.linked(PEER, 1);
        assertEquals(List.of(), seeds.due(1_000_000));
    }

    @Test
    void linkThatBreaksEarly_countsAsAFailure() {
        long now = 0;
        for (int i = 0; i < 10; i++) {
            seeds.due(now);
            seeds.answered("x", PEER);
            seeds.linked(PEER, now);
            now++;
            seeds.unlinked(PEER, now);
            now = seeds.deadline();
        }
        seeds.due(now);
        seeds.linked(PEER, now);
        seeds.unlinked(PEER, now + 1);
        assertTrue(seeds.deadline() >= now + 50, "dials " + (seeds.deadline() - now) + " after the last");
    }

    @Test
    void self_isNeverDialedAgain() {
        seeds.due(0);
        seeds.isSelf("x");
        seeds.failed("x", 0);
        seeds.hurry(0);
        assertEquals(List.of(), seeds.due(1_000_000));
    }

    @Test
    void hurry_makesWhatWaitsDue() {
        seeds.due(0);
        seeds.failed("x", 0);
        seeds.hurry(1);
        assertEquals(List.of("x"), seeds.due(1), "y is being dialed already");
    }

    @Test
    void nameOfSeveralNodes_leadsToEachOfThem() {
        seeds.due(0);
        assertFalse(seeds.leadsTo("x", List.of("x/1", "x/2", "x/3"), false, 0));
        assertEquals(Set.of("x/1", "x/2", "x/3"), Set.copyOf(seeds.due(0)));
    }

    @Test
    void nameIsLookedUpAgain_soonWithoutALink_andRarelyWithOne() {
        seeds.due(0);
        seeds.leadsTo("x", List.of("x/1", "x/2"), false, 0);
        seeds.due(0);
        seeds.failed("x/1", 0);
        seeds.failed("x/2", 0);
        assertEquals(List.of("x"), seeds.due(10));
        seeds.leadsTo("x", List.of("x/2", "x/3"), false, 10);
        assertEquals(Set.of("x/2", "x/3"), Set.copyOf(seeds.due(10)));
        seeds.answered("x/3", PEER);
        seeds.linked(PEER, 11);
        assertEquals(List.of("x"), seeds.due(30));
        seeds.leadsTo("x", List.of("x/3", "x/4", "x/5"), false, 30);
        assertEquals(
                1,
                seeds.due(30).size(),
                "one more, for the nodes behind a name may have found each other in two groups");
        assertEquals(List.of(), seeds.due(30 + 1499));
        assertEquals(List.of("x"), seeds.due(30 + 3000));
    }

    @Test
    void lostLink_hasItsNameLookedUpAtOnce() {
        seeds.due(0);
        seeds.leadsTo("x", List.of("x/1", "x/2"), false, 0);
        seeds.due(0);
        seeds.answered("x/1", PEER);
        seeds.linked(PEER, 0);
        seeds.failed("x/2", 0);
        seeds.due(10);
        seeds.leadsTo("x", List.of("x/1"), false, 10);
        seeds.unlinked(PEER, 20);
        assertEquals(Set.of("x", "x/1"), Set.copyOf(seeds.due(60)));
    }

    @Test
    void manyNodesBehindAName_areDialedAFewAtATime() {
        seeds.due(0);
        seeds.leadsTo("x", IntStream.range(0, 1000).mapToObj(i -> "x/" + i).toList(), false, 0);
        assertEquals(8, seeds.due(0).size());
    }

    @Test
    void nameThatLedToThisNode_isDialedOnceItLeadsElsewhere() {
        seeds.due(0);
        assertTrue(seeds.leadsTo("x", List.of("x/1"), false, 0), "a name of one node is dialed as it is");
        seeds.isSelf("x");
        seeds.failed("x", 0);
        assertEquals(List.of("x"), seeds.due(10));
        assertFalse(seeds.leadsTo("x", List.of("x/1"), false, 10));
        assertEquals(List.of(), seeds.due(10 + 1499), "it is looked up rarely");
        assertEquals(List.of("x"), seeds.due(10 + 3000));
        assertTrue(seeds.leadsTo("x", List.of("x/2"), false, 3010));
    }

    @Test
    void nameOfAMemberHeardOf_isDialedAsItIs() {
        seeds.heardOf(PEER, "z", 10, 0);
        seeds.due(0);
        assertTrue(seeds.leadsTo("z", List.of("z/1", "z/2"), false, 0));
    }
}
