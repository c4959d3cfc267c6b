// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.parts.ReplicaParts;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.upload.Uploads;

/** Makes the uploads of a client. Thread-safe. */
@InternalApi
public final class Sending {

    private static final int LEAST_PART_BYTES = 1 << 10;

    private final ReplicaHost host;
    private final ReplicaParts parts;
    private final ReplicaState state;

    Sending(ReplicaHost host) {
        this.host = host;
        parts = host.parts;
        state = host.parts.state();
    }

    /**
     * Returns what a server lacks, for its {@link Serving#receiveWhole}. These are the changes as they were made if they are still known. Otherwise they
     * are made of the present state. A transaction is spread over several parts only if that exceeds {@code wholeBytes}.
     *
     * <p>This may make events: it gives the present time to unsent writes from the future, and numbers the parts of a large state. So send
     * the parts only once all events so far are stored. The replica should have an endless retention, since it forgets the removals of an object
     * that it drops.
     *
     * @param seen the version of the server
     * @param maxBytes the size of a part, at least 1,024.
     * @param wholeBytes the size up to which a part grows to keep transactions whole. It is exceeded only by what cannot be divided: one value,
     *     the names of the removed elements of a sequence, or the state of an operation-based object
     * @param stored supplies the messages of the replica's own log, oldest first, or none; called under the lock, and only if the recent
     *     changes in memory do not suffice
     * @return the parts, to be received in this order; each is an upload of its own. Empty if there is nothing to send
     */
    public List<byte[]> upload(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        int most = largestPart(maxBytes, wholeBytes);
        return host.atomically(() -> new Uploads(parts).since(state.received().complete(seen), maxBytes, most, stored));
    }

    /** Like the other form, for a replica whose own log is not at hand. */
    public List<byte[]> upload(VersionVector seen, int maxBytes) {
        return upload(seen, maxBytes, maxBytes, List::of);
    }

    /**
     * Like {@link #upload}, but always made of the present state, so that values which were removed or overwritten are not sent.
     *
     * @param keepTimes the writes that stay as they are, even if they are dated in the future
     */
    public List<byte[]> uploadOfState(VersionVector seen, VersionVector keepTimes, int maxBytes, int wholeBytes) {
        int most = largestPart(maxBytes, wholeBytes);
        return host.atomically(
                () -> new Uploads(parts).ofState(state.received().complete(seen), keepTimes, maxBytes, most));
    }

    /** Like {@link #upload}, but empty if the changes can be sent only as a state. */
    public List<byte[]> uploadJoined(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        int most = largestPart(maxBytes, wholeBytes);
        return host.atomically(
                () -> new Uploads(parts).joined(state.received().complete(seen), maxBytes, most, stored));
    }

    /** Like {@link #upload}, but no changes are joined, so that a server can refuse single ones. Empty if they are known only as a state. */
    public List<byte[]> uploadAsMade(VersionVector seen, int maxBytes, int wholeBytes, Supplier<List<byte[]>> stored) {
        int most = largestPart(maxBytes, wholeBytes);
        return host.atomically(
                () -> new Uploads(parts).asMade(state.received().complete(seen), maxBytes, most, stored));
    }

    private static int largestPart(int maxBytes, int wholeBytes) {
        if (maxBytes < LEAST_PART_BYTES) {
            throw new IllegalArgumentException("a part needs at least " + LEAST_PART_BYTES + " bytes: " + maxBytes);
        }
        return Math.max(maxBytes, wholeBytes);
    }
}
