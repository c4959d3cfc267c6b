// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists what the archive of a space has. Not thread-safe. */
final class Index {

    static final String MARK = "history/index";

    /** The time of a state whose revision was never archived. */
    static final Instant UNKNOWN = Instant.ofEpochMilli(Long.MAX_VALUE);

    final int generation;

    /** The position up to which the log is archived, or was lost or dropped. */
    long end;

    /** The chapters, by their last position. */
    final NavigableMap<Long, Chapter> chapters = new TreeMap<>();

    /** The positions at which the whole state is stored, with their times. */
    final NavigableMap<Long, Instant> states = new TreeMap<>();

    final NavigableMap<String, Long> labels = new TreeMap<>();

    Index(int generation) {
        this.generation = generation;
    }

    /* A name stands for one content, also after the space was deleted. */
    String markOf(Chapter chapter) {
        return "history/" + generation + "/chapter/" + chapter.after() + "-" + chapter.last();
    }

    String markOfState(long position) {
        return "history/" + generation + "/state/" + position;
    }

    /** Returns the names of all marks that it lists. */
    Set<String> marks() {
        Set<String> marks = new HashSet<>();
        chapters.values().forEach(chapter -> marks.add(markOf(chapter)));
        states.keySet().forEach(position -> marks.add(markOfState(position)));
        return marks;
    }

    /** Returns the chapter with the entry at a position; null if there is none. */
    @Nullable
    Chapter chapterOf(long position) {
        Map.Entry<Long, Chapter> next = chapters.ceilingEntry(position);
        return next != null && next.getValue().has(position) ? next.getValue() : null;
    }

    /** Drops the states that have no name and from which nothing continues. */
    void dropUnusedStates() {
        Set<Long> named = new HashSet<>(labels.values());
        states.keySet()
                .removeIf(position -> position != end
                        && !named.contains(position)
                        && chapterOf(position + 1) == null
                        && chapterOf(position) == null);
    }

    byte[] encode() {
        Bytes.Out out = new Bytes.Out().count(generation).count(end).count(chapters.size());
        for (Chapter chapter : chapters.values()) {
            out.count(chapter.after())
                    .count(chapter.last())
                    .count(chapter.from().toEpochMilli())
                    .count(chapter.bytes());
        }
        out.count(states.size());
        states.forEach((position, time) -> out.count(position).count(time.toEpochMilli()));
        out.count(labels.size());
        labels.forEach((label, position) -> out.text(label).count(position));
        return out.toMark();
    }

    static Index decode(byte[] mark) {
        Bytes.In in = new Bytes.In(mark);
        Index index = new Index((int) in.count());
        index.end = in.count();
        for (int left = in.size(); left > 0; left--) {
            Chapter chapter = new Chapter(in.count(), in.count(), Instant.ofEpochMilli(in.count()), in.count());
            index.chapters.put(chapter.last(), chapter);
        }
        for (int left = in.size(); left > 0; left--) {
            index.states.put(in.count(), Instant.ofEpochMilli(in.count()));
        }
        for (int left = in.size(); left > 0; left--) {
            index.labels.put(in.text(), in.count());
        }
        return index;
    }
}
