// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.house.Scale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes of today's version and of a release edit the same Yjs document. */
final class MixedYjsTest {

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
    void documents_agree(ReleasedVersion release) {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(release, YjsWorkload.class, seed).changeAtRandom(4);
        }
    }
}
