// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.dissemination.Outbox.Capacity;
import org.crdt4j.net.dissemination.Outbox.Item;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.replica.Reaction;
import org.junit.jupiter.api.Test;

/** A node with three peers: which deltas and messages it sends to them. */
final class DisseminationTest extends ThreePeers {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    // --- a small cluster

    @Test
    void localDelta_goesToAllAndAnotherOnToAllOthers() {
        dissemination.spread(DELTA, null, 0);
        assertEquals(List.of(A, B, C), awake);
        assertEquals(List.of(A, B, C), got(DELTA));
        dissemination.received(DELTA, B, true, 0);
        assertEquals(List.of(A, C), got(DELTA));
        dissemination.unlinked(C, 0);
        dissemination.received(DELTA, A, true, 0);
        assertEquals(List.of(B), got(DELTA));
    }

    @Test
    void writer_isWokenOnlyForTheFirstOfTheWaitingPushes() {
        dissemination.spread(DELTA, null, 0);
        awake.clear();
        outboxes.get(B).poll();
        dissemination.spread(DELTA, null, 0);
        assertEquals(List.of(B), awake);
    }

    @Test
    void deltaThatIsNoNews_goesNowhere() {
        dissemination.received(DELTA, A, false, 0);
        dissemination.received(DELTA, B, false, 0);
        assertEquals(List.of(), got(DELTA));
        assertEquals(List.of(), said());
        assertEquals(Long.MAX_VALUE, dissemination.deadline());
    }

    @Test
    void deltaThatDoesNotFit_collapsesIntoADigest() {
        for (int i = 0; i < 3; i++) {
            dissemination.spread(DELTA, null, 0);
        }
        assertEquals(3, dissemination.collapses());
        assertInstanceOf(Item.Digest.class, outboxes.get(A).poll());
    }

    // --- reach

    @Test
    void deltaOfAPeerThatReachesOthers_isNotPassedOnToThose() {
        dissemination.reaches(A, List.of(B, ReplicaId.of(99)));
        dissemination.received(DELTA, A, true, 0);
        assertEquals(List.of(C), got(DELTA));
        dissemination.received(DELTA, B, true, 0);
        assertEquals(List.of(A, C), got(DELTA), "b has said nothing");
        dissemination.spread(DELTA, A, 0);
        assertEquals(List.of(B, C), got(DELTA), "changes received by comparing are not forwarded");
        dissemination.reaches(A, List.of());
        dissemination.received(DELTA, A, true, 0);
        assertEquals(List.of(B, C), got(DELTA));
    }

    @Test
    void peers_hearWhomThisNodeReachesBeforeTheFirstPushForWhichThatHolds() {
        dissemination.spread(DELTA, null, 0);
        String all = " Reach[peers=" + List.of(A, B, C) + "]";
        assertEquals(List.of("1" + all, "2" + all, "3" + all), said());
        dissemination.spread(DELTA, null, 0);
        dissemination.unlinked(C, 0);
        assertEquals(List.of(), said());
        dissemination.spread(DELTA, B, 0);
        assertEquals(List.of("1 Reach[peers=" + List.of(A, B) + "]"), said());
        dissemination.pruned(B, 0);
        dissemination.spread(DELTA, null, 0);
        assertEquals(List.of("1 Reach[peers=[1]]"), said(), "a peer that wants no pushes gets none");
        dissemination.prune(true);
        dissemination.spread(DELTA, null, 0);
        assertEquals(List.of("1 Reach[peers=[]]", "2 Reach[peers=[]]"), said(), "a tree guarantees no receiver");
    }

    private List<ReplicaId> asked() {
        List<ReplicaId> asked = new ArrayList<>();
        outboxes.forEach((peer, outbox) -> {
            if (outbox.poll() instanceof Item.Digest) {
                asked.add(peer);
            }
        });
        return asked;
    }

    @Test
    void nextOneWhomAPushWasToReachToo_isAskedAMomentLater() {
        List.of(A, B, C).forEach(peer -> dissemination.reaches(peer, List.of(A, B, C, SELF)));
        dissemination.received(DELTA, A, true, 0);
        dissemination.received(DELTA, A, true, 1000);
        assertEquals(FollowUps.DELAY_NANOS, dissemination.deadline());
        dissemination.tick(FollowUps.DELAY_NANOS - 1);
        assertEquals(List.of(), asked());
        dissemination.tick(FollowUps.DELAY_NANOS);
        assertEquals(List.of(C), asked(), "next after 2:1 comes 3");
        dissemination.received(DELTA, C, true, FollowUps.DELAY_NANOS);
        assertEquals(
                FollowUps.DELAY_NANOS + 1_000_000_000 + FollowUps.spread(SELF),
                dissemination.deadline(),
                "once a second at most");
        dissemination.tick(dissemination.deadline());
        assertEquals(List.of(A), asked(), "the one who pushed has it; after the last comes the first");
        assertEquals(Long.MAX_VALUE, dissemination.deadline());
    }

