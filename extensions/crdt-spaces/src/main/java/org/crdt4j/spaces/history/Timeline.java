// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The archive and the log of a space, as of one moment. The log is added to the index in memory, so that reading knows no difference, and
 * {@link #save} archives it. Not thread-safe.
 */
final class Timeline {

    /** Says that another process or a failover has changed the archive or the log meanwhile, so the work has to start again. */
    static final class Outdated extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Outdated() {
            super("the history has changed", null, false, false);
        }
    }

    final Index index;
    final Store.Head head;
    private final Store store;
    private final String space;
    private final Set<String> storedMarks;
    private byte @Nullable [] storedIndex;

    /* what the index lists and the store lacks */
    private final Map<Chapter, List<Entry>> newChapters = new HashMap<>();
    private final Map<Long, byte[]> newStates = new HashMap<>();

    Timeline(Store store, String space) {
        this.store = store;
        this.space = space;
        storedIndex = store.mark(space, Index.MARK);
        Index stored = storedIndex == null ? null : Index.decode(storedIndex);
        Store.Log log = store.read(space, stored == null ? 0 : stored.end);
        head = log.head();
        index = stored == null ? new Index(head.generation()) : stored;
        storedMarks = index.marks();
        Store.Snapshot snapshot = log.snapshot();
        if (snapshot != null || index.generation != head.generation() || index.end > head.position()) {
            checkCurrent();
        }
        if (snapshot != null) { // made by a process that keeps no history
            addState(
                    snapshot.position(),
                    log.entries().isEmpty()
                            ? Index.UNKNOWN
                            : log.entries().get(0).time(),
                    snapshot.data());
        }
        addChapters(log.entries());
        index.end = head.position();
    }

    private void checkCurrent() {
        if (!Arrays.equals(storedIndex, store.mark(space, Index.MARK))) {
            throw new Outdated();
        }
    }

    private byte[] read(String mark) {
        byte[] value = store.mark(space, mark);
        if (value == null) {
            checkCurrent();
            throw new CorruptDataException("space '" + space + "' lacks the part " + mark + " of its history");
        }
        return value;
    }

    List<Entry> entriesOf(Chapter chapter) {
        List<Entry> entries = newChapters.get(chapter);
        return entries != null ? entries : chapter.decode(read(index.markOf(chapter)));
    }

    private byte[] stateAt(long position) {
        byte[] state = newStates.get(position);
        return state != null ? state : new Bytes.In(read(index.markOfState(position))).data();
    }

    /** Returns entries before a position, the latest first. */
    List<Entry> before(long position, int limit) {
        List<Entry> page = new ArrayList<>();
        for (Chapter chapter : index.chapters.descendingMap().values()) {
            List<Entry> entries =
                    page.size() < limit && chapter.after() + 1 < position ? entriesOf(chapter) : List.of();
            for (int at = entries.size() - 1; at >= 0 && page.size() < limit; at--) {
                if (entries.get(at).position() < position) {
                    page.add(entries.get(at));
                }
            }
        }
        return page;
    }

    /** Returns the last position that is kept and not later than a time; 0 if there is none. */
    long lastUntil(Instant time) {
        long last = 0;
        for (Map.Entry<Long, Instant> state : index.states.entrySet()) {
            last = state.getValue().isAfter(time) || state.getValue().equals(Index.UNKNOWN) ? last : state.getKey();
        }
        for (Chapter chapter : index.chapters.descendingMap().values()) {
            if (!chapter.from().isAfter(time)) {
                long count = entriesOf(chapter).stream()
                        .filter(entry -> !entry.time().isAfter(time))
                        .count();
                return Math.max(last, chapter.after() + count);
            }
        }
        return last;
    }

    /** Returns the position at which the space was at a time. */
    long positionAt(Instant time) {
        long last = lastUntil(time);
        if (last < index.end && index.chapterOf(last + 1) == null) {
            throw new NoSuchElementException("the history of space '" + space + "' at " + time + " is not kept");
        }
        return last;
    }

    /** Refuses a position whose state cannot be rebuilt. */
    void checkKept(long position) {
        if (position != 0 && !index.states.containsKey(position) && index.chapterOf(position) == null) {
            throw new NoSuchElementException(
                    position < 0 || position > index.end
                            ? "space '" + space + "' has no revision " + position + ": its latest is " + index.end
                            : "revision " + position + " of space '" + space + "' is no longer kept");
        }
    }

    /** Returns the time of a position that is kept. */
    Instant timeOf(long position) {
        Chapter chapter = index.chapterOf(position);
        return chapter == null
                ? index.states.getOrDefault(position, Index.UNKNOWN)
                : entriesOf(chapter).get((int) (position - chapter.after() - 1)).time();
    }

    /** Returns the nearest state and the entries that lead from it to a position. */
    Store.Log logUntil(long position) {
        checkKept(position);
        Long start = index.states.floorKey(position);
        long from = start == null ? 0 : start;
        List<Entry> entries = new ArrayList<>();
        for (Chapter chapter : index.chapters.tailMap(from, false).values()) {
            if (chapter.after() < position && from < position) {
                entriesOf(chapter).stream()
                        .filter(entry -> from < entry.position() && entry.position() <= position)
                        .forEach(entries::add);
            }
        }
        if (entries.size() != position - from) {
            throw Bytes.damaged();
        }
        Store.Snapshot state = start == null ? null : new Store.Snapshot(from, stateAt(from));
        return new Store.Log(new Store.Head(head.generation(), position, 0), state, entries);
    }

    /** Returns whether this log is known to go on from the head of an earlier read. After a failover it may have other changes. */
    boolean continues(Store.Head earlier) {
        return earlier.equals(head) || store.mark(space, earlier, Index.MARK, storedIndex, new HashMap<>());
    }

    void addState(long position, Instant time, byte[] state) {
        index.states.put(position, time);
        newStates.put(position, state);
        storedMarks.add(index.markOfState(position));
    }

    void addChapters(List<Entry> entries) {
        for (List<Entry> part : Chapter.divide(entries)) {
            Chapter chapter = Chapter.of(part);
            index.chapters.put(chapter.last(), chapter);
            newChapters.put(chapter, part);
        }
    }

    /* Small chapters compress badly. They are united like the digits of a counter, so that an entry is rewritten only a few times. */
    private void uniteLastChapters() {
        List<Chapter> united = new ArrayList<>();
        long bytes = 0;
        for (Chapter chapter : index.chapters.descendingMap().values()) {
            if (!united.isEmpty()
                    && (chapter.last() != united.get(0).after()
                            || chapter.bytes() > 2 * bytes
                            || chapter.bytes() + bytes > Chapter.MAX_BYTES)) {
                break;
            }
            united.add(0, chapter);
            bytes += chapter.bytes();
        }
        if (united.size() > 1) {
            List<Entry> entries = united.stream()
                    .flatMap(chapter -> entriesOf(chapter).stream())
                    .toList();
            index.chapters.tailMap(united.get(0).last(), true).clear();
            addChapters(entries);
        }
    }

    /** Writes the index and what is new in it, and deletes what it no longer lists. */
    void save() {
        uniteLastChapters();
        index.dropUnusedStates();
        Map<String, byte @Nullable []> writes = new HashMap<>();
        Set<String> listed = index.marks();
        newChapters.forEach((chapter, entries) -> {
            if (listed.contains(index.markOf(chapter))) {
                writes.put(index.markOf(chapter), Chapter.encode(entries));
            }
        });
        newStates.forEach((position, state) -> writes.put(index.markOfState(position), Bytes.ofData(state)));
        storedMarks.stream().filter(mark -> !listed.contains(mark)).forEach(mark -> writes.put(mark, null));
        writes.put(Index.MARK, index.encode());
        write(writes);
    }

    /** Deletes the archive. */
    void delete() {
        if (storedIndex == null) {
            return;
        }
        Map<String, byte @Nullable []> writes = new HashMap<>();
        storedMarks.forEach(mark -> writes.put(mark, null));
        writes.put(Index.MARK, null);
        write(writes);
    }

    private void write(Map<String, byte @Nullable []> writes) {
        if (!store.mark(space, head, Index.MARK, storedIndex, writes)) {
            throw new Outdated();
        }
        storedIndex = writes.get(Index.MARK);
    }

    /** Replaces the log up to a head by its state, provided that the archive is as it was saved. Returns whether the store took it. */
    boolean snapshot(Store.Head upTo, byte[] state) {
        boolean isStored = store.snapshot(space, upTo, state, Index.MARK, storedIndex);
        if (!isStored) {
            checkCurrent();
        }
        return isStored;
    }
}
