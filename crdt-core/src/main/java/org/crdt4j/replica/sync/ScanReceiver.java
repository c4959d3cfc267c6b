// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;

/** Receives a scan: a peer's objects in ranges of names, in which an object that is not listed was dropped. Guarded by the replica's lock. */
final class ScanReceiver {

    private final ReplicaState state;
    private final Replies replies;
    private final RowJoin joins;
    private final Scans scans;
    private final Arrivals arrivals;

    ScanReceiver(ReplicaState state, Replies replies, RowJoin joins, Scans scans, Arrivals arrivals) {
        this.state = state;
        this.replies = replies;
        this.joins = joins;
        this.scans = scans;
        this.arrivals = arrivals;
    }

    Reaction onRangeDigest(Message.RangeDigest digest, Consumer<Message> store) {
        Message.Range range = digest.range();
        if (!state.objects().fingerprints().ofRange(range.low(), range.high()).equals(digest.fingerprint())) {
            return Reactions.replying(List.of(replies.rangePull(range)));
        }
        arrivals.add(range.answer(), (int)
                state.objects().withPacked(range.low(), range.high()).count());
        scanned(range, digest.floor(), store);
        return Reactions.NOTHING;
    }

    /* A range of a scan that another replica started, perhaps an earlier one at this address, cannot be answered here: this replica may
     * lack events that its header covers. */
    Reaction onRangePull(Message.RangePull pull) {
        return pull.range().answer().sender().equals(state.id())
                ? new Reaction(false, replies.range(pull.range()))
                : Reactions.NOTHING;
    }

    Reaction onRangeRows(Message.RangeRows message, Consumer<Message> store) {
        List<Message.Row> joined = joins.joinAll(message.rowsAbove(state.version()), message.seen(), message.links());
        noteRemovals(joined, message.seen());
        arrivals.add(message.range().answer(), joined.size());
        if (joined.size() == message.rows().size()) {
            joinAbsence(message);
            store.accept(message);
            scanned(message.range(), message.floor(), store);
        } else if (!joined.isEmpty()) {
            store.accept(new Message.Rows(message.range().answer(), 0, message.seen(), joined, message.links()));
        }
        joins.note(message.links());
        return joined.size() < message.rows().size() ? Reactions.WAITING : Reactions.NOTHING;
    }

    boolean isIdle() {
        return scans.isEmpty();
    }

    /** Replays a stored range. */
    void restore(Message.RangeRows rows) {
        rows.rowsAbove(state.version()).forEach(row -> joins.restore(row, rows.seen()));
        noteRemovals(rows.rows(), rows.seen());
        joinAbsence(rows);
        joins.note(rows.links());
    }

    /* if the sender has dropped and recreated an object, its clock does not show the earlier removals */
    private void noteRemovals(List<Message.Row> joined, VersionVector seen) {
        if (!joined.isEmpty()) {
            state.received().emptiedBy(seen);
        }
    }

    /* If only another type is listed under a name, the sender has dropped the object, and its floor covers what it has removed. Its version
     * proves less: 0.1.0 and 0.2.0 keep one type, and take a late push of the other one for a duplicate. */
    private void joinAbsence(Message.RangeRows message) {
        Map<String, List<String>> listed = new HashMap<>();
        message.rows()
                .forEach(row -> listed.computeIfAbsent(row.name(), name -> new ArrayList<>(1))
                        .add(row.type()));
        for (ObjectEntry<?, ?, ?> entry :
                state.objects().between(message.range().low(), message.range().high())) {
            List<String> types = listed.getOrDefault(entry.name(), List.of());
            if (!types.contains(entry.type().name())) {
                state.visibility().close(entry);
                state.objects().beforeJoin(entry);
                if (joins.joinAbsence(
                        entry, types.isEmpty() ? message.seen() : message.seen().meet(message.floor()))) {
                    state.received().emptiedBy(message.seen());
                    entry.raiseFloor(message.floor()); // it covers the removal, and travels with the object
                    state.changed(entry);
                }
            }
        }
    }

    /** Records that a range is joined, and advances the version after the last one. */
    void scanned(Message.Range range, VersionVector floor, Consumer<Message> store) {
        ScanProgress complete = scans.done(range, floor);
        if (complete != null) {
            state.counters().add(Metric.SCANS_COMPLETED);
            state.received()
                    .raiseFloor(state.settings()
                            .rules()
                            .inheritFloor(state.received().floor(), complete.floor()));
            joins.advanceTo(complete.header(), store);
        }
    }
}
