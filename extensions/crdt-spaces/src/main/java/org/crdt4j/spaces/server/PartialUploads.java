// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.sync.SyncReason.Kind;

/**
 * The {@linkplain Frame.Slice slices} of the uploads that are not complete. They outlast their connection, so that a large transaction also
 * arrives over a link that keeps breaking. Thread-safe.
 *
 * <p>If the room does not suffice, uploads that have paused give way first, and then the later ones. So the earliest one always finishes.
 */
final class PartialUploads {

    private static final int PAUSED_TICKS = 60 * EndpointSettings.TICKS_A_SECOND;
    private static final int KEPT_TICKS = 15 * PAUSED_TICKS;

    /* Keeps a client from filling the heap with slices of one byte. */
    private static final int LEAST_SLICE_BYTES = 1 << 10;

    /** A device has at most one such upload for each space. The replica ID stands for both. */
    record Sender(String user, ReplicaId replicaId) {}

    /** What the server has of one upload. */
    private static final class Partial {
        final Frame.Slice first;
        final List<byte[]> slices = new ArrayList<>();
        int bytes;
        long heap;
        long usedAt;

        Partial(Frame.Slice first) {
            this.first = first;
        }

        boolean isContinuedBy(Frame.Slice slice) {
            return first.key().equals(slice.key()) && first.totalBytes() == slice.totalBytes();
        }
    }

    /**
     * The result of adding a slice.
     *
     * @param bytes how many the server has, from the beginning of the upload
     * @param whole all slices if the upload is complete, and otherwise none
     */
    record Progress(int bytes, List<byte[]> whole) {

        byte[] upload() {
            ByteBuffer upload = ByteBuffer.allocate(bytes);
            whole.forEach(upload::put);
            return upload.array();
        }
    }

    private final long room;

    /* the earliest first */
    @GuardedBy("this")
    private final Map<Sender, Partial> partials = new LinkedHashMap<>();

    @GuardedBy("this")
    private long heap;

    /** Creates an instance with room for some bytes. */
    PartialUploads(long room) {
        this.room = room;
    }

    /**
     * Adds a slice if it continues what is here. A complete upload is no longer kept.
     *
     * @throws Exchange.Decline if there is no room for it now
     */
    synchronized Progress add(Sender sender, Frame.Slice slice, byte[] data, long now) {
        Partial partial = partials.get(sender);
        if (partial == null || !partial.isContinuedBy(slice)) {
            remove(sender);
            if (slice.offset() > 0) {
                return new Progress(0, List.of());
            }
            partial = new Partial(slice);
            partials.put(sender, partial);
        }
        partial.usedAt = now;
        if (slice.offset() != partial.bytes) {
            return new Progress(partial.bytes, List.of());
        } else if (data.length == slice.totalBytes() - partial.bytes) {
            remove(sender);
            partial.slices.add(data);
            return new Progress(slice.totalBytes(), partial.slices);
        }
        long needed = Math.max(LEAST_SLICE_BYTES, data.length);
        makeRoom(sender, needed, now);
        partial.slices.add(data);
        partial.bytes += data.length;
        partial.heap += needed;
        heap += needed;
        return new Progress(partial.bytes, List.of());
    }

    @GuardedBy("this")
    private void makeRoom(Sender sender, long needed, long now) {
        if (heap + needed <= room) {
            return;
        }
        removeUnusedSince(now - PAUSED_TICKS);
        List<Sender> senders = new ArrayList<>(partials.keySet());
        while (heap + needed > room) {
            Sender latest = senders.remove(senders.size() - 1);
            remove(latest);
            if (latest.equals(sender)) {
                throw Exchange.Decline.later(
                        Kind.SERVER_CANNOT_STORE, "too many large transactions are arriving at the server");
            }
        }
    }

    /** Drops the uploads that their devices have not continued. */
    synchronized void tick(long now) {
        if (now % PAUSED_TICKS == 0) {
            removeUnusedSince(now - KEPT_TICKS);
        }
    }

    @GuardedBy("this")
    private void removeUnusedSince(long tick) {
        partials.values().removeIf(partial -> partial.usedAt < tick);
        heap = partials.values().stream().mapToLong(partial -> partial.heap).sum();
    }

    @GuardedBy("this")
    private void remove(Sender sender) {
        Partial removed = partials.remove(sender);
        heap -= removed == null ? 0 : removed.heap;
    }
}
