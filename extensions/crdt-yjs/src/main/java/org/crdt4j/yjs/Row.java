// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The visible elements of a sequence by index, as they are now. */
final class Row {

    private final Item[] items;
    private final int[] offsets;
    private final List<Map<String, @Nullable Object>> marks;

    /** The characters, with a placeholder for every other element. */
    final String text;

    Row(Branch branch) {
        items = new Item[branch.length];
        offsets = new int[branch.length];
        marks = new ArrayList<>(branch.length);
        text = Plain.text(branch);
        Map<String, @Nullable Object> now = Map.of();
        for (Item item = branch.start; item != null; item = item.right) {
            if (item.isActiveMark()) {
                now = new LinkedHashMap<>(now);
                Marks.set(now, item.mark().name(), item.mark().value());
            }
            for (int offset = 0; offset < item.visible(); offset++) {
                items[marks.size()] = item;
                offsets[marks.size()] = offset;
                marks.add(now);
            }
        }
    }

    int size() {
        return items.length;
    }

    /** Returns the item of an element. Edits divide items, but none that is a shared type. */
    Item item(int index) {
        return items[index];
    }

    int offset(int index) {
        return offsets[index];
    }

    boolean isText(int index) {
        return items[index].kind == Item.TEXT;
    }

    /** Returns the attributes of an element: the same object until the next mark. */
    Map<String, @Nullable Object> marks(int index) {
        return marks.get(index);
    }

    /** Returns an element that is no character, as it is stored. */
    @Nullable
    Object content(int index) {
        return Plain.contents(items[index]).get(offsets[index]);
    }
}
