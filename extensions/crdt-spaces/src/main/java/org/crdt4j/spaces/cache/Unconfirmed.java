// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.LocalEvent;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.replica.host.ReplicaClasses;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a replica that its log lacks, numbered in order. This is the only way into the log: each change comes here with its author,
 * under the lock of the replica that applies it, and the writer of the log gets it only when it is applied completely. Thread-safe.
 *
 * <p>If many local events wait, they are folded into the present state of the objects that they changed. So an outage costs memory for the
 * state and not for each change. The writer never needs the lock of the replica, which the application may hold for long.
 */
public final class Unconfirmed {

    private static final long FOLD_BYTES = 256 << 10;
    private static final int PUSH_BYTES_FOR_A_BYTE_OF_STATE = 4;

    /**
     * What the log lacks.
     *
     * @param number the number of the last change, for {@link #confirm}
     * @param runs in the order in which they are to be applied
     * @param authors all who have made these changes, also those whose events were folded into a run without an author
     * @param lastOrigin the replica ID of the last local event among them; null if there is none
     * @param lastEvent the number of that event
     */
    public record Batch(
            long number,
            List<Run> runs,
            Set<String> authors,
            @Nullable ReplicaId lastOrigin,
            long lastEvent) {

        public boolean hasLocalEvents() {
            return lastOrigin != null;
        }
    }

    /**
     * Consecutive messages of one author.
     *
     * @param author null for this process
     */
    public record Run(@Nullable String author, List<byte[]> messages) {}

    /* The origin and the last event are those of local events. The origin is null for changes of other replicas, which are never folded. */
    private record Change(@Nullable ReplicaId origin, long lastEvent, Run run, Set<String> authors) {

        Change(@Nullable ReplicaId origin, long lastEvent, Run run) {
            this(origin, lastEvent, run, run.author == null ? Set.of() : Set.of(run.author));
        }
    }

    private record Numbered(long number, Change change) {}

    private final Replica replica;
    private final Runnable changed;
    private final LongConsumer edited;
    private final Confirmations confirmations;

    /* The lock of the replica guards these. Changes are held back while the one before them is not complete. */
    private final List<Change> heldBack = new ArrayList<>(0);
    private @Nullable String nextAuthor;
    private boolean isReceiving;

    /* whether an event was too large for a message, so that only a fold can store it */
    private volatile boolean needsFold;
    private volatile boolean isClosed;
    private volatile boolean isInterrupted;
    private volatile boolean keepsEvents;
    private volatile Consumer<LocalEvent> made = event -> {};
    private volatile Runnable beforeWriter = () -> {};

    /* These are written under the monitor, under which no other lock is taken. */
    private volatile long bytes;
    private volatile long foldAt = FOLD_BYTES;

    private volatile long foldBytes = FOLD_BYTES;

    @GuardedBy("this")
    private ArrayList<Numbered> changes = new ArrayList<>(0);

    @GuardedBy("this")
    private long lastNumber;

    /* for each replica ID under which the replica has written, the last event that the log has */
    @GuardedBy("this")
    private Map<ReplicaId, Long> stored = Map.of();

    /**
     * Creates an instance. The first two callbacks run under the lock of the replica, and must not wait for another thread.
     *
     * @param changed called when there is a new change for the writer
     * @param edited called with the size of each local event
     * @param callbacks completes the futures
     */
    public Unconfirmed(Replica replica, Runnable changed, LongConsumer edited, Executor callbacks) {
        this.replica = replica;
        this.changed = changed;
        this.edited = edited;
        this.confirmations = new Confirmations(0, callbacks);
    }

    /** Whether a device keeps many changes as they were made: it does unless most of their content is not part of the state any more. */
    public static boolean isWorthKeeping(long pushBytes, List<byte[]> state) {
        return pushBytes <= PUSH_BYTES_FOR_A_BYTE_OF_STATE * Replay.size(state);
    }

