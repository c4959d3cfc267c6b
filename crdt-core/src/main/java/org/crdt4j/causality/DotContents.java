// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/** Lists where each dot of a store is and what it has written, to find a dot that stands for two different changes. Not thread-safe. */
@InternalApi
public final class DotContents {

    private static final Comparator<Run> BY_DOT =
            Comparator.comparing(Run::origin).thenComparingLong(Run::first);

    /* The keys that lead to a store, from the innermost one outwards. */
    private record Path(Object key, @Nullable Path outer) {}

    private record Run(
            ReplicaId origin,
            long first,
            long last,
            @Nullable Path path,
            @Nullable IntFunction<Object> contents) {}

    private final List<Run> runs = new ArrayList<>();
    private @Nullable Path path;

    private DotContents() {}

    /** Returns a dot that two stores have under different keys or with different contents, or null if there is none. */
    public static @Nullable Dot findClash(DotStore<?> one, DotStore<?> other) {
        List<Run> left = runsOf(one);
        List<Run> right = runsOf(other);
        int atLeft = 0;
        int atRight = 0;
        while (atLeft < left.size() && atRight < right.size()) {
            Run mine = left.get(atLeft);
            Run theirs = right.get(atRight);
            int order = mine.origin.compareTo(theirs.origin);
            if (order == 0) {
                Dot clash = findClash(mine, theirs);
                if (clash != null) {
                    return clash;
                }
                order = Long.compare(mine.last, theirs.last);
            }
            atLeft += order <= 0 ? 1 : 0;
            atRight += order >= 0 ? 1 : 0;
        }
        return null;
    }

    private static @Nullable Dot findClash(Run mine, Run theirs) {
        long first = Math.max(mine.first, theirs.first);
        long count = Math.min(mine.last, theirs.last) - first + 1;
        if (count > 0 && differ(mine.path, theirs.path)) {
            return new Dot(mine.origin, first);
        }
        if (mine.contents != null && theirs.contents != null) {
            for (long done = 0; done < count; done++) {
                long event = first + done;
                if (differ(mine.contents.apply((int) (event - mine.first)), theirs.contents.apply((int)
                        (event - theirs.first)))) {
                    return new Dot(mine.origin, event);
                }
            }
        }
        return null;
    }

    /* A value that cannot be compared with its own copy proves nothing. */
    private static boolean differ(@Nullable Object one, @Nullable Object other) {
        if (one instanceof Timed mine
                && other instanceof Timed theirs
                && !mine.time().equals(theirs.time())) {
            return true;
        }
        return !Objects.equals(one, other)
                && !Contents.areSame(one, other)
                && Contents.isComparable(one)
                && Contents.isComparable(other);
    }

    private static List<Run> runsOf(DotStore<?> store) {
        DotContents contents = new DotContents();
        store.describeTo(contents);
        contents.runs.sort(BY_DOT);
        return contents.runs;
    }

    /** Adds the dots of the store under a key. */
    public void addUnder(Object key, DotStore<?> store) {
        Path outer = path;
        path = new Path(key, outer);
        store.describeTo(this);
        path = outer;
    }

    /** Adds a dot with what it has written. */
    public void add(Dot dot, Object content) {
        addRun(dot.replica(), dot.counter(), dot.counter(), index -> content);
    }

    /**
     * Adds consecutive dots.
     *
     * @param contents returns what a dot has written, by its index in the run; null if the store does not have that
     */
    public void addRun(ReplicaId origin, long first, long last, @Nullable IntFunction<Object> contents) {
        runs.add(new Run(origin, first, last, path, contents));
    }
}
