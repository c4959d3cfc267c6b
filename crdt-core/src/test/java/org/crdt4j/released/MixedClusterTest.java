// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Values, list order, digests, encoded states and the reports to listeners are the same in today's version and in the last release. */
@Tag("slow")
@Tag("thresholds")
final class MixedClusterTest {

    @Test
    void collections_agree() {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(ReleasedVersion.last(), CollectionWorkload.class, seed).changeAtRandom(4);
        }
    }

    @Test
    void textsAndLists_agree() {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(ReleasedVersion.last(), SequenceWorkload.class, seed)
                    .withUncompactedTwins()
                    .changeAtRandom(4);
        }
    }

    @Test
    void movableListFilledInTurns_hasOneOrder() {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(ReleasedVersion.last(), SequenceWorkload.class, seed)
                    .changeInTurns(SequenceWorkload.IN_TURNS, Subject.SIZE);
        }
    }
}
