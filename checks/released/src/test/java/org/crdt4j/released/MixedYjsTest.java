// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.house.Scale;
import org.junit.jupiter.params.ParameterizedTest;

/** Nodes of today's version and of a release edit the same Yjs document. */
final class MixedYjsTest {

    @ParameterizedTest
    @LiveReleases(since = ReleasedVersion.V0_2_0)
    void documents_agree(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, YjsWorkload.class, seed).changeAtRandom(4);
        }
    }
}