    @Test
    void peerThatIsGone_mayHaveLeftSomethingHalfDone() {
        dissemination.reaches(A, List.of(B, C));
        dissemination.received(DELTA, A, true, 0);
        dissemination.unlinked(A, 1000);
        assertEquals(1000, dissemination.deadline());
        dissemination.tick(1000);
        assertEquals(List.of(C), asked());
        dissemination.unlinked(B, 2000);
        assertEquals(Long.MAX_VALUE, dissemination.deadline());
    }

    // --- a large cluster

    @Test
    void linkThatBringsOnlyCopies_isPruned() {
        dissemination.prune(true);
        dissemination.received(DELTA, A, true, 0);
        assertEquals(List.of(B, C), got(DELTA));
        copies(3, B);
        assertEquals(List.of(), said());
        copies(1, B);
        assertEquals(List.of("2 Prune[]"), said());
        copies(3, B);
        assertEquals(List.of(), said(), "what was under way is no reason to ask again");
        copies(1, B);
        assertEquals(List.of("2 Prune[]"), said());
        byte[] next = {9};
        dissemination.spread(next, null, 0);
        assertEquals(List.of(A, C), got(next));
        assertEquals(1, dissemination.lazyPeers());
    }

    @Test
    void linkThatBringsNewsNowAndThen_stays() {
        dissemination.prune(true);
        dissemination.received(DELTA, A, true, 0);
        for (byte news = 10; news < 20; news++) {
            copies(3, B);
            dissemination.received(new byte[] {news}, B, true, 0);
        }
        assertEquals(List.of(), said());
        assertEquals(0, dissemination.lazyPeers());
    }

    @Test
    void copiesOfOneMoment_pruneNothing() {
        dissemination.prune(true);
        for (int i = 0; i < 20; i++) {
            dissemination.received(DELTA, B, false, i);
        }
        assertEquals(List.of(), said());
    }

    @Test
    void copyOfWhatCameByComparing_doesNotCount() {
        dissemination.prune(true);
        copies(4, A);
        assertEquals(List.of(), said());
        copies(1, A);
        assertEquals(List.of("1 Prune[]"), said());
    }

    @Test
    void prunedPeer_hearsWhatThereIsInsteadAfterAWhile() {
        dissemination.prune(true);
        dissemination.pruned(B, 0);
        byte[] next = {9};
        dissemination.spread(DELTA, null, 1000);
        dissemination.spread(next, null, 2000);
        assertNull(outboxes.get(B).poll());
        long due = dissemination.deadline();
        assertEquals(1000 + Dissemination.HAVE_NANOS, due);
        dissemination.tick(due - 1);
        assertEquals(List.of(), said());
        dissemination.tick(due);
        assertEquals(List.of("2 Have[ids=[" + ID + ", " + Recent.id(next) + "]]"), said());
        assertEquals(Long.MAX_VALUE, dissemination.deadline());
    }

    @Test
    void peerThatSaysWhatItHas_isNotToldOfIt() {
        dissemination.prune(true);
        dissemination.pruned(A, 0);
        dissemination.pruned(B, 0);
        dissemination.spread(DELTA, null, 0);
        dissemination.announced(A, List.of(ID), 1);
        dissemination.tick(Dissemination.HAVE_NANOS);
        assertEquals(List.of("2 Have[ids=[" + ID + "]]"), said());
        byte[] next = {9};
        dissemination.spread(next, null, 0);
        dissemination.received(next, B, false, 1);
        dissemination.tick(Dissemination.HAVE_NANOS);
        assertEquals(List.of("1 Have[ids=[" + Recent.id(next) + "]]"), said());
    }

    @Test
    void whatWasToBeAnnounced_isSaidThoughTheLinkIsMendedMeanwhile() {
        dissemination.prune(true);
        dissemination.pruned(B, 0);
        dissemination.spread(DELTA, null, 0);
        dissemination.grafted(B, 7);
        dissemination.tick(Dissemination.HAVE_NANOS);
        assertEquals(List.of("2 Have[ids=[" + ID + "]]"), said());
    }