    /**
     * Lets local events wait as they were made up to some size, and beyond that while they are {@linkplain #isWorthKeeping worth keeping}. It
     * must be called before the first change.
     */
    public synchronized void foldAbove(long size) {
        keepsEvents = true;
        foldBytes = size;
        setSize(bytes, size);
    }

    /** Begins to take the local events of the replica. */
    public void attach() {
        ReplicaHost.of(replica).log().attach(this::take, this::changeEnded);
    }

    /** Sets a listener for the local events, except for those that received changes cause. It runs under the lock of the replica. */
    public void onMade(Consumer<LocalEvent> listener) {
        made = listener;
    }

    /** Sets an action that runs under the lock of the replica, when changes are applied and before the writer can get them. */
    public void beforeWriter(Runnable action) {
        beforeWriter = action;
    }

    /** Takes no further events. A replica that is being closed may make some, but its successor uses their numbers. */
    public void detach() {
        isClosed = true;
    }

    /** Records up to which event the log has those of a replica ID, before the replica resumes it. */
    public synchronized void setStored(ReplicaId replicaId, long event) {
        if (stored.isEmpty() || (stored.size() == 1 && stored.containsKey(replicaId))) {
            stored = Map.of(replicaId, event);
        } else {
            stored = new HashMap<>(stored);
            stored.put(replicaId, event);
        }
    }

    /** Returns the last event of one of the replica's own replica IDs that the log is known to have. */
    public synchronized long lastStored(ReplicaId replicaId) {
        return stored.getOrDefault(replicaId, 0L);
    }

    /** Names the author of the event that the calling thread is making. It must hold the lock of the replica. */
    public void setAuthor(String author) {
        nextAuthor = author;
    }

    private void take(LocalEvent event) {
        if (isClosed) {
            return;
        } else if (isInterrupted) {
            throw interruption(); // the update stays incomplete, which stops the replica
        }
        List<byte[]> messages = event.isWhole() ? List.of(event.message()) : List.of();
        heldBack.add(new Change(event.origin(), event.last(), new Run(nextAuthor, messages)));
        nextAuthor = null;
        if (!isReceiving) {
            made.accept(event);
        }
        if (event.isWhole()) {
            edited.accept(Replay.size(messages));
        } else {
            needsFold = true;
        }
        if (!needsFold && !isReceiving) {
            passOn();
        }
    }

    /**
     * Applies changes of other replicas under the lock of the replica. In the log they precede the local events that they cause.
     *
     * @param apply applies them, and adds their messages to the list that it gets
     * @return the size of these messages
     */
    public long receive(@Nullable String author, Consumer<List<byte[]>> apply) {
        return ReplicaHost.of(replica).atomically(() -> {
            if (isInterrupted) {
                throw interruption();
            }
            List<byte[]> messages = new ArrayList<>();
            Change change = new Change(null, 0, new Run(author, messages));
            int index = heldBack.size();
            heldBack.add(change);
            isReceiving = true;
            try {
                apply.accept(messages);
            } catch (Throwable failure) {
                interruptIfShortage(failure);
                throw failure;
            } finally {
                isReceiving = false;
                if (messages.isEmpty()) {
                    heldBack.remove(index);
                }
            }
            return Replay.size(messages);
        });
    }

    /**
     * Takes what has ended a change of the replica, under its lock. After a shortage, the replica may have what the log will lack, or lack what the
     * log will have. So that change is dropped, and the replica counts as {@linkplain #hasStopped stopped}.
     */
    public void interruptIfShortage(Throwable failure) {
        if (Shortage.isCauseOf(failure)) {
            isInterrupted = true;
        }
    }

    /** Whether a change could not be completed. All later ones then fail, and the earlier ones are still stored. */
    public boolean hasStopped() {
        return isInterrupted || replica.storageFailure().isPresent();
    }

