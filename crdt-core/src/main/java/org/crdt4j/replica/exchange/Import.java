// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.util.List;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.lock.StateLock;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;

/** One import of a file, which checks that the replica then has all events that the file claims to bring. Not thread-safe. */
public final class Import {

    private final ExchangeFile file;
    private final ReplicaState state;
    private final StateLock lock;
    private final Incoming.Decoder decoder;

    /* An export that is known to lack an object does not claim the events of that object. */
    private VersionVector claimed = VersionVector.empty();

    /* the name up to which the ranges of a scan have had no gap */
    private String scanned = "";
    private boolean isIncomplete;

    public Import(ExchangeFile file, ReplicaState state, StateLock lock, Incoming.Decoder decoder) {
        this.file = file;
        this.state = state;
        this.lock = lock;
        this.decoder = decoder;
    }

    /**
     * Passes the messages to the replica, and returns the refusals of single objects. An exporter passes on the events of an object that it
     * cannot read, and these may wait for an object that comes later in the file. The file is then read again, as long as that helps.
     */
    public List<Refusal> passTo(Function<List<Incoming>, List<Reaction>> receiver) {
        List<Refusal> refusals = pass(receiver);
        long lacking = Long.MAX_VALUE;
        while (refusals.isEmpty() && isIncomplete) {
            long before = holes();
            refusals = pass(receiver);
            long left = holes() - before;
            if (left >= lacking) {
                break;
            }
            lacking = left;
        }
        isIncomplete &= refusals.isEmpty();
        return refusals;
    }

    /** Throws if events are missing that no refusal accounts for. */
    public void checkComplete() {
        if (isIncomplete) {
            throw new IllegalStateException(
                    file + " is not complete: some of its changes depend on others that it"
                            + " lacks. The rest was merged. Import an export of another replica too, or connect this replica to a peer");
        }
    }

    /* counts the events and rows that could not be applied */
    private long holes() {
        return lock.call(() -> state.counters().get(Metric.HOLES));
    }

    private List<Refusal> pass(Function<List<Incoming>, List<Reaction>> receiver) {
        scanned = "";
        List<Refusal> refusals = file.passTo(messages -> {
            List<Incoming> opened = decoder.decodeAll(messages);
            List<Reaction> reactions = receiver.apply(opened);
            opened.subList(0, reactions.size()).forEach(this::noteClaim);
            return reactions;
        });
        isIncomplete = !lock.call(() -> state.version().covers(claimed));
        return refusals;
    }

    private void noteClaim(Incoming incoming) {
        Incoming enclosed = incoming.enclosed();
        noteClaim((enclosed == null ? incoming : enclosed).message());
    }

    private void noteClaim(Message message) {
        if (message instanceof Message.Advance end) {
            claimed = end.header();
        } else if (message instanceof Message.Piece piece && piece.closing() instanceof Message.RangeRows place) {
            noteClaim(place);
        } else if (message instanceof Message.RangeRows rows
                && !rows.range().header().isEmpty() // a kept absence is no part of the scan
                && rows.range().low().equals(scanned)) {
            scanned = rows.range().high();
            claimed = scanned.isEmpty() ? rows.range().header() : claimed;
        }
    }
}
