// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.SharedLog;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** One read of a log, unpacked. Not thread-safe. */
public final class LogRead {

    /**
     * The first entry that a replica did not take.
     *
     * @param after the position up to which all were taken
     */
    public record Refused(long after, String reason) {}

    /** The author of an entry in the log of a device whose messages take the place of earlier ones with the same event numbers. */
    public static final String REPLACEMENTS = "$withdrawn";

    private record Part(long after, @Nullable String author, List<byte[]> messages) {}

    public final Store.Head head;
    public final boolean hasSnapshot;
    public final int changes;
    public long snapshotBytes;
    public long changeBytes;

    /** The time of the last change, or 0. */
    public long lastMillis;

    private final List<Part> parts = new ArrayList<>();
    private final List<byte[]> replacements = new ArrayList<>(0);

    /**
     * Reads what follows a position.
     *
     * @throws CorruptDataException if an entry cannot be unpacked
     */
    public LogRead(Store store, String space, long after) {
        this(store.read(space, after), space, after);
    }

    public LogRead(Store.Log log, String space, long after) {
        head = log.head();
        changes = log.entries().size();
        Store.Snapshot snapshot = log.snapshot();
        hasSnapshot = snapshot != null;
        long position = after;
        if (snapshot != null) {
            snapshotBytes = add(space, position, null, snapshot.data());
            position = snapshot.position();
        }
        for (Store.Entry entry : log.entries()) {
            changeBytes += add(space, position, entry.author(), entry.data());
            if (entry.author().equals(REPLACEMENTS)) {
                replacements.addAll(parts.get(parts.size() - 1).messages);
            }
            position = entry.position();
            lastMillis = entry.time().toEpochMilli();
        }
    }

    /** Returns what a read would be if the log had a snapshot with a state at a head, and nothing after it. */
    public static LogRead ofState(String space, Store.Head head, List<byte[]> state) {
        return new LogRead(
                new Store.Log(head, new Store.Snapshot(head.position(), Entries.pack(state)), List.of()), space, 0);
    }

    private long add(String space, long after, @Nullable String author, byte[] data) {
        try {
            List<byte[]> messages = Entries.unpack(data);
            parts.add(new Part(after, author, messages));
            return Replay.size(messages);
        } catch (CorruptDataException damaged) {
            throw new CorruptDataException(
                    "space '" + space + "' cannot be read after position " + after + ": " + damaged.getMessage(),
                    damaged);
        }
    }

    /** Whether a head that was seen earlier is not part of a log with some later head. Then the store was restored, or the later read lags. */
    public static boolean hasGoneBack(Store.Head earlier, Store.Head later) {
        if (later.generation() != earlier.generation()) {
            return later.generation() < earlier.generation();
        }
        return later.position() < earlier.position()
                || (later.position() == earlier.position() && earlier.tag() != 0 && later.tag() != earlier.tag());
    }

    /** Returns the last event of an origin in the entries, or 0. The replica only lends its codec. */
    public long lastEventOf(ReplicaId origin, Replica replica) {
        SharedLog log = ReplicaHost.of(replica).log();
        long last = 0;
        for (Part part : parts) {
            try {
                last = Math.max(last, log.lastEventOf(origin, part.messages));
            } catch (CrdtException unreadable) {
                // The replica refuses this entry too.
            }
        }
        return last;
    }

    /** Returns the pushes in these entries that take the places of earlier ones. */
    public List<byte[]> replacements() {
        return replacements;
    }

    /** Whether a device has withdrawn events in these entries. */
    public boolean hasReplacements() {
        return !replacements.isEmpty();
    }

    /** Returns all messages, without the content of withdrawn events. The replica only lends its codec. */
    public List<byte[]> messages(Replica replica) {
        List<byte[]> all =
                parts.stream().flatMap(part -> part.messages.stream()).toList();
        return ReplicaHost.of(replica).unsent().replacing(replacements).apply(all);
    }

    /** Returns the messages in the entries of one author, as they were written. A snapshot has no author. */
    public List<byte[]> messagesOf(String author) {
        return parts.stream()
                .filter(part -> author.equals(part.author))
                .flatMap(part -> part.messages.stream())
                .toList();
    }

    /** Lets go of the messages, which must not be used afterwards. */
    public void release() {
        parts.clear();
    }

    /** Applies all that a replica takes; returns null if that is everything. */
    public @Nullable Refused applyTo(Replica replica) {
        List<Part> left = new ArrayList<>(0);
        UnaryOperator<List<byte[]>> replacing = ReplicaHost.of(replica).unsent().replacing(replacements);
        for (Part written : parts) {
            Part part = new Part(written.after, written.author, replacing.apply(written.messages));
            if (Replay.apply(replica, part.messages) != null) {
                left.add(part);
            }
        }
        Refused first = null;
        for (Part part : left) { // it may have waited for a later one
            String reason = Replay.apply(replica, part.messages);
            if (reason != null && first == null) {
                first = new Refused(part.after, reason);
            }
        }
        return first;
    }
}
