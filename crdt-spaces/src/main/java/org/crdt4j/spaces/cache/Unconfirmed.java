// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.LocalEvent;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a replica that its log lacks. They are numbered in order. If many wait, they are folded into the present state of the
 * objects that they changed, so an outage costs memory for the state and not for each change. Thread-safe.
 */
public final class Unconfirmed {

    /* The thread that writes to the log never needs the replica's lock, which the application may hold for long. */

    private static final long FOLD_BYTES = 256 << 10;
    private static final Duration UNLIMITED = Duration.ofDays(365);

    /**
     * What the log lacks.
     *
     * @param number the number of the last change, for {@link #confirm}
     * @param runs in the order in which they are to be applied
     */
    public record Batch(long number, List<Run> runs) {}

    /**
     * Consecutive messages of one author.
     *
     * @param author null for this process
     */
    public record Run(@Nullable String author, List<byte[]> messages) {}

    /* The origin is null for changes of other replicas, which are never folded. */
    private record Change(long number, @Nullable ReplicaId origin, long last, Run run) {}

    private final Replica replica;
    private final Runnable changed;
    private final Confirmations confirmations;

    /* Held while an event is taken or the changes are folded; before the replica's lock and this object's. */
    private final ReentrantLock taking = new ReentrantLock();

    /* guarded by taking: the version that the last fold covers */
    private VersionVector folded = VersionVector.empty();
    private volatile long dropped;

    /* guarded by this */
    private final ArrayList<Change> changes = new ArrayList<>(0);
    private long numbers;
    private long bytes;
    private long foldAt = FOLD_BYTES;

    /* the authors of local events that have not been taken, by number */
    private @Nullable Map<Long, String> signed;

    /* for each identity under which the replica has written, the last event that the log has */
    private Map<ReplicaId, Long> stored = Map.of();

    /**
     * Creates an instance; {@link #take} has to get the replica's local events.
     *
     * @param changed called without a lock when there is a new change
     * @param callbacks completes the futures
     */
    public Unconfirmed(Replica replica, Runnable changed, Executor callbacks) {
        this.replica = replica;
        this.changed = changed;
        this.confirmations = new Confirmations(0, callbacks);
    }

    /** Records up to which event the log has those of an identity, before the replica resumes it. */
    public synchronized void setStored(ReplicaId identity, long event) {
        if (stored.isEmpty() || (stored.size() == 1 && stored.containsKey(identity))) {
            stored = Map.of(identity, event);
        } else {
            stored = new HashMap<>(stored);
            stored.put(identity, event);
        }
    }

    /** Adds a local event; for {@link Replica#onLocalEvent}. */
    public void take(LocalEvent event) {
        taking.lock();
        try {
            if (folded.covers(event.origin(), event.last())) {
                return;
            }
            own(event.origin());
            if (!event.isWhole()
                    || hasMissed()
                    || add(
                            event.origin(),
                            event.last(),
                            new Run(takeAuthor(event.first()), List.of(event.message())))) {
                fold();
            }
        } finally {
            taking.unlock();
        }
        changed.run();
    }

    /** Adds changes of other replicas. Call it before the replica gets them, so that they precede the events that build on them. */
    public void add(@Nullable String author, List<byte[]> messages) {
        add(null, 0, new Run(author, List.copyOf(messages)));
        changed.run();
    }

    /** Names the author of the local event with a number, before it is made. */
    public synchronized void sign(long event, String author) {
        if (signed == null) {
            signed = new HashMap<>();
        }
        signed.put(event, author);
    }

    /** Takes {@link #sign} back, because the event was not made. */
    public synchronized void unsign(long event, String author) {
        if (signed != null) {
            signed.remove(event, author);
        }
    }

    private synchronized @Nullable String takeAuthor(long event) {
        return signed == null ? null : signed.remove(event);
    }

    /* The author of a fold of the events up to a number: the user who has made them all, if there is one. */
    private synchronized @Nullable String takeCommonAuthor(ReplicaId identity, long last) {
        Set<@Nullable String> authors = new HashSet<>();
        long taken = stored.getOrDefault(identity, 0L);
        for (Change change : changes) {
            if (change.origin != null) {
                authors.add(change.run.author);
                taken = change.last;
            }
        }
        for (long event = taken + 1; signed != null && event <= last; event++) {
            authors.add(takeAuthor(event));
        }
        return authors.size() == 1 ? authors.iterator().next() : null;
    }

