// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.dissemination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A version has an entry for each process that was ever killed, so a node keeps only a few long ones. */
final class FreshDeltasTest {

    private static final ReplicaId PEER = ReplicaId.of(1);
    private static final long STEP = 100_000_000;

    @ParameterizedTest
    @CsvSource({"3, 32", "4096, 8", "20000, 2"})
    @Tag("slow")
    void longVersions_areKeptFewer_andStillShowALoss(int identities, int kept) {
        FreshDeltas news = new FreshDeltas(new Distances(peer -> STEP), List.of(PEER));
        VersionVector old = VersionVector.copyOf(
                LongStream.rangeClosed(1, identities).boxed().collect(Collectors.toMap(ReplicaId::of, id -> 1L)));
        VersionVector lately = old.with(PEER, 2);
        long now = 0;
        for (int comparison = 0; comparison < 64; comparison++) {
            now += STEP;
            news.isUnderWay(PEER, new Reaction.Seen(lately, lately), now);
        }
        assertEquals(kept, news.versionsKept());

        news.add(now);
        assertTrue(news.isUnderWay(PEER, new Reaction.Seen(lately.with(PEER, 3), lately), now));
        assertFalse(news.isUnderWay(PEER, new Reaction.Seen(lately, old), now));
    }
}
