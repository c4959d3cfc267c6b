// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Receipt;
import org.crdt4j.spaces.sync.Access;
import org.jspecify.annotations.Nullable;

/** One space of one session. The queue of the session owns it, except for the methods that say otherwise. */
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

    /** The genuine receipt that the client has; null if it must show one. */
    @Nullable
    Receipt receipt;

    /** The version in the last answer; null if there was none since the client has shown its receipt. */
    @Nullable
    VersionVector reported;

    /** The writers of whom the server has had more than it has now. */
    Set<ReplicaId> lost = Set.of();

    @Nullable
    Visitor visitor;

    private final AtomicReference<@Nullable Long> hinted = new AtomicReference<>();
    private volatile boolean isAccessInDoubt;

    Watch(Session session, String space) {
        this.session = session;
        this.space = space;
    }

    /** Estimates its heap, with its entries in the maps of the session and the hub. */
    long heapBytes() {
        return 400 + 2L * space.length();
    }

    /** Takes the tag that the space has in the store. Thread-safe. */
    void hint(long latest) {
        if (hinted.getAndSet(latest) == null && latest == tag) {
            return;
        }
        if (latest != tag) {
            session.wake(this);
        }
    }

    /** Returns the tag of the last hint since the previous call, if any. */
    @Nullable
    Long takeHint() {
        return hinted.getAndSet(null);
    }

    boolean hasNews() {
        Long latest = hinted.get();
        return access != Access.NONE && latest != null && latest != tag;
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

    void forgetReceipt() {
        receipt = null;
        reported = null;
        lost = Set.of();
    }
}
