// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** The parts of a long run share its content. */
final class LongRunsTest {

    @Test
    void editsInLongRuns_matchPlainCollections() {
        for (int seed = 0; seed < Scale.of(20); seed++) {
            Random random = new Random(seed);
            YDocument document = new YDocument(1);
            YText text = document.text("text");
            YArray array = document.array("array");
            StringBuilder characters = new StringBuilder();
            List<Object> values = new ArrayList<>();
            for (int step = 0; step < 340; step++) {
                int index = step < 300 ? step : random.nextInt(random.nextBoolean() ? 10 : values.size());
                if (step >= 300 && random.nextBoolean()) {
                    text.delete(index, 1);
                    characters.deleteCharAt(index);
                    array.delete(index, 1);
                    values.remove(index);
                } else {
                    String letter = Character.toString('a' + random.nextInt(26));
                    text.insert(index, letter);
                    characters.insert(index, letter);
                    array.insert(index, step);
                    values.add(index, step);
                }
            }
            YDocument peer = new YDocument();
            peer.apply(document.encode());
            for (YDocument each : List.of(document, peer)) {
                assertEquals(characters.toString(), each.text("text").value(), "seed " + seed);
                assertEquals(values, each.array("array").value(), "seed " + seed);
            }
        }
    }
}