    private static IllegalStateException interruption() {
        return new IllegalStateException(
                "an OutOfMemoryError has interrupted a change of this space, so it is being loaded again: repeat the call");
    }

    /* If a fold fails, the change throws, and the next one tries again. */
    private void changeEnded() {
        nextAuthor = null;
        if (isReceiving) { // the JVM has dropped the frame of a reception, as it may without heap
            isInterrupted = true;
        }
        if (hasStopped()) { // the calls that have made these changes throw
            heldBack.clear();
            needsFold = false;
            changed.run();
            if (replica.storageFailure().isEmpty()) {
                throw interruption();
            }
            return;
        } else if (needsFold) {
            fold();
            edited.accept(bytes);
        } else if (!heldBack.isEmpty()) {
            passOn();
        }
        if (bytes > foldAt) {
            fold();
        }
    }

    private void passOn() {
        try {
            beforeWriter.run();
            addHeldBack();
        } catch (Throwable failure) { // a confirmation would not wait for these changes
            interruptIfShortage(failure);
            throw failure;
        }
        changed.run();
    }

    /* All that needs heap comes first, so that the writer gets all of these changes or none. */
    private synchronized void addHeldBack() {
        Numbered[] numbered = new Numbered[heldBack.size()];
        for (int index = 0; index < numbered.length; index++) {
            Change change = heldBack.get(index);
            numbered[index] = new Numbered(lastNumber + 1 + index, change);
            if (change.origin != null) {
                own(change.origin);
            }
        }
        changes.ensureCapacity(changes.size() + numbered.length);
        for (Numbered each : numbered) {
            add(each);
        }
        heldBack.clear();
    }

    @GuardedBy("this")
    private void add(Numbered numbered) {
        changes.add(numbered);
        lastNumber = numbered.number;
        Change change = numbered.change;
        long size = Replay.size(change.run.messages);
        setSize(bytes + size, foldAt);
        if (change.origin != null && change.run.author != null && size > foldBytes / 2) {
            setSize(bytes, foldAt + size); // a fold would not shorten it, and might lose its author
        }
    }

    @GuardedBy("this")
    private void own(ReplicaId replicaId) {
        if (!stored.containsKey(replicaId)) {
            setStored(replicaId, 0);
        }
    }

    @GuardedBy("this")
    private void setSize(long newBytes, long newFoldAt) {
        bytes = newBytes;
        foldAt = newFoldAt;
    }

    /* The fold has an author only if one user has made all its events. */
    private void fold() {
        ReplicaId replicaId = replica.id();
        List<byte[]> messages =
                ReplicaClasses.uncheckedDeltasSince(replica, versionInLog(replicaId, replica.version()));
        long lastEvent = replica.version().get(replicaId);
        beforeWriter.run();
        synchronized (this) {
            if (keepsEvents && !needsFold && (localBytes() <= foldBytes || isWorthKeeping(localBytes(), messages))) {
                setSize(bytes, 2 * bytes);
                return;
            }
            Set<@Nullable String> authors = new HashSet<>();
            Set<String> users = new HashSet<>();
            ArrayList<Numbered> folded = new ArrayList<>();
            long number = lastNumber;
            List<Numbered> all = new ArrayList<>(changes);
            for (Change change : heldBack) {
                all.add(new Numbered(++number, change));
            }
            for (Numbered each : all) {
                if (each.change.origin == null) {
                    folded.add(each);
                } else {
                    own(each.change.origin);
                    authors.add(each.change.run.author);
                    users.addAll(each.change.authors);
                }
            }
            if (!authors.isEmpty()) {
                String author = authors.size() == 1 ? authors.iterator().next() : null;
                folded.add(new Numbered(++number, new Change(replicaId, lastEvent, new Run(author, messages), users)));
            }
            changes = folded; // only now, so that a lack of heap loses no change
            lastNumber = number;
            long size = count();
            setSize(size, foldBytes + 2 * size);
            needsFold = false;
        }
        heldBack.clear();
        changed.run();
    }

