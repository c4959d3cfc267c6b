// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The numbers of peers for a cluster of a given size. */
final class QuorumTest {

    @Test
    void aMajority_isTheSmallestGroupThatOverlapsEveryOther() {
        for (int nodes = 1; nodes < 20; nodes++) {
            int group = Quorum.majorityOf(nodes) + 1;
            assertTrue(2 * group > nodes && 2 * (group - 1) <= nodes, nodes + " nodes");
            assertEquals(nodes, Quorum.allOf(nodes) + 1);
        }
    }

    @Test
    void aClusterWithoutNodes_isRefused() {
        assertThrows(IllegalArgumentException.class, () -> Quorum.majorityOf(0));
        assertThrows(IllegalArgumentException.class, () -> Quorum.allOf(0));
    }
}
