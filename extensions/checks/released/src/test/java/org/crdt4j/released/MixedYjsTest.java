// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes of today's version and of a release edit the same Yjs document. */
final class MixedYjsTest {

    @Test
    @Tag("slow")
    void documents_agree() {
        for (int seed = 0; seed < Scale.of(1); seed++) {
            new MixedCluster(ReleasedVersion.last(), YjsWorkload.class, seed).changeAtRandom(4);
        }
    }
}
