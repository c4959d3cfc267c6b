// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.sync.Access;
import org.jspecify.annotations.Nullable;

/** One space of one session. The queue of the session owns it, except for the methods that say otherwise and what a {@link Request} owns. */
final class Watch {

    final Session session;
    final String space;

    /** The tag that the client knows. Hints are compared with it on the thread of the store. */
    volatile long tag = Frame.NO_TAG;

    /** The access that the client knows. */
    Access access = Access.NONE;

    /** Whether CHANGED, or a refusal after which the client tries again, was sent and no SYNC has come yet. */
    boolean isTold;

    /** Whether a SYNC has come whose answer is not completely sent yet. */
    boolean isAsking;

    /** Whether the space counts against the limit of the connection, which an empty one does not. */
    boolean isCounted;

    /** The sum of the last events of the client's own replica IDs, when it last had changes that it may not upload. */
    long refusedEvents;

    /** The genuine signed version that the client has; null if it must show one. */
    @Nullable
    SignedVersion signed;

    /** The generation and the stamp with which that version was signed. */
    VersionSigner.@Nullable Signing signing;

    /** The version in the last answer; null if there was none since the client has shown its signed version. */
    @Nullable
    VersionVector reported;

    /** The writers of whom the server has had more than it has now. */
    Set<ReplicaId> lost = Set.of();

    /** The tick of the last answer. */
    long reportedAt;

    /** The upload of what the server has lost that the next request may continue; null if the last one was no part of that. */
    Exchange.@Nullable Recovery recovery;

    /** The {@linkplain UploadFences fence} of the device as this connection knows it; null if there is none. */
    byte @Nullable [] fence;

    @Nullable
    SessionPresence presence;

    /* Hints may come in any order. After several, the last one may have the client's tag although another commit is later. */
    private record Hint(long tag, boolean followsNews) {}

    private final AtomicReference<@Nullable Hint> hinted = new AtomicReference<>();
    private volatile boolean isAccessInDoubt;

    Watch(Session session, String space) {
        this.session = session;
        this.space = space;
    }

    /** Estimates its heap, with its entries in the maps of the session and the hub. */
    long heapBytes() {
        return 400 + 2L * space.length();
    }

    /** Takes the tag of a commit. Thread-safe. */
    void hint(long committed) {
        Hint last = hinted.updateAndGet(before -> {
            boolean followsNews =
                    before != null && (before.followsNews || (before.tag != committed && before.tag != tag));
            return new Hint(committed, followsNews);
        });
        if (isNews(last)) {
            session.wake(this);
        }
    }

    /** Returns the tag of the last hint since the previous call, if any. */
    @Nullable
    Long takeHint() {
        Hint last = hinted.getAndSet(null);
        return last == null ? null : last.tag;
    }

    boolean hasNews() {
        return access != Access.NONE && isNews(hinted.get());
    }

    private boolean isNews(@Nullable Hint hint) {
        return hint != null && (hint.followsNews || hint.tag != tag);
    }

    /** Thread-safe. */
    void recheckSoon() {
        isAccessInDoubt = true;
        session.wake(this);
    }

    boolean takeDoubt() {
        boolean wasInDoubt = isAccessInDoubt;
        if (wasInDoubt) {
            isAccessInDoubt = false;
        }
        return wasInDoubt;
    }

    void forgetSigned() {
        signed = null;
        signing = null;
        reported = null;
        lost = Set.of();
    }
}
