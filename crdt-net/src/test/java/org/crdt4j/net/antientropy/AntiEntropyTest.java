// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.antientropy.AntiEntropy.DigestTiming;
import org.junit.jupiter.api.Test;

final class AntiEntropyTest {
    private static final DigestTiming PACE = new DigestTiming(1000, 10_000, 5000);

    private final Set<ReplicaId> busy = new HashSet<>();
    private final AntiEntropy antiEntropy = new AntiEntropy(PACE, new Random(1), busy::contains, 0);

    @Test
    void round_goesToTwoDifferentPeers() {
        linkPeers(10, 0);
        List<ReplicaId> chosen = antiEntropy.due(antiEntropy.deadline());
        assertEquals(2, new HashSet<>(chosen).size());
    }

    @Test
    void nobodyIsDue_beforeTheRound() {
        linkPeers(3, 0);
        assertEquals(List.of(), antiEntropy.due(antiEntropy.deadline() - 1));
    }

    @Test
    void onlyPeer_getsOneDigestARound() {
        linkPeers(1, 0);
        assertEquals(List.of(ReplicaId.of(1)), antiEntropy.due(antiEntropy.deadline()));
    }

    @Test
    void interval_doublesWhileNothingChangesUpToTheMost() {
        long now = antiEntropy.deadline();
        for (long expected : new long[] {2000, 4000, 8000, 10_000, 10_000}) {
            antiEntropy.due(now);
            long wait = antiEntropy.deadline() - now;
            assertTrue(wait >= expected * 4 / 5 && wait <= expected * 6 / 5, () -> wait + " instead of " + expected);
            now = antiEntropy.deadline();
        }
    }

    @Test
    void change_bringsTheShortestIntervalBack() {
        long now = 0;
        for (int round = 0; round < 10; round++) {
            now = antiEntropy.deadline();
            antiEntropy.due(now);
        }
        assertTrue(antiEntropy.changed(now + 1));
        assertTrue(antiEntropy.deadline() <= now + 1 + 1200);
        long due = antiEntropy.deadline();
        assertFalse(antiEntropy.changed(now + 2), "a busy writer must not put the round off");
        assertEquals(due, antiEntropy.deadline());
    }

    @Test
    void changeShortlyBeforeARound_doesNotDelayIt() {
        long now = 0;
        for (int round = 0; round < 10; round++) {
            now = antiEntropy.deadline();
            antiEntropy.due(now);
        }
        long due = antiEntropy.deadline();
        antiEntropy.changed(due - 1);
        assertEquals(due, antiEntropy.deadline());
    }

    @Test
    void everyPair_isComparedWithinAsManyRoundsAsThereArePeers() {
        int peers = 20;
        linkPeers(peers, 0);
        Map<ReplicaId, Integer> lastRound = new HashMap<>();
        for (int round = 1; round <= 500; round++) {
            for (ReplicaId peer : antiEntropy.due(antiEntropy.deadline())) {
                int gap = round - lastRound.getOrDefault(peer, 0);
                assertTrue(gap <= peers, () -> peer + " waited " + gap + " rounds");
                lastRound.put(peer, round);
            }
        }
        assertEquals(peers, lastRound.size());
    }

    @Test
    void onePeerIsAskedAtATime_andTheNextOneSoonAfterIt() {
        linkPeers(3, 0);
        ReplicaId first = ReplicaId.of(1);
        ReplicaId second = ReplicaId.of(2);
        assertTrue(antiEntropy.mayAsk(first, 10));
        assertFalse(antiEntropy.mayAsk(first, 11), "its answer may be on the way");
        assertFalse(antiEntropy.mayAsk(second, 12));
        antiEntropy.answering(first, 300);
        assertFalse(antiEntropy.mayAsk(second, 350), "the answer goes on");
        assertTrue(antiEntropy.answered(first, 400));
        long due = antiEntropy.deadline();
        assertTrue(due < 500, () -> "due at " + due);
        assertTrue(antiEntropy.due(due).contains(second));
        assertTrue(antiEntropy.mayAsk(second, due));
    }

    @Test
    void peerThatDoesNotAnswer_holdsNobodyUpForLong() {
        linkPeers(3, 0);
        assertTrue(antiEntropy.mayAsk(ReplicaId.of(1), 10));
        assertFalse(antiEntropy.mayAsk(ReplicaId.of(2), 1009));
        assertTrue(antiEntropy.mayAsk(ReplicaId.of(2), 1010));
        for (long now = 1100; now < 6100; now += 500) {
            antiEntropy.answering(ReplicaId.of(2), now);
        }
        assertTrue(antiEntropy.mayAsk(ReplicaId.of(3), 6100), "not even one that answers for ever");
        antiEntropy.unlinked(ReplicaId.of(3));
        assertTrue(antiEntropy.mayAsk(ReplicaId.of(1), 6101));
    }

    @Test
    void peerThatIsAskedAgainAndAgainAndNeverAnswers_holdsNobodyUpForLong() {
        linkPeers(2, 0);
        ReplicaId silent = ReplicaId.of(1);
        ReplicaId other = ReplicaId.of(2);
        assertTrue(antiEntropy.mayAsk(silent, 0));
        for (long now = 100; now < 1000; now += 100) {
            assertFalse(antiEntropy.mayAsk(silent, now));
            assertFalse(antiEntropy.mayAsk(other, now + 50));
        }
        assertTrue(antiEntropy.mayAsk(silent, 1000));
        assertTrue(antiEntropy.mayAsk(other, 1050));
        assertFalse(antiEntropy.mayAsk(silent, 1100));
        antiEntropy.answered(silent, 1200);
        antiEntropy.answered(other, 1300);
        assertTrue(antiEntropy.mayAsk(silent, 1400));
        assertFalse(antiEntropy.mayAsk(other, 1450), "it has answered, so it is waited for again");
    }

