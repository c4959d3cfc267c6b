// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.SharedLog;
import org.crdt4j.spaces.store.Store;

/**
 * The history of a space. A store keeps it once any process has opened it with {@code keepHistory()}, and reading needs no setting. If the store
 * keeps none and the space has none from before, only {@link #erase} works, and the other methods throw an {@link IllegalStateException}.
 *
 * <pre>{@code
 * SpaceHistory history = spaces.space("doc/42").history();
 * history.label("approved");
 * history.restore(history.at("approved"));
 * }</pre>
 *
 * <p>Each method first waits until the changes of this process are stored, and then asks the store. So it may throw a {@link
 * org.crdt4j.spaces.store.StoreException}, and cannot be used inside an update. Thread-safe.
 */
public final class SpaceHistory {

    private final Archive archive;
    private final String space;

    SpaceHistory(Archive archive, String space) {
        this.archive = archive;
        this.space = space;
    }

    static int checkLimit(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("the limit must be 1 or more, not " + limit);
        }
        return limit;
    }

    private Archive ready() {
        archive.host.awaitStored(space);
        if (!archive.hasHistory(space)) {
            throw new IllegalStateException(
                    archive.host.isClient()
                            ? "a client cannot read the history: build the spaces of the server with keepHistory(), and call"
                                    + " history() there, for example in a request of your application"
                            : "no history is kept: build the spaces with keepHistory()");
        }
        return archive;
    }

    /**
     * Returns the latest revisions, the newest first. Does not load the space.
     *
     * @param limit the size of a page; a shorter one is the last
     */
    public List<Revision> revisions(int limit) {
        return revisionsBefore(Long.MAX_VALUE, limit);
    }

    /**
     * Returns a further page of revisions, the newest first.
     *
     * @param number the number of the last revision of the previous page
     * @param limit the size of a page; a shorter one is the last
     */
    public List<Revision> revisionsBefore(long number, int limit) {
        checkLimit(limit);
        List<Store.Entry> entries = ready().with(space, timeline -> timeline.before(number, limit));
        SharedLog log = ReplicaHost.of(archive.host.replicaOf(space, new Store.Log(Store.Head.NONE, null, List.of())))
                .log();
        return entries.stream()
                .map(entry -> new Revision(
                        entry.position(),
                        entry.time(),
                        entry.author(),
                        List.copyOf(log.objectsIn(archive.host.messagesIn(entry.data())))))
                .toList();
    }

    /** {@return the space as it is stored now} */
    public PastSpace latest() {
        return at(timeline -> timeline.index.end);
    }

    /**
     * Returns the space as it was after a revision.
     *
     * <p>The classes that the space had then must still be registered.
     *
     * @param revision its number; 0 for the empty space
     * @throws NoSuchElementException if there is no such revision, or it is no longer kept
     */
    public PastSpace at(long revision) {
        return at(timeline -> revision);
    }

    /**
     * Returns the space as it was stored at a time.
     *
     * @throws NoSuchElementException if the history of that time is not kept
     */
    public PastSpace at(Instant time) {
        Objects.requireNonNull(time, "time");
        return at(timeline -> timeline.positionAt(time));
    }

    /**
     * Returns a named version.
     *
     * @throws NoSuchElementException if no version has this name
     */
    public PastSpace at(String label) {
        Objects.requireNonNull(label, "label");
        return at(timeline -> {
            Long revision = timeline.index.labels.get(label);
            if (revision == null) {
                throw new NoSuchElementException(
                        "space '" + space + "' has no version named '" + PrintableText.escape(label) + "'");
            }
            return revision;
        });
    }

    private PastSpace at(Function<Timeline, Long> revision) {
        Store.Log log = ready().with(space, timeline -> timeline.logUntil(revision.apply(timeline)));
        return new PastSpace(space, log.head().position(), archive.host.replicaOf(space, log));
    }

    /**
     * Names the present version. A named version is kept when the history is thinned.
     *
     * <p>A failover that loses commits also loses their revisions and names. A process that still has those changes
     * stores them as new revisions, and a version that is named before then lacks them.
     *
     * @param label 1 to 200 characters, without control characters
     * @throws IllegalArgumentException if another version has this name
     */
    public void label(String label) {
        label(label, timeline -> timeline.index.end);
    }

    /**
     * Names an earlier version, like {@link #label(String)}.
     *
     * @throws NoSuchElementException if there is no such revision, or it is no longer kept
     */
    public void label(String label, long revision) {
        label(label, timeline -> revision);
    }

    private void label(String label, Function<Timeline, Long> revision) {
        Store.checkName(Objects.requireNonNull(label, "label"));
        ready().edit(space, timeline -> {
            long number = revision.apply(timeline);
            timeline.checkKept(number);
            Long taken = timeline.index.labels.put(label, number);
            if (taken != null && taken != number) {
                throw new IllegalArgumentException("'" + label + "' is the name of revision " + taken + " of space '"
                        + space + "': take another name, or call removeLabel first");
            }
        });
    }

    /** {@return the number of the revision of each named version, sorted by name} */
    public Map<String, Long> labels() {
        return ready().with(space, timeline -> Collections.unmodifiableMap(timeline.index.labels));
    }

    /** Removes the name of a version, if there is one. A version that was only kept for its name is dropped. */
    public void removeLabel(String label) {
        Objects.requireNonNull(label, "label");
        ready().edit(space, timeline -> timeline.index.labels.remove(label));
    }

    /**
     * Gives all objects the values of an earlier version, and waits until that is stored. This is one new change: listeners and other processes get
     * it like any other, concurrent edits merge with it, and it can be undone by another restore. If it is refused, nothing is changed.
     * Restores of one space take turns, also among processes, so two restores of one version count once. If a process is killed during its
     * restore, the next restore of that space can wait until the {@code lease} of that process has ended, 30 s by default. It waits at most for
     * the {@code patience}, and then throws a {@code StoreException} and has changed nothing. Other changes do not wait.
     *
     * <p>These types cannot be restored: grow-only types, two-phase sets, bounded counters, maximum, minimum and stage registers, expiring maps, logs,
     * sketches, operation-based types such as trees, and types of the application. All others can, also when they are nested, and so can Yjs documents.
     *
     * @throws UnsupportedOperationException if objects differ whose types cannot go back, such as grow-only sets, bounded counters and trees;
     *     the message names them
     */
    public void restore(PastSpace version) {
        restore(version, object -> true);
    }

    /**
     * Restores some objects, like {@link #restore(PastSpace)}.
     *
     * @param objects selects them by name
     */
    public void restore(PastSpace version, Predicate<String> objects) {
        Objects.requireNonNull(objects, "objects");
        version.checkIsOf(space);
        ready().restores.accept(space, replica -> ReplicaHost.of(replica).past().restore(version.replica, objects));
    }

    /** Drops the revisions before a time. Named versions stay, and so does the space as it was at that time. */
    public void thin(Instant before) {
        Objects.requireNonNull(before, "before");
        ready().with(space, timeline -> archive.thin(space, timeline, before));
    }

    /**
     * Drops all revisions and named versions, and keeps only the present state. Afterwards, content that was removed is in no row of the store, with
     * the exceptions in extensions/docs/spaces/history.md. Backups and clients keep their own copies.
     *
     * <p>It also drops the tombstones of maps and sets, so an older write that arrives afterwards brings its key back. Erase when all devices
     * have synchronised.
     *
     * <p>This also works without {@code keepHistory()}, since the log has recent changes in any case.
     */
    public void erase() {
        archive.host.change(space, replica -> ReplicaHost.of(replica).past().removeTraces());
        archive.erase(space);
    }
}
