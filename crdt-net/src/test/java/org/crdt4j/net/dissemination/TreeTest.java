// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.dissemination.Outbox.Item;
import org.junit.jupiter.api.Test;

/** Three peers of a large cluster, and where they and this node join the tree. */
final class TreeTest extends ThreePeers {
    @Test
    void nodeThatJoins_asksThereForAllAndOthersForNothing() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        assertEquals(List.of("1 Prune[]", "3 Prune[]", "2 Graft[id=" + Tree.JOIN + "]"), said());
        dissemination.join(B, 1);
        assertEquals(List.of(), said());
        dissemination.spread(DELTA, null, 2);
        assertEquals(List.of(B), got(DELTA));
        dissemination.join(C, 3);
        assertEquals(List.of("2 Prune[]", "3 Graft[id=" + Tree.JOIN + "]"), said());
        assertTrue(dissemination.isOfTree(C) && !dissemination.isOfTree(B));
    }

    @Test
    void peersThatJoinHere_getAllWhateverTheyPush() {
        dissemination.prune(true);
        dissemination.grafted(A, Tree.JOIN);
        dissemination.join(null, 0);
        assertEquals(List.of("2 Prune[]", "3 Prune[]"), said(), "this node is above all");
        assertNull(outboxes.get(A).poll(), "nothing is missing");
        dissemination.received(DELTA, A, true, 0);
        copies(20, A);
        assertEquals(List.of(), said());
        dissemination.spread(new byte[] {9}, null, now);
        assertInstanceOf(Item.Push.class, outboxes.get(A).poll());
        assertNull(outboxes.get(B).poll());
    }

    @Test
    void nodeWithoutALinkToWhereItBelongs_staysWhereItIs() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        said();
        dissemination.join(ReplicaId.of(99), 1);
        assertTrue(dissemination.isOfTree(B));
        assertEquals(List.of(), said());
    }

    @Test
    void peerThatDidNotKnowThatThisNodeWasToJoin_isAskedOnceMore() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        said();
        dissemination.pruned(B, 1);
        assertEquals(List.of("2 Graft[id=" + Tree.JOIN + "]"), said());
        dissemination.pruned(B, 5_000_000_000L);
        assertEquals(List.of(), said(), "a peer of an older version may mean it");
    }

    @Test
    void shorterLinkBesideTheTree_isPrunedThoughItBringsNewsFirst() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        dissemination.pruned(A, 0);
        dissemination.grafted(A, ID);
        said();
        for (byte news = 10; news < 15; news++) {
            now += Tree.REPEATS_NANOS;
            dissemination.received(new byte[] {news}, A, true, now);
            dissemination.received(new byte[] {1, news}, B, true, now);
        }
        assertEquals(List.of("1 Prune[]"), said());
    }

    @Test
    void newLinkBesideTheTree_carriesNothingFromTheStart() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        said();
        dissemination.unlinked(C, 0);
        dissemination.linked(C, outboxes.get(C));
        assertEquals(List.of("3 Prune[]"), said());
        dissemination.spread(DELTA, null, 0);
        assertEquals(List.of(B), got(DELTA));
    }

    private void repair(int repairs) {
        for (byte lost = 50; lost < 50 + repairs; lost++) {
            byte[] delta = {lost};
            now += Dissemination.HAVE_NANOS;
            dissemination.announced(A, List.of(Recent.id(delta)), now);
            now += Missing.MIN_TIMEOUT_NANOS;
            dissemination.tick(now);
            dissemination.received(delta, B, true, now);
            got(delta);
        }
    }

    @Test
    void treeThatLosesPackets_keepsASecondWay() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        dissemination.pruned(A, 0);
        repair(2);
        assertTrue(said().contains("1 Prune[]"), "one repair may be due to a slow link");
        repair(3);
        said();
        copies(20, A);
        assertEquals(List.of(), said(), "it stays though it brings nothing new at the moment");
        now += 60_000_000_000L;
        dissemination.received(new byte[] {99}, B, true, now);
        copies(1, A);
        assertEquals("1 Prune[]", said().get(0), "until packets arrive again");
    }

    @Test
    void clusterThatIsSmallAgain_pushesToAll() {
        dissemination.prune(true);
        dissemination.join(B, 0);
        dissemination.prune(false);
        dissemination.spread(DELTA, null, 0);
        assertEquals(List.of(A, B, C), got(DELTA));
    }
}
