// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** Values, list order, digests, encoded states and the reports to listeners are the same in today's version and in each release. */
@Tag("slow")
final class MixedClusterTest {

    @ParameterizedTest
    @LiveReleases
    void collections_agree(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, CollectionWorkload.class, seed).changeAtRandom(4);
        }
    }

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V0_2_0)
    void textsAndLists_agree(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, SequenceWorkload.class, seed)
                    .withUncompactedTwins()
                    .changeAtRandom(4);
        }
    }

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V0_2_0)
    void movableListFilledInTurns_hasOneOrder(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, SequenceWorkload.class, seed)
                    .changeInTurns(SequenceWorkload.IN_TURNS, Subject.SIZE);
        }
    }
}