    /* All events of other replicas have come from the log, or precede the fold in it. */
    private synchronized VersionVector versionInLog(ReplicaId replicaId, VersionVector version) {
        own(replicaId);
        Map<ReplicaId, Long> entries = new HashMap<>();
        for (ReplicaId origin : version.origins()) {
            long known = stored.getOrDefault(origin, version.get(origin));
            if (known > 0) {
                entries.put(origin, known);
            }
        }
        return VersionVector.copyOf(entries);
    }

    @GuardedBy("this")
    private long localBytes() {
        return changes.stream()
                .filter(each -> each.change.origin != null)
                .mapToLong(each -> Replay.size(each.change.run.messages))
                .sum();
    }

    @GuardedBy("this")
    private long count() {
        long size = 0;
        for (int index = 0; index < changes.size(); index++) {
            size += Replay.size(changes.get(index).change.run.messages);
        }
        return size;
    }

    /** Returns what the log lacks, or null. It is returned again until it is confirmed. */
    public synchronized @Nullable Batch batch() {
        if (changes.isEmpty()) {
            return null;
        }
        List<Run> runs = new ArrayList<>(1);
        Set<String> authors = new HashSet<>();
        Change local = null;
        for (Numbered each : changes) {
            Run run = each.change.run;
            if (runs.isEmpty() || !Objects.equals(runs.get(runs.size() - 1).author, run.author)) {
                runs.add(new Run(run.author, new ArrayList<>()));
            }
            runs.get(runs.size() - 1).messages.addAll(run.messages);
            authors.addAll(each.change.authors);
            local = each.change.origin == null ? local : each.change;
        }
        return local == null
                ? new Batch(lastNumber, runs, authors, null, 0)
                : new Batch(lastNumber, runs, authors, local.origin, local.lastEvent);
    }

    /** Completes the futures of a batch that was {@linkplain #remove removed} because the log has it. */
    public void confirm(Batch batch) {
        confirmations.confirm(batch.number);
    }

    /** Records that another replica has taken a batch over. It counts as confirmed when that replica's future completes. */
    public void handOver(Batch batch, CompletableFuture<Void> successor) {
        remove(batch);
        var unused = successor.whenComplete((done, failure) -> {
            if (failure == null) {
                confirmations.confirm(batch.number);
            } else {
                fail(failure instanceof RuntimeException reason ? reason : new IllegalStateException(failure));
            }
        });
    }

    /** Takes a batch out, because it needs no further commit. */
    public synchronized void remove(Batch batch) {
        if (batch.lastOrigin != null) {
            setStored(batch.lastOrigin, batch.lastEvent);
        }
        changes.removeIf(each -> each.number <= batch.number);
        setSize(count(), changes.isEmpty() ? foldBytes : foldAt);
        if (changes.isEmpty()) {
            changes.trimToSize();
        }
    }

    /** Returns the number of the last change. An event that waits for its fold has the next number or a later one. */
    public synchronized long lastNumber() {
        return needsFold ? lastNumber + 1 : lastNumber;
    }

    /** Returns a future that completes when the log has all changes so far. */
    public CompletableFuture<Void> confirmation() {
        return confirmations.of(lastNumber());
    }

    /** Whether a {@link #confirmation} would succeed at once. */
    public boolean isConfirmed() {
        return confirmations.confirmed() >= lastNumber();
    }

    /** Whether no change is waiting here. A batch that was handed over may still wait elsewhere. */
    public synchronized boolean isEmpty() {
        return changes.isEmpty() && !needsFold;
    }

    /** Returns the size of the waiting messages. */
    public long bytes() {
        return bytes;
    }

    /** Fails the futures of all changes that are not confirmed, now and later. */
    public void fail(RuntimeException reason) {
        confirmations.fail(reason);
    }
}
