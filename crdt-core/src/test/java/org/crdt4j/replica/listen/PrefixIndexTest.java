// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PrefixIndexTest {

    @Test
    void matching_findsWhatTryingEveryPrefixFinds_inTheOrderOfAdding() {
        Random random = new Random(1);
        PrefixIndex<Integer> index = new PrefixIndex<>();
        TreeMap<Integer, String> model = new TreeMap<>();
        for (int step = 0; step < 1_000; step++) {
            Map.Entry<Integer, String> gone = model.ceilingEntry(random.nextInt(2 * step + 1));
            if (gone != null) {
                model.remove(gone.getKey());
                assertTrue(index.remove(gone.getValue(), gone.getKey()));
                assertFalse(index.remove(gone.getValue(), gone.getKey()));
            } else {
                String prefix = word(random);
                model.put(step, prefix);
                index.add(prefix, step);
            }
            String name = word(random);
            List<Integer> expected = model.entrySet().stream()
                    .filter(entry -> name.startsWith(entry.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            assertEquals(expected, index.matching(name), "step " + step);
            assertEquals(model.isEmpty(), index.isEmpty());
        }
    }

    private static String word(Random random) {
        StringBuilder word = new StringBuilder();
        random.ints(random.nextInt(6), 'a', 'd').forEach(word::appendCodePoint);
        return word.toString();
    }
}
