// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.crdt.TextChange;
import org.jspecify.annotations.Nullable;

/** Collects the splices of a text, and the parts whose attributes have changed. */
final class TextDifference {
    final Map<String, @Nullable Object> before = new LinkedHashMap<>();
    final Map<String, @Nullable Object> now = new LinkedHashMap<>();
    private final List<TextChange.Splice> splices = new ArrayList<>();
    private final List<RichTextChange.Marked> marked = new ArrayList<>();
    int index;
    private int start;
    private int removed;
    private final StringBuilder inserted = new StringBuilder();
    private final ReportSize size;

    TextDifference(ReportSize size) {
        this.size = size;
    }

    private void begin() {
        if (index != start + inserted.length()) {
            flush();
        }
        if (removed == 0 && inserted.isEmpty()) {
            start = index;
        }
    }

    void keep(int count) {
        if (count > 0 && !before.equals(now)) {
            mark(count);
        }
        index += count;
    }

    void remove(int count) {
        begin();
        removed += count;
    }

    void insert(CharSequence text) {
        begin();
        inserted.append(text);
        if (!now.isEmpty()) {
            mark(text.length());
        }
        index += text.length();
    }

    @SuppressWarnings("NullAway") // no value is null, since null ends an attribute
    private void mark(int count) {
        size.add((long) ReportSize.REFERENCE * now.size());
        Map<String, Object> marks = Map.copyOf(now);
        RichTextChange.Marked last = marked.isEmpty() ? null : marked.get(marked.size() - 1);
        int from = index;
        if (last != null && last.end() == index && last.marks().equals(marks)) {
            marked.remove(marked.size() - 1);
            from = last.start();
        }
        marked.add(new RichTextChange.Marked(from, index + count, marks));
    }

    void flush() {
        if (removed > 0 || !inserted.isEmpty()) {
            splices.add(new TextChange.Splice(start, removed, inserted.toString()));
            removed = 0;
            inserted.setLength(0);
        }
    }

    RichTextChange change() {
        return new RichTextChange(new TextChange(splices), marked);
    }
}
