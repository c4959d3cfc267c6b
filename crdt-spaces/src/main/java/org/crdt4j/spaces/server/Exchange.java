// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.Receipt;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;

/** One request for a space: it takes the upload, and then makes the reply. The queue of the session owns it. */
final class Exchange {

    private static final int MAX_NEW_IDENTITIES = 1_024;
    private static final long MAX_UNCONFIRMED_BYTES = 16 << 20;

    /** Ends a request without a state. */
    static final class Decline extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final Frame.Why why;

        Decline(Frame.Why why) {
            super(why.name(), null, false, false);
            this.why = why;
        }
    }

    /**
     * An answer.
     *
     * @param stored nothing may be sent before it completes
     */
    @SuppressWarnings("ArrayRecordComponent") // not copied, and compared by nobody
    record Reply(Frame.State state, byte[] changes, CompletableFuture<Void> stored) {}

    private final Hub hub;
    private final Watch watch;
    private final Session session;
    private final String space;

    /* of the client's data; -1 if it has none of the server's */
    private int generation;
    private VersionVector has = VersionVector.empty();
    private Frame.Verdict verdict = Frame.Verdict.WRITABLE;
    private String reason = "";

    Exchange(Hub hub, Watch watch) {
        this.hub = hub;
        this.watch = watch;
        session = watch.session;
        space = watch.space;
    }

    /** Takes a request, and returns a future that completes when its upload is stored. */
    CompletableFuture<Void> take(Frame.Sync sync) {
        Receipt receipt = sync.receipt() == null ? watch.receipt : sync.receipt();
        boolean isFirst = sync.receipt() != null;
        if (receipt == null || (isFirst && sync.upload().length > 0)) {
            throw new Violation("a request builds on an answer that was not given");
        } else if (!session.isLoggedIn()) {
            throw new Decline(Frame.Why.LATER);
        }
        watch.access = session.access(space);
        if (watch.access == Access.NONE) {
            throw new Decline(Frame.Why.NO_ACCESS);
        } else if (isFirst) {
            watch.forgetReceipt();
            watch.receipt = hub.seals.isGenuine(space, receipt) ? receipt : null;
        }
        generation = receipt.generation();
        verdict = watch.access == Access.WRITE ? Frame.Verdict.WRITABLE : Frame.Verdict.READ_ONLY;
        if (isFirst || sync.isFresh()) {
            Long unused = watch.takeHint();
            hub.spaces.refresh(space, null);
        }
        return hub.spaces.use(space, loaded -> {
            checkGeneration(loaded.head());
            boolean uploads = sync.upload().length > 0 && verdict == Frame.Verdict.WRITABLE;
            if (uploads) {
                accept(loaded, sync.upload(), receipt.version());
            }
            has = sync.has().applyTo(receipt.version()).meet(loaded.replica().version());
            return uploads ? loaded.confirmation() : CompletableFuture.completedFuture(null);
        });
    }

    private void checkGeneration(Store.Head head) {
        if (generation >= 0 && generation != head.generation()) {
            throw new Decline(generation < head.generation() ? Frame.Why.DELETED : Frame.Why.RESTORED);
        }
    }

    private void accept(LoadedSpace loaded, byte[] upload, VersionVector vouched) {
        VersionVector version = loaded.replica().version();
        if (!version.covers(Objects.requireNonNull(watch.reported))) {
            return; // the store has gone back; the client learns that from the reply, and sends more
        } else if (loaded.unconfirmedBytes() > MAX_UNCONFIRMED_BYTES) {
            throw new Decline(Frame.Why.LATER);
        } else if (loaded.heapBytes() > hub.rules.maxSpaceBytes()) {
            verdict = Frame.Verdict.REFUSED;
            reason = "the space takes more than the " + hub.rules.maxSpaceBytes() + " bytes that the server allows";
            return;
        }
        try {
            VersionVector reach = watch.lost.isEmpty()
                    ? VersionVector.empty()
                    : ReplicaLog.of(loaded.replica()).lastEventsIn(List.of(upload));
            loaded.accept(session.user().name(), upload, writers(version, vouched, reach));
        } catch (CrdtException | IllegalArgumentException refusal) {
            boolean isEarly = refusal instanceof LimitExceededException limit && limit.isAboutClocks();
            verdict = isEarly ? Frame.Verdict.TOO_EARLY : Frame.Verdict.REFUSED;
            reason = String.valueOf(refusal.getMessage());
            if (isEarly) {
                session.send(new Frame.Time(hub.rules.clock().millis()));
            }
        }
    }

    /* A client writes under its own identities. Of others, it may bring back what the server has had and lost, and no more. */
    private Predicate<ReplicaId> writers(VersionVector version, VersionVector vouched, VersionVector reach) {
        Set<ReplicaId> added = new HashSet<>();
        return origin -> {
            if (watch.lost.contains(origin) && reach.get(origin) <= vouched.get(origin)) {
                return true;
            } else if (!session.key().owns(space, origin)) {
                return false;
            } else if (version.get(origin) == 0 && added.add(origin) && added.size() > MAX_NEW_IDENTITIES) {
                throw new LimitExceededException("an upload may have " + MAX_NEW_IDENTITIES + " new identities");
            }
            return true;
        };
    }

    /** Returns what the client lacks now. The state has its first bytes. */
    Reply reply(int firstBytes) {
        Long hint = watch.takeHint();
        if (hint != null) {
            hub.spaces.refresh(space, hint);
        }
        return hub.spaces.use(space, loaded -> {
            Store.Head head = loaded.head(); // first, so that the client has all that the tag stands for
            checkGeneration(head);
            ReplicaLog.Download download = ReplicaLog.of(loaded.replica()).download(has);
            VersionVector version = download.version();
            if (!version.isEmpty()) {
                hub.spaces.expectLateChanges(loaded);
            }
            boolean keepsReceipt = watch.receipt != null;
            VersionVector before = watch.receipt == null ? VersionVector.empty() : watch.receipt.version();
            Receipt receipt = hub.seals.receipt(space, head.generation(), before.join(version));
            remember(receipt, version, head);
            byte[] changes = Frames.pack(download.messages());
            CompletableFuture<Void> stored = loaded.confirmation();
            /* A client that has more than its tag stands for would not notice a restore to that very head. */
            boolean isExact = stored.isDone() && loaded.head().equals(head);
            Frame.State state = new Frame.State(
                    space,
                    head.generation(),
                    isExact ? head.tag() : Frame.NO_TAG,
                    verdict,
                    reason,
                    keepsReceipt,
                    VersionDiff.between(before, version),
                    receipt.seal(),
                    changes.length,
                    Arrays.copyOf(changes, Math.min(changes.length, firstBytes)));
            return new Reply(state, changes, stored);
        });
    }

    private void remember(Receipt receipt, VersionVector version, Store.Head head) {
        watch.receipt = receipt;
        watch.reported = version;
        watch.tag = head.tag();
        if (!version.covers(receipt.version())) {
            watch.lost = new HashSet<>(watch.lost);
            watch.lost.addAll(
                    VersionDiff.between(receipt.version(), version).entries().keySet());
        }
    }
}
