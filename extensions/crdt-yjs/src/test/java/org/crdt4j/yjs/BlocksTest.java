// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** A tree of blocks with several levels gives the answers of a walk through all items. */
final class BlocksTest {

    private static final List<String> NAMES = List.of("bold", "em", "link");

    @Test
    void deepTree_answersLikeAWalk() {
        for (long seed : Scale.seeds(10)) {
            Random random = new Random(seed);
            YDocument document = new YDocument(1);
            document.store.itemsInABlock = 4;
            document.rememberEdits(3);
            Branch branch = document.store.root("notes");
            YText text = document.text("notes");
            for (int round = 0; round < 20; round++) {
                document.update(() -> edit(text, random));
                if (round % 5 == 3) {
                    document.undo();
                }
                assertThrows(
                        ArithmeticException.class,
                        () -> document.update(() -> {
                            edit(text, random);
                            throw new ArithmeticException();
                        }));
                assertAnswers(branch, "seed " + seed);
            }
        }
    }

    private static void edit(YText text, Random random) {
        for (int left = 30; left > 0; left--) {
            int index = random.nextInt(text.length() + 1);
            int count = Math.min(random.nextInt(6), text.length() - index);
            String name = NAMES.get(random.nextInt(NAMES.size()));
            switch (random.nextInt(6)) {
                case 0 -> text.delete(index, count);
                case 1 -> text.format(index, count, Map.of(name, random.nextInt(2)));
                case 2 -> text.format(index, count, Collections.singletonMap(name, null));
                default -> text.insert(index, "abc");
            }
        }
    }

    private static void assertAnswers(Branch branch, String seed) {
        Blocks blocks = branch.blocks();
        blocks.check(branch);
        Map<String, Object> attributes = new HashMap<>();
        int index = 0;
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.isActiveMark()) {
                Marks.set(attributes, item.mark().name(), item.mark().value());
            }
            assertEquals(attributes, blocks.attributesAfter(item), seed);
            assertEquals(index, blocks.indexOf(item), seed);
            for (int offset = 1; offset <= item.visible(); offset++) {
                assertEquals(new Blocks.Place(item, offset), blocks.before(++index), seed);
            }
        }
    }
}
