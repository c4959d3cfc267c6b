// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Random;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** A failed edit corrects the index of positions instead of discarding it. */
final class RollbackTest {

    private static void edit(YText text, Random random) {
        int index = random.nextInt(text.length() + 1);
        int end = Math.min(text.length(), index + 1 + random.nextInt(4));
        switch (index == end ? 0 : random.nextInt(5)) {
            case 3 -> text.delete(index, end - index);
            case 4 -> text.format(index, end - index, Map.of("size", random.nextInt(3)));
            default -> text.insert(index, "abc".substring(random.nextInt(3)));
        }
    }

    @Test
    void failedEdits_leaveNoTrace() {
        for (int seed = 0; seed < Scale.of(30); seed++) {
            Random random = new Random(seed);
            Random same = new Random(seed);
            Random failing = new Random(-seed - 1);
            YDocument document = new YDocument(1);
            YDocument untroubled = new YDocument(1);
            document.store.itemsInABlock = 4;
            YText text = document.text("notes");
            Branch branch = document.store.root("notes");
            Blocks blocks = branch.blocks();
            for (int step = 0; step < 40; step++) {
                assertThrows(
                        ArithmeticException.class,
                        () -> document.update(() -> {
                            for (int left = failing.nextInt(8); left >= 0; left--) {
                                edit(text, failing);
                            }
                            throw new ArithmeticException();
                        }));
                assertSame(blocks, branch.blocks(), "seed " + seed);
                blocks.check(branch);
                edit(text, random);
                edit(untroubled.text("notes"), same);
                assertEquals(untroubled.text("notes").runs(), text.runs(), "seed " + seed);
            }
        }
    }
}
