// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.jspecify.annotations.Nullable;

/** Keeps the entries of logs beyond their snapshots. Only for crdt-spaces itself. Thread-safe. */
@InternalApi
public final class Archive {

    private static final int MAX_ATTEMPTS = 100;

    /* A state is added after entries of this many times its size, so that states take a small part and a version loads fast. */
    private static final int ENTRIES_PER_STATE = 4;

    /* Thinning rebuilds a state, so it waits until this part of the age is overdue. */
    private static final int SLACK = 5;

    /** What the history needs of the open spaces. */
    @InternalApi
    public interface Host {

        /** Returns whether the spaces are those of a client. */
        default boolean isClient() {
            return false;
        }

        /** Returns the store, or throws if the spaces are closed. */
        Store store();

        /** Returns a replica of its own with the content of a log. */
        Replica replicaOf(String space, Store.Log log);

        /** Returns the data of a snapshot of a log. */
        byte[] stateOf(String space, Store.Log log);

        /** Returns the messages in the data of an entry. */
        List<byte[]> messagesIn(byte[] data);

        /** Waits until the changes that this process has made are stored. */
        void awaitStored(String space);

        /** Uses the live replica of a space, once it has all that is stored. */
        void change(String space, Consumer<Replica> change);
    }

    final Host host;
    final BiConsumer<String, Consumer<Replica>> restores;
    private final @Nullable Duration setting;

    /**
     * Creates the archive of some spaces.
     *
     * @param setting how long revisions are kept; zero turns the history off, and null leaves the choice to the store
     * @param restores like {@link Host#change}, after all earlier restores of the space are stored
     */
    public Archive(Host host, @Nullable Duration setting, BiConsumer<String, Consumer<Replica>> restores) {
        this.host = host;
        this.setting = setting;
        this.restores = restores;
    }

    /** Stores the setting of this process, if it has one, for those that have none. */
    public void storeSetting() {
        if (setting != null && !host.isClient()) {
            Retention.set(host.store(), setting.isZero() ? null : setting);
        }
    }

    /* Null stands for no history. A service keeps to its own limit, so that a job with another one cannot lift it. */
    private @Nullable Duration maxAge(Store store) {
        if (setting != null && !setting.isZero()) {
            return setting;
        }
        return host.isClient() ? null : Retention.of(store);
    }

    /** Returns whether the history is kept, or a space has one from a time when it was. */
    boolean hasHistory(String space) {
        Store store = host.store();
        return maxAge(store) != null || (!host.isClient() && store.mark(space, Index.MARK) != null);
    }

    /** Returns the history of a space. */
    public SpaceHistory of(String space) {
        return new SpaceHistory(this, space);
    }

    /** Works on the timeline of a space, and starts again if another process or a failover gets in between. */
    <R> R with(String space, Function<Timeline, R> work) {
        return with(host.store(), space, work);
    }

    private static <R> R with(Store store, String space, Function<Timeline, R> work) {
        for (int attempt = 1; ; attempt++) {
            try {
                return work.apply(new Timeline(store, space));
            } catch (Timeline.Outdated outdated) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new StoreException(
                            "the history of space '" + space + "' keeps changing: try again", outdated);
                }
            }
        }
    }

    /** Changes the archive of a space. */
    void edit(String space, Consumer<Timeline> change) {
        with(space, timeline -> {
            change.accept(timeline);
            timeline.save();
            return true;
        });
    }

    /**
     * Archives the log and then stores a snapshot, which deletes it.
     *
     * @param head the head of the log of which the state was made
     * @return whether the store took the snapshot
     */
    public boolean snapshot(Store store, String space, Store.Head head, byte[] state) {
        Duration maxAge = maxAge(store);
        if (maxAge == null) {
            return store.snapshot(space, head, state);
        }
        return with(store, space, timeline -> {
            Instant oldest = keep(timeline, head, state, maxAge);
            boolean isStored = timeline.snapshot(head, state);
            if (!oldest.equals(Instant.MIN)) {
                with(store, space, saved -> thin(space, saved, oldest));
            }
            return isStored;
        });
    }

    /* returns the time before which the history is due to be thinned, or Instant.MIN */
    private Instant keep(Timeline timeline, Store.Head head, byte[] state, Duration maxAge) {
        Index index = timeline.index;
        if (head.generation() != index.generation || index.chapters.isEmpty()) {
            return Instant.MIN;
        }
        Long start = index.states.floorKey(head.position());
        long bytes = index.chapters.tailMap(start == null ? 0 : start, false).values().stream()
                .mapToLong(Chapter::bytes)
                .sum();
        if (bytes > Math.max(Chapter.MAX_BYTES, (long) ENTRIES_PER_STATE * state.length)
                && index.chapterOf(head.position()) != null
                && timeline.continues(head)) {
            timeline.addState(head.position(), timeline.timeOf(head.position()), state);
        }
        Instant now = timeline.timeOf(index.chapters.lastKey());
        timeline.save();
        Duration age = Duration.between(index.chapters.firstEntry().getValue().from(), now);
        return age.minus(age.dividedBy(SLACK)).compareTo(maxAge) > 0 ? now.minus(maxAge) : Instant.MIN;
    }

    /** Drops the revisions before a time, except for the states of the named ones. Returns whether there were any. */
    boolean thin(String space, Timeline timeline, Instant time) {
        Index index = timeline.index;
        long cut = time.equals(Instant.MIN) ? 0 : timeline.lastUntil(time.minusNanos(1));
        Chapter divided = index.chapterOf(cut);
        if (divided == null && index.chapters.headMap(cut, true).isEmpty()) {
            return false;
        }
        SortedSet<Long> wanted = new TreeSet<>(index.labels.values()).headSet(cut);
        for (long position : Stream.concat(wanted.stream(), Stream.of(cut)).toList()) {
            if (position > 0 && !index.states.containsKey(position)) {
                timeline.addState(
                        position, timeline.timeOf(position), host.stateOf(space, timeline.logUntil(position)));
            }
        }
        List<Store.Entry> rest = divided == null ? List.of() : timeline.entriesOf(divided);
        index.chapters.headMap(divided == null ? cut : divided.last(), true).clear();
        timeline.addChapters(
                rest.stream().filter(entry -> entry.position() > cut).toList());
        timeline.save();
        return true;
    }

    /** Replaces the archive, the log and the snapshot by the present state. */
    void erase(String space) {
        with(space, timeline -> {
            Store.Head head = timeline.head;
            if (head.position() == 0) {
                timeline.delete(); // it may have names
                return true;
            }
            Store.Log log = host.store().read(space, 0);
            if (!log.head().equals(head)) {
                log = timeline.logUntil(head.position());
            }
            byte[] state = host.stateOf(space, log);
            if (maxAge(host.store()) != null) {
                List<Store.Entry> entries = log.entries();
                Instant time = entries.isEmpty()
                        ? timeline.timeOf(head.position())
                        : entries.get(entries.size() - 1).time();
                timeline.index.chapters.clear();
                timeline.index.labels.clear();
                timeline.addState(head.position(), time, state);
                timeline.save();
            } else {
                timeline.delete();
            }
            return timeline.snapshot(head, state); // if not, a later one has replaced the log
        });
    }
}
