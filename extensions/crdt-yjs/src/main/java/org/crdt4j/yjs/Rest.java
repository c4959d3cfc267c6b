// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A list without its first values, so that an edit near the start of a long run of values does not copy the run. It owns that list. */
final class Rest extends AbstractList<@Nullable Object> implements RandomAccess {

    private final List<@Nullable Object> all;
    private final int start;

    private Rest(List<@Nullable Object> all, int start) {
        this.all = all;
        this.start = start;
    }

    /** Returns the values from an index on. The given list must not be used afterwards. */
    static List<@Nullable Object> of(List<@Nullable Object> values, int from) {
        if (values instanceof Rest rest) {
            Collections.fill(rest.all.subList(rest.start, rest.start + from), null);
            int start = rest.start + from;
            return start > rest.all.size() / 2
                    ? new ArrayList<>(rest.all.subList(start, rest.all.size()))
                    : new Rest(rest.all, start);
        }
        return of(new Rest(values, 0), from);
    }

    @Override
    public int size() {
        return all.size() - start;
    }

    @Override
    public @Nullable Object get(int index) {
        return all.get(start + Objects.checkIndex(index, size()));
    }

    @Override
    public void add(int index, @Nullable Object value) {
        all.add(start + index, value);
    }

    @Override
    protected void removeRange(int from, int to) {
        all.subList(start + from, start + to).clear();
    }
}