    @Test
    void announcedDelta_isAskedForOfOneAfterTheOtherIfItDoesNotCome() {
        dissemination.prune(true);
        dissemination.pruned(B, 0);
        dissemination.pruned(C, 0);
        dissemination.announced(B, List.of(ID), 0);
        dissemination.announced(C, List.of(ID), 100);
        dissemination.tick(Missing.MIN_TIMEOUT_NANOS - 1);
        assertEquals(List.of(), said());
        dissemination.tick(Missing.MIN_TIMEOUT_NANOS);
        assertEquals(List.of("2 Graft[id=" + ID + "]"), said());
        dissemination.tick(2 * Missing.MIN_TIMEOUT_NANOS);
        assertEquals(List.of("3 Graft[id=" + ID + "]"), said());
        assertEquals(Long.MAX_VALUE, dissemination.deadline(), "the rest is left to anti-entropy");
        assertEquals(2, dissemination.grafts());
    }

    @Test
    void announcedDeltaThatComes_isNotAskedFor() {
        dissemination.prune(true);
        dissemination.announced(B, List.of(ID), 0);
        dissemination.received(DELTA, A, true, 10);
        assertEquals(Long.MAX_VALUE, dissemination.deadline());
        dissemination.announced(C, List.of(ID), 20);
        assertEquals(Long.MAX_VALUE, dissemination.deadline(), "known already");
    }

    @Test
    void announcerThatIsGone_isNotAsked() {
        dissemination.announced(B, List.of(ID), 0);
        dissemination.unlinked(B, 0);
        assertEquals(Long.MAX_VALUE, dissemination.deadline());
        dissemination.announced(B, List.of(ID), 0);
        assertEquals(Long.MAX_VALUE, dissemination.deadline(), "nor is a stranger");
    }

    @Test
    void graft_bringsTheDeltaAndAllThatFollow() {
        dissemination.pruned(B, 0);
        dissemination.spread(DELTA, A, 0);
        got(DELTA);
        dissemination.grafted(B, ID);
        assertEquals(List.of(B), got(DELTA));
        byte[] next = {9};
        dissemination.spread(next, null, 0);
        assertEquals(List.of(A, B, C), got(next));
        dissemination.grafted(C, 4711);
        assertInstanceOf(Item.Digest.class, outboxes.get(C).poll(), "the delta is unknown");
    }

    @Test
    void firstCopyByAPrunedLink_mendsIt() {
        dissemination.prune(true);
        dissemination.pruned(B, 0);
        dissemination.received(DELTA, B, true, 0);
        assertEquals(0, dissemination.lazyPeers());
    }

    // --- large deltas

    private static final byte[] LARGE = new byte[Dissemination.OFFERED_BYTES + 1];
    private static final long LARGE_ID = Recent.id(LARGE);

    @Test
    void largeDelta_isOfferedAndGoesToWhoeverAsks() {
        dissemination.spread(LARGE, null, 0);
        String offer = " Have[ids=[" + LARGE_ID + "]]";
        assertEquals(List.of("1" + offer, "2" + offer, "3" + offer), said());
        assertEquals(List.of(), got(LARGE));
        dissemination.grafted(B, LARGE_ID);
        assertEquals(List.of(B), got(LARGE));
    }

    @Test
    void largeDelta_goesToTheOnlyPeerAtOnce() {
        dissemination.unlinked(B, 0);
        dissemination.unlinked(C, 0);
        dissemination.spread(LARGE, null, 0);
        assertEquals(List.of("1 Reach[peers=[1]]"), said());
        assertEquals(List.of(A), got(LARGE));
    }

    @Test
    void offeredDelta_isAskedForAtOnceAndOfOnePeerOnly() {
        dissemination.announced(A, List.of(LARGE_ID), 0);
        dissemination.tick(0);
        assertEquals(List.of("1 Graft[id=" + LARGE_ID + "]"), said());
        dissemination.announced(B, List.of(LARGE_ID), 10);
        dissemination.tick(Missing.TRANSFER_NANOS - 1);
        assertEquals(List.of(), said(), "it is on its way");
        dissemination.received(LARGE, A, true, 20);
        String offer = " Have[ids=[" + LARGE_ID + "]]";
        assertEquals(List.of("2" + offer, "3" + offer), said());
        dissemination.announced(C, List.of(LARGE_ID), 30);
        assertEquals(Long.MAX_VALUE, dissemination.deadline(), "known already");
    }