    /* returns whether it is time to fold */
    private synchronized boolean add(@Nullable ReplicaId origin, long last, Run run) {
        changes.add(new Change(++numbers, origin, last, run));
        long size = Replay.size(run.messages);
        bytes += size;
        if (origin != null && run.author != null && size > FOLD_BYTES / 2) {
            foldAt += size; // a fold would not shorten it, and might lose its author
        }
        return bytes > foldAt;
    }

    private synchronized void own(ReplicaId identity) {
        if (!stored.containsKey(identity)) {
            setStored(identity, 0);
        }
    }

    private boolean hasMissed() {
        return replica.listenerCalls().dropped() != dropped;
    }

    /** Makes up for events that the replica has dropped because they came too fast. Call it after a change, without the replica's lock. */
    public void catchUp() {
        if (!hasMissed()) {
            return;
        }
        taking.lock();
        try {
            if (hasMissed()) {
                fold();
            }
        } finally {
            taking.unlock();
        }
        changed.run();
    }

    private void fold() {
        long droppedBefore = replica.listenerCalls().dropped();
        ReplicaId identity = replica.id();
        own(identity);
        VersionVector version = replica.version();
        /* made in one step: a state with parts of later events would be stored without their numbers */
        List<byte[]> messages = replica.deltasSince(inLog(version));
        synchronized (this) {
            String author = takeCommonAuthor(identity, version.get(identity));
            changes.removeIf(change -> change.origin != null);
            add(identity, version.get(identity), new Run(author, messages));
            recount();
            foldAt = FOLD_BYTES + 2 * bytes;
        }
        folded = version;
        dropped = droppedBefore;
    }

    /* All events of others have come from the log, or precede the fold in it. */
    private synchronized VersionVector inLog(VersionVector version) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        version.forEach((origin, event) -> {
            long known = stored.getOrDefault(origin, event);
            if (known > 0) {
                entries.put(origin, known);
            }
        });
        return VersionVector.copyOf(entries);
    }

    private void recount() {
        bytes = 0;
        for (Change change : changes) {
            bytes += Replay.size(change.run.messages);
        }
    }

    /** Returns what the log lacks, or null. It is returned again until it is confirmed. */
    public synchronized @Nullable Batch batch() {
        if (changes.isEmpty()) {
            return null;
        }
        List<Run> runs = new ArrayList<>(1);
        for (Change change : changes) {
            if (runs.isEmpty() || !Objects.equals(runs.get(runs.size() - 1).author, change.run.author)) {
                runs.add(new Run(change.run.author, new ArrayList<>()));
            }
            runs.get(runs.size() - 1).messages.addAll(change.run.messages);
        }
        return new Batch(numbers, runs);
    }

    /** Records that the log has a batch. */
    public void confirm(Batch batch) {
        remove(batch);
        confirmations.confirm(batch.number);
    }

    /** Records that another replica has taken a batch over. It counts as confirmed when that replica's future completes. */
    public void handOver(Batch batch, CompletableFuture<Void> successor) {
        remove(batch);
        var unused = successor.whenComplete((stored, failure) -> {
            if (failure == null) {
                confirmations.confirm(batch.number);
            } else {
                fail(failure instanceof RuntimeException reason ? reason : new IllegalStateException(failure));
            }
        });
    }

    private synchronized void remove(Batch batch) {
        int count = 0;
        Change own = null;
        while (count < changes.size() && changes.get(count).number <= batch.number) {
            Change change = changes.get(count++);
            own = change.origin == null ? own : change;
        }
        if (own != null && own.origin != null) {
            setStored(own.origin, own.last);
        }
        changes.subList(0, count).clear();
        recount();
        if (changes.isEmpty()) {
            changes.trimToSize();
            foldAt = FOLD_BYTES;
        }
    }

    /** Returns a future that completes when the log has all changes so far. The caller must not hold the replica's lock. */
    public CompletableFuture<Void> confirmation() {
        boolean isInterrupted = false;
        while (!hasAllEvents(UNLIMITED)) {
            isInterrupted |= Thread.interrupted();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        catchUp();
        synchronized (this) {
            return confirmations.of(numbers);
        }
    }

    /** Whether the log has all changes so far. Does not block. */
    public boolean isConfirmed() {
        return hasAllEvents(Duration.ZERO) && !hasMissed() && isEmpty();
    }

    /* another thread may still be passing the events on */
    private boolean hasAllEvents(Duration timeout) {
        try {
            return replica.listenerCalls().awaitPushes(timeout);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether no change that was taken is waiting. */
    public synchronized boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns the size of the waiting messages. */
    public synchronized long bytes() {
        return bytes;
    }

    /** Fails the futures of all changes that are not confirmed, now and later. */
    public void fail(RuntimeException reason) {
        confirmations.fail(reason);
    }
}
