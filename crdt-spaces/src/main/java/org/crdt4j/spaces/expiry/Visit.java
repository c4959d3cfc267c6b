// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.host.ReplicaHost;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.DeadlineMarks.Deadline;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** Removes what has expired in one space, and replaces its due marks by one for its next deadline. */
final class Visit {

    private static final long NEVER = Long.MAX_VALUE;
    private static final long FIRST_PAUSE_MILLIS = TimeUnit.SECONDS.toMillis(5);
    private static final long LONGEST_PAUSE_MILLIS = TimeUnit.HOURS.toMillis(6);

    private final Store store;
    private final LoadedSpaces spaces;
    private final DeadlineMarks marks;
    private final String space;
    private final long start;
    private final List<Deadline> due;
    private final List<Deadline> later;
    private final Store.Head head;

    /** Reads the marks, and then the head. So the log up to that head has the commits of all these marks. */
    Visit(Store store, LoadedSpaces spaces, DeadlineMarks marks, String space) {
        this.store = store;
        this.spaces = spaces;
        this.marks = marks;
        this.space = space;
        start = marks.now();
        List<Deadline> all = marks.read(store, space);
        due = all.stream().filter(each -> each.dueMillis() <= start).toList();
        later = all.subList(due.size(), all.size());
        head = store.heads(List.of(space)).getOrDefault(space, Store.Head.NONE);
    }

    /** Does the work. If that fails, the space is put off for a pause that grows with each failure. */
    void run() {
        if (due.isEmpty()) {
            return;
        }
        long next;
        try {
            next = isSuperseded() ? NEVER : expire();
        } catch (RuntimeException | Error failure) {
            long lastPause = due.stream().mapToLong(Deadline::pauseMillis).max().orElse(0);
            long pause = Math.max(FIRST_PAUSE_MILLIS, Math.min(LONGEST_PAUSE_MILLIS, 2 * lastPause));
            replaceMarks(marks.now() + pause, pause);
            throw failure;
        }
        replaceMarks(next, 0);
    }

    /* Each renewal of a short lease writes a mark. The process that has written a newer one has the space loaded, and lets it expire. */
    private boolean isSuperseded() {
        long written = due.stream().mapToLong(Deadline::writtenMillis).max().orElse(NEVER);
        return later.stream()
                .anyMatch(
                        each -> each.writtenMillis() > written && each.dueMillis() - start < DeadlineMarks.SOON_MILLIS);
    }

    /* Returns the next deadline, when the store has the expiry. */
    private long expire() {
        boolean wasLoaded = spaces.cache.contains(space);
        spaces.reader.reach(space, head);
        LoadedSpace loaded = spaces.cache.acquire(space);
        try {
            Store.Head reached = loaded.head();
            if (loaded.isBehind()
                    || (reached.generation() == head.generation() && reached.position() < head.position())) {
                throw new IllegalStateException("this process cannot read all changes of the space");
            }
            loaded.open();
            loaded.expire();
            long left = ReplicaHost.of(loaded.replica()).housekeeping().millisUntilExpiry();
            long next = left == NEVER ? NEVER : marks.now() + left;
            spaces.await(loaded.confirmation());
            return next;
        } finally {
            if (wasLoaded) {
                spaces.cache.releaseUnused(loaded);
            } else {
                spaces.cache.releaseIdle(loaded);
            }
        }
    }

    /* A mark that was written again stays, and causes another visit. */
    private void replaceMarks(long next, long pause) {
        boolean needsMark = next != NEVER && later.stream().noneMatch(each -> each.dueMillis() <= next);
        for (Deadline each : due) {
            Map<String, byte @Nullable []> writes = new HashMap<>();
            writes.put(each.mark().name(), null);
            if (needsMark) {
                writes.put(marks.name(Math.max(next, start + 1)), DeadlineMarks.value(start, pause));
            }
            needsMark &= !store.mark(
                    space, head.generation(), each.mark().name(), each.mark().value(), writes);
        }
    }
}
