// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the splices of a list. */
final class ListDifference {
    final List<YTypeChange.Splice> splices = new ArrayList<>();
    int index;
    private int start;
    private int removed;
    private List<@Nullable Object> inserted = new ArrayList<>();

    private void begin() {
        if (index != start + inserted.size()) {
            flush();
        }
        if (removed == 0 && inserted.isEmpty()) {
            start = index;
        }
    }

    void remove(int count) {
        begin();
        removed += count;
    }

    void insert(@Nullable Object content) {
        begin();
        inserted.add(content);
        index++;
    }

    void flush() {
        if (removed > 0 || !inserted.isEmpty()) {
            splices.add(new YTypeChange.Splice(start, removed, inserted));
            removed = 0;
            inserted = new ArrayList<>();
        }
    }
}