    @Test
    void offeredDeltaThatDoesNotCome_isAskedForOfTheNextPeer() {
        dissemination.announced(A, List.of(LARGE_ID), 0);
        dissemination.tick(0);
        dissemination.announced(B, List.of(LARGE_ID), 10);
        said();
        dissemination.tick(Missing.TRANSFER_NANOS);
        assertEquals(List.of("2 Graft[id=" + LARGE_ID + "]"), said());
        dissemination.tick(2 * Missing.TRANSFER_NANOS);
        assertEquals(List.of(), said());
        assertEquals(Long.MAX_VALUE, dissemination.deadline(), "the rest is left to anti-entropy");
    }

    // --- bounds

    @Test
    void peerThatHearsTooMuch_getsADigestInstead() {
        dissemination.prune(true);
        dissemination.pruned(B, 0);
        for (int i = 0; i < 1025; i++) {
            dissemination.spread(new byte[] {(byte) i, (byte) (i >> 8)}, A, 0);
            outboxes.get(C).poll();
        }
        assertInstanceOf(Item.Digest.class, outboxes.get(B).poll());
        dissemination.tick(Long.MAX_VALUE - 1);
        assertEquals(List.of(), said());
    }

    @Test
    void inventedDeltas_areAskedForUpToABound() {
        for (long id = 0; id < 10_000; id++) {
            dissemination.announced(B, List.of(id), 0);
        }
        dissemination.tick(Missing.MIN_TIMEOUT_NANOS);
        assertEquals(1024, said().size());
    }

    @Test
    void recent_keepsABoundedNumberAndABoundedAmount() {
        Recent recent = new Recent();
        for (int i = 0; i < 10; i++) {
            recent.add(i, new byte[1 << 20]);
        }
        assertTrue(recent.contains(0));
        assertNull(recent.body(5), "4 MiB are kept");
        assertEquals(1 << 20, recent.body(6).length);
        for (int i = 10; i < 10_000; i++) {
            recent.add(i, DELTA);
        }
        assertTrue(!recent.contains(0) && recent.contains(9_000));
        assertNull(recent.body(8_975));
        assertSame(DELTA, recent.body(8_976));
    }

    @Test
    void names_differ() {
        assertEquals(Recent.id(DELTA.clone()), ID);
        assertNotEquals(Recent.id(new byte[] {1, 2, 4}), ID);
        assertNotEquals(Recent.id(new byte[] {1, 2}), ID);
        assertNotEquals(Recent.id(new byte[] {0}), Recent.id(new byte[] {0, 0}));
    }

    @Test
    void have_isNeitherEmptyNorEndless() {
        assertThrows(IllegalArgumentException.class, () -> new LinkMessage.Have(List.of()));
    }

    @Test
    void whatAThrottledLinkHolds_countsAsLostAfterASecondOrTwo() {
        Dissemination slow = new Dissemination(SELF, peer -> {}, (to, message) -> true, peer -> HOUR_NANOS);
        slow.linked(A, new Outbox(new Capacity(2, 100_000, 1, 5)));
        slow.spread(new byte[] {1}, null, 0);
        Reaction.Seen seen = new Reaction.Seen(VersionVector.of(SELF, 1), VersionVector.empty());
        assertTrue(slow.news().isUnderWay(A, seen, 1_000_000_000));
        assertFalse(slow.news().isUnderWay(A, seen, 3_000_000_000L));
    }

    @Test
    void whatWasLost_isFound_howeverMuchIsUnderWay() {
        long roundTrip = 200_000_000;
        Dissemination slow = new Dissemination(SELF, peer -> {}, (to, message) -> true, peer -> roundTrip);
        slow.linked(A, new Outbox(new Capacity(100, 100_000, 1, 5)));
        VersionVector lost = VersionVector.of(B, 1);
        for (int event = 1; event <= 20; event++) {
            long now = event * roundTrip / 2;
            slow.spread(new byte[] {(byte) event}, null, now);
            VersionVector here = VersionVector.of(SELF, event).join(lost);
            VersionVector arrived = VersionVector.of(SELF, event - 1);
            boolean isRecent = event > 1 && event <= 8;
            assertTrue(slow.news().isUnderWay(A, new Reaction.Seen(here, arrived.join(lost)), now));
            assertEquals(isRecent, slow.news().isUnderWay(A, new Reaction.Seen(here, arrived), now), "event " + event);
        }
    }
}
