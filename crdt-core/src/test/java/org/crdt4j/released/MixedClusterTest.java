// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.house.Scale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Values, list order, digests, encoded states and the reports to listeners are the same in today's version and in each release. */
final class MixedClusterTest {

    @ParameterizedTest
    @EnumSource
    void collections_agree(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, CollectionWorkload.class, seed).changeAtRandom(4);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
    void textsAndLists_agree(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, SequenceWorkload.class, seed)
                    .withUncompactedTwins()
                    .changeAtRandom(4);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
    void movableListFilledInTurns_hasOneOrder(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, SequenceWorkload.class, seed)
                    .changeInTurns(SequenceWorkload.IN_TURNS, Subject.SIZE);
        }
    }
}
