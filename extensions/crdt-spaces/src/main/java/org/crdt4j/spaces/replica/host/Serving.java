// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.spaces.replica.upload.PushJoin;
import org.crdt4j.spaces.replica.upload.UploadCheck;
import org.crdt4j.spaces.replica.upload.UploadDeltas;
import org.jspecify.annotations.Nullable;

/** What a server does for its clients: it checks their uploads, which it does not trust, and finds what they lack. Thread-safe. */
@InternalApi
public final class Serving {

    private final ReplicaHost host;
    private final ReplicaParts parts;
    private final ReplicaState state;
    private final ReplicaLock lock;

    Serving(ReplicaHost host) {
        this.host = host;
        parts = host.parts;
        state = host.parts.state();
        lock = host.parts.lock();
    }

    /** Decodes and checks an upload. It throws like {@link #receiveWhole}, but changes nothing. */
    public CheckedUpload check(byte[] upload, Predicate<ReplicaId> mayWrite) {
        return check(upload, mayWrite, VersionVector.empty(), null);
    }

    /**
     * Like the other form. The meter gets about the heap of each piece as it is decoded, under the lock, and may refuse the upload.
     *
     * @param signed the events that a server has accepted before, which may therefore be dated in the future
     */
    public CheckedUpload check(
            byte[] upload, Predicate<ReplicaId> mayWrite, VersionVector signed, @Nullable LongConsumer meter) {
        return CheckedUpload.of(host, List.of(upload), mayWrite, signed, meter);
    }

    /**
     * Applies an upload completely, or refuses it before anything has changed. Nothing of it is left waiting. Events that are here already are
     * skipped.
     *
     * @param messages parts that {@link Sending#upload} has returned
     * @param mayWrite whether the sender may write as a replica; called under the lock, also for uploads that are then refused
     * @return the messages to append to the log; empty if nothing was new
     * @throws org.crdt4j.error.DuplicateReplicaException if it writes as another replica
     * @throws org.crdt4j.error.IncompatibleTypeException if it has a type or a class that is not registered here
     * @throws org.crdt4j.error.LimitExceededException if it exceeds the limits of the codec, or has a time that is too far ahead
     * @throws CrdtException if it is damaged, has anything but changes of the application's objects, or needs events that are not here
     */
    public List<byte[]> receiveWhole(List<byte[]> messages, Predicate<ReplicaId> mayWrite) {
        return receiveWhole(messages, mayWrite, accepted -> {});
    }

    /**
     * Like the other form, and passes on what is new before any other thread can see it.
     *
     * @param log gets the messages that are returned, unless there are none; called under the lock
     */
    public List<byte[]> receiveWhole(List<byte[]> messages, Predicate<ReplicaId> mayWrite, Consumer<List<byte[]>> log) {
        Objects.requireNonNull(mayWrite, "mayWrite");
        return lock.receiving(() -> {
            List<byte[]> accepted = CheckedUpload.of(host, messages, mayWrite, VersionVector.empty(), null)
                    .apply();
            if (!accepted.isEmpty()) {
                log.accept(accepted);
            }
            return accepted;
        });
    }

    /** Returns the events of an upload that have a type or a class which is not known here. */
    public CausalContext unreadableIn(byte[] upload) {
        return lock.reading(
                () -> new UploadCheck(state, parts.unreadable(), origin -> false, new UploadDeltas(state.settings()))
                        .unreadableIn(upload));
    }

    /** Returns the last event of each origin in an upload. Takes no lock, and decodes no content. */
    public VersionVector lastEventsIn(List<byte[]> upload) {
        Map<ReplicaId, Long> last = new HashMap<>();
        for (byte[] bytes : upload) {
            UploadCheck.checkPlain(bytes);
            PushJoin.pushesIn(state.codec().decode(MessageFormat.INSTANCE, bytes))
                    .forEach(push -> last.merge(push.origin(), push.last(), Math::max));
        }
        return VersionVector.copyOf(last);
    }

    /**
     * What a client lacks.
     *
     * @param version exactly the events that the client has of this replica once it has received the messages
     */
    @InternalApi
    public record Download(List<byte[]> messages, VersionVector version) {}

    /** Returns {@link Replica#deltasSince} and the version of the same moment. */
    public Download download(VersionVector seen) {
        return download(seen, true, bytes -> true).orElseThrow();
    }

    /**
     * Like the other form, but gives up if the messages grow too large.
     *
     * @param maySeePast whether the client may get the changes as they were made. That is often cheaper, but they have content that later
     *     ones have removed
     * @param fits is asked after each message, under the lock, with the size of all messages so far
     */
    public Optional<Download> download(VersionVector seen, boolean maySeePast, LongPredicate fits) {
        return lock.changing(() -> {
            if (seen.covers(state.version())) {
                return Optional.of(new Download(List.of(), state.version()));
            }
            Optional<List<byte[]>> messages =
                    maySeePast ? parts.deltasSince(seen, fits) : parts.presentContentSince(seen, fits);
            return messages.map(all -> new Download(all, state.version()));
        });
    }
}