    @Test
    void peerThatSaysTheSameOftenBeforeItAnswers_isAskedAgainAfterAnInterval_untilItsAnswerComes() {
        var often = new AntiEntropy(new DigestTiming(10, 10_000, 5000), new Random(1), busy::contains, 0);
        ReplicaId slow = ReplicaId.of(1);
        often.linked(slow, 0);
        List<Long> asked = new ArrayList<>();
        for (long now = 0; now < 100; now++) {
            if (often.mayAsk(slow, now)) {
                asked.add(now);
            }
        }
        assertEquals(List.of(0L, 10L, 30L, 70L), asked);
        often.answering(slow, 100);
        assertFalse(often.mayAsk(slow, 500), "the answer goes on");
    }

    @Test
    void peerThatGetsAnotherLink_isAskedOverThatOne() {
        linkPeers(2, 0);
        assertTrue(antiEntropy.mayAsk(ReplicaId.of(1), 10));
        antiEntropy.linked(ReplicaId.of(1), 20);
        assertTrue(antiEntropy.mayAsk(ReplicaId.of(1), 30));
    }

    @Test
    void peerThatHasToWaitAndIsBeingGivenAnAnswer_isComparedWithRightAfterThat() {
        linkPeers(20, 0);
        ReplicaId first = ReplicaId.of(1);
        ReplicaId second = ReplicaId.of(2);
        assertTrue(antiEntropy.mayAsk(first, 10));
        assertFalse(antiEntropy.mayAsk(second, 20));
        busy.add(second);
        antiEntropy.answered(first, 30);
        for (int round = 0; round < 10; round++) {
            assertFalse(antiEntropy.due(antiEntropy.deadline()).contains(second));
        }
        busy.clear();
        assertTrue(antiEntropy.due(antiEntropy.deadline()).contains(second));
    }

    @Test
    void choice_isRandomToo() {
        linkPeers(20, 0);
        Set<List<ReplicaId>> rounds = new HashSet<>();
        for (int round = 0; round < 100; round++) {
            rounds.add(antiEntropy.due(antiEntropy.deadline()));
        }
        assertTrue(rounds.size() > 50, () -> "only " + rounds.size() + " different rounds in 100");
    }

    @Test
    void peerThatIsAnswering_isLeftAloneUntilItIsDoneOrStops() {
        linkPeers(1, 0);
        ReplicaId peer = ReplicaId.of(1);
        long now = antiEntropy.deadline();
        antiEntropy.answering(peer, now);
        assertEquals(List.of(), antiEntropy.due(now));
        antiEntropy.compared(peer, now + 1);
        assertEquals(List.of(peer), antiEntropy.due(now + 20_000));
        long later = now + 40_000;
        antiEntropy.answering(peer, later);
        assertEquals(List.of(), antiEntropy.due(later + 4999));
        assertEquals(List.of(peer), antiEntropy.due(later + 60_000), "its answer has stopped");
    }

    @Test
    void peerOfWhichSomethingIsMissing_getsADigestSoon() {
        linkPeers(3, 0);
        ReplicaId peer = ReplicaId.of(2);
        assertTrue(antiEntropy.missed(peer, 100));
        long due = antiEntropy.deadline();
        assertTrue(due > 100 && due <= 150, () -> "at " + due);
        assertEquals(List.of(), antiEntropy.due(due - 1));
        assertEquals(List.of(peer), antiEntropy.due(due));
        assertEquals(List.of(), antiEntropy.due(due + 1));
    }

    @Test
    void muchThatIsMissing_makesNoStorm() {
        linkPeers(5, 0);
        int digests = 0;
        for (int now = 1; now <= 10_000; now++) {
            antiEntropy.missed(ReplicaId.of(1 + now % 5), now);
            digests += antiEntropy.due(now).size();
        }
        assertTrue(digests > 30, "only " + digests);
        assertTrue(digests <= 10 * 5 + 2 * 10, digests + " digests in ten intervals");
    }

    @Test
    void peerOfWhichSomethingIsMissing_isLeftAloneWhileItAnswers() {
        linkPeers(1, 0);
        ReplicaId peer = ReplicaId.of(1);
        antiEntropy.answering(peer, 0);
        antiEntropy.missed(peer, 0);
        assertEquals(List.of(), antiEntropy.due(100));
        antiEntropy.compared(peer, 200);
        assertEquals(List.of(peer), antiEntropy.due(500));
        antiEntropy.missed(peer, 1000);
        antiEntropy.unlinked(peer);
        assertEquals(List.of(), antiEntropy.due(20_000));
    }

    @Test
    void peerOfWhichSomethingIsMissing_doesNotWaitForAnotherThatAnswersForLong() {
        linkPeers(20, 0);
        ReplicaId slow = ReplicaId.of(1);
        antiEntropy.answering(slow, 0);
        antiEntropy.missed(slow, 0);
        assertEquals(List.of(), antiEntropy.due(100));
        assertTrue(antiEntropy.missed(ReplicaId.of(2), 110));
        assertEquals(List.of(ReplicaId.of(2)), antiEntropy.due(500));
    }

    @Test
    void peerThatLeft_isForgotten() {
        linkPeers(2, 0);
        antiEntropy.unlinked(ReplicaId.of(1));
        antiEntropy.unlinked(ReplicaId.of(2));
        antiEntropy.compared(ReplicaId.of(1), 5);
        antiEntropy.answering(ReplicaId.of(1), 5);
        assertEquals(List.of(), antiEntropy.due(antiEntropy.deadline()));
    }

    private void linkPeers(int count, long now) {
        for (int id = 1; id <= count; id++) {
            antiEntropy.linked(ReplicaId.of(id), now);
        }
    }
}
