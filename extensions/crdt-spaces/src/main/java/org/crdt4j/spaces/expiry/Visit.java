// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.DeadlineMarks.Deadline;
import org.crdt4j.spaces.log.ExpirySettings;
import org.crdt4j.spaces.replica.host.Housekeeping;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Removes what has expired in one space, and replaces its due marks of one stamp by one for its next deadline. If that is the stamp of other
 * settings, the space may belong to another service. The visit then applies only the times to live that those settings share with ours.
 */
final class Visit {

    private static final long NEVER = Long.MAX_VALUE;
    private static final long FIRST_PAUSE_MILLIS = TimeUnit.SECONDS.toMillis(5);
    private static final long LONGEST_PAUSE_MILLIS = TimeUnit.HOURS.toMillis(6);

    private final Store store;
    private final LoadedSpaces spaces;
    private final KnownSettings known;
    private final ExpirySettings own;
    private final DeadlineMarks marks;
    private final String space;
    private final long start;
    private final List<Deadline> ofAllStamps;
    private final List<Deadline> due;
    private final List<Deadline> later;
    private final Store.Head head;

    /** Reads the marks, and then the head. So the log up to that head has the commits of all these marks. */
    Visit(
            Store store,
            LoadedSpaces spaces,
            KnownSettings known,
            ExpirySettings own,
            DeadlineMarks marks,
            String space) {
        this.store = store;
        this.spaces = spaces;
        this.known = known;
        this.own = own;
        this.marks = marks;
        this.space = space;
        start = marks.now();
        ofAllStamps = DeadlineMarks.read(store, space);
        List<Deadline> all =
                ofAllStamps.stream().filter(each -> each.stamp() == marks.stamp).toList();
        due = all.stream().filter(each -> each.dueMillis() <= start).toList();
        later = all.subList(due.size(), all.size());
        head = store.heads(List.of(space)).getOrDefault(space, Store.Head.NONE);
    }

    /** Does the work. If that fails, the space is put off for a pause that grows with each failure. */
    void run() {
        if (due.isEmpty()) {
            return;
        }
        List<String> next;
        try {
            next = isSuperseded() || hasNewerSettings() ? List.of() : expire();
        } catch (RuntimeException | Error failure) {
            long lastPause = due.stream().mapToLong(Deadline::pauseMillis).max().orElse(0);
            long pause = Math.max(FIRST_PAUSE_MILLIS, Math.min(LONGEST_PAUSE_MILLIS, 2 * lastPause));
            replaceMarks(markFor(marks.now() + pause), pause);
            throw failure;
        }
        replaceMarks(next, 0);
    }

    /* Each renewal of a short lease writes a mark. The process that has written a newer one has the space loaded, and lets it expire. */
    private boolean isSuperseded() {
        long written = lastWritten();
        return later.stream()
                .anyMatch(
                        each -> each.writtenMillis() > written && each.dueMillis() - start < DeadlineMarks.SOON_MILLIS);
    }

    private long lastWritten() {
        return due.stream().mapToLong(Deadline::writtenMillis).max().orElse(NEVER);
    }

    private boolean isOfOtherSettings() {
        return !marks.settings.equals(own);
    }

    /* The service of the space may have made a time longer since. Its newer deadline then counts. */
    private boolean hasNewerSettings() {
        long written = lastWritten();
        return isOfOtherSettings()
                && ofAllStamps.stream()
                        .filter(each -> each.stamp() != marks.stamp && each.writtenMillis() > written)
                        .map(Deadline::stamp)
                        .distinct()
                        .anyMatch(stamp -> known.of(stamp)
                                .filter(newer -> newer.covers(marks.settings))
                                .isPresent());
    }

    /* Returns the names of the next marks, when the store has the expiry. */
    private List<String> expire() {
        boolean opens = !isOfOtherSettings() || marks.isTakenOver(space);
        boolean wasLoaded = spaces.cache.contains(space);
        spaces.reader.reach(space, head);
        LoadedSpace loaded = opens ? spaces.cache.acquire(space) : spaces.acquireUnopened(space);
        try {
            Store.Head reached = loaded.head();
            if (loaded.isBehind()
                    || (reached.generation() == head.generation() && reached.position() < head.position())) {
                throw new IllegalStateException("this process cannot read all changes of the space");
            }
            if (opens) {
                loaded.open();
                loaded.expire();
            }
            List<String> next = isOfOtherSettings()
                    ? expireShared(loaded)
                    : markFor(after(housekeepingOf(loaded).millisUntilExpiry()));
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

    /* If objects of the other times to live are left, each part of the settings gets a mark. That of the other part stays due. */
    private List<String> expireShared(LoadedSpace loaded) {
        ExpirySettings shared = marks.settings.sharedWith(own);
        ExpirySettings rest = marks.settings.notSharedWith(own);
        long next = after(housekeepingOf(loaded).expireOnly(shared::expires));
        if (!loaded.replica().unreadable().isEmpty()) {
            throw new IllegalStateException("this process cannot read all objects of the space");
        } else if (loaded.replica().names().stream().noneMatch(rest::expires)) {
            return markFor(next);
        }
        known.add(shared);
        known.add(rest);
        String ofRest = marks.under(rest).name(due.get(0).dueMillis());
        return next == NEVER
                ? List.of(ofRest)
                : List.of(ofRest, marks.under(shared).name(next));
    }

    private static Housekeeping housekeepingOf(LoadedSpace loaded) {
        return ReplicaHost.of(loaded.replica()).housekeeping();
    }

    private long after(long millis) {
        return millis == NEVER ? NEVER : marks.now() + millis;
    }

    private List<String> markFor(long next) {
        boolean isNeeded = next != NEVER && later.stream().noneMatch(each -> each.dueMillis() <= next);
        return isNeeded ? List.of(marks.name(Math.max(next, start + 1))) : List.of();
    }

    /* A mark that was written again stays, and causes another visit. One of other settings keeps its time, or they would count as the newer. */
    private void replaceMarks(List<String> next, long pause) {
        long written = isOfOtherSettings() ? lastWritten() : start;
        boolean needsMark = true;
        for (Deadline each : due) {
            Map<String, byte @Nullable []> writes = new HashMap<>();
            writes.put(each.mark().name(), null);
            if (needsMark) {
                next.forEach(name -> writes.put(name, DeadlineMarks.value(written, pause)));
            }
            needsMark &= !store.mark(
                    space, head.generation(), each.mark().name(), each.mark().value(), writes);
        }
    }
}
