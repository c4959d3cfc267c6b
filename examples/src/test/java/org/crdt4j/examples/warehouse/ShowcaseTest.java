// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShowcaseTest {

    @Test
    @Tag("long")
    void oversoldArticlesThatBothSidesSellWhileCut_comeFirst() throws Exception {
        // Computed independently: of the 953 articles below zero at the end, those with the greatest smaller half.
        assertEquals(List.of("22417", "20726", "22344", "22345"), Showcase.pick(GroundTruth.WHOLE.movements(), 4));
    }

    @Test
    void noMovements_noArticles() {
        assertEquals(List.of(), Showcase.pick(List.of(), 4));
    }
}
