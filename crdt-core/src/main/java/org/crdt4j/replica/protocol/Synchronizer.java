// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.BoundedMap;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.ProtocolLevel;
import org.crdt4j.replica.objects.LateTimes;
import org.crdt4j.replica.objects.Metric;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.objects.WholeRow;
import org.jspecify.annotations.Nullable;

/** Handles the messages of the protocol and returns the replies. Not thread-safe, except for the replies, see {@link Replies}. */
public final class Synchronizer {

    /* Rows are joined on arrival; the version grows only when a whole answer or scan has been joined. An answer with a refused row never
     * completes, so its content is requested again. The number of open answers is limited; the oldest is dropped. Everything applied is
     * stored: the messages without their refused parts, and a mark whenever the version grew by more. So replay never has to repeat a
     * decision. */

    static final int MAX_IN_PROGRESS = 64;

    private final ReplicaState state;
    private final Replies replies;
    private final UnreadableObjects unreadable;
    private final FreshEvents fresh;
    private final RowJoin joins;
    private final PieceReceiver pieces;
    private final Comparison comparison;
    private final Map<Message.AnswerId, AnswerProgress> answers = new BoundedMap<>(MAX_IN_PROGRESS);
    private final Scans scans = new Scans();
    private final Arrivals arrivals = new Arrivals();
    private final Refusals refusals;
    private final ReuseCheck reuse;
    private final Audit audit;

    public Synchronizer(ReplicaState state, Replies replies, UnreadableObjects unreadable, Comparison comparison) {
        this.state = state;
        this.replies = replies;
        this.unreadable = unreadable;
        this.comparison = comparison;
        this.joins = new RowJoin(state, scans, unreadable);
        this.pieces = new PieceReceiver(state, unreadable, joins);
        this.refusals = new Refusals(state);
        this.reuse = new ReuseCheck(state, replies);
        this.audit = new Audit(state, replies);
        this.fresh = new FreshEvents(state, unreadable, this::checkIdentity);
    }

    /** Handles a message, and passes on the part to store: the message itself if all of it was accepted. */
    public Response receive(Message message, Consumer<Message> keep) {
        Response response = reuse.intercept(message);
        if (response != null) {
            return response;
        }
        response = react(message, keep);
        if (!state.history().early().isEmpty()) {
            state.history().early().release(event -> isDone(event, keep));
        }
        return response;
    }

    private Response react(Message message, Consumer<Message> keep) {
        if (message instanceof Message.Digest digest) {
            return onDigest(digest);
        } else if (message instanceof Message.Check check) {
            return onCheck(check);
        } else if (message instanceof Message.Pull pull) {
            return onPull(pull);
        } else if (message instanceof Message.Rows rows) {
            return onRows(rows, keep);
        } else if (message instanceof Message.Advance advance) {
            return onAdvance(advance, keep);
        } else if (message instanceof Message.Again lost) {
            return new Response(false, replies.again(lost));
        } else if (message instanceof Message.Fresh event) {
            fresh.checkAuthor(event);
            return onFresh(event, keep);
        } else if (message instanceof Message.Events events) {
            return onEvents(events, keep);
        } else if (message instanceof Message.RangeDigest digest) {
            return onRangeDigest(digest, keep);
        } else if (message instanceof Message.RangePull pull) {
            return onRangePull(pull);
        } else if (message instanceof Message.RangeRows rows) {
            return onRangeRows(rows, keep);
        } else if (message instanceof Message.Piece piece) {
            return onPiece(piece, keep);
        } else if (message instanceof Message.Outline outline) {
            checkEvents(outline.header());
            arrivals.expect(outline);
            return Response.NOTHING;
        }
        throw WireInput.corrupt("a " + message.getClass().getSimpleName() + " from a peer");
    }

    /** Returns the next message of the {@link Audit}, if there is one. */
    public Optional<byte[]> audit() {
        return audit.next();
    }

    /** Returns the progress of the largest answer in transit. */
    public Optional<Arrivals.Progress> catchUp() {
        return arrivals.largest(state.version());
    }

    /** Replays a stored message other than a mark. */
    public void restore(Message message) {
        if (message instanceof Message.Fresh event) {
            fresh.restore(event);
        } else if (message instanceof Message.Piece piece) {
            pieces.restore(piece, seenBy(piece.header()));
        } else if (message instanceof Message.Rows rows) {
            VersionVector header = seenBy(rows.header());
            rows.rows().forEach(row -> restoreRow(row, header));
            note(rows.links());
        } else if (message instanceof Message.RangeRows rows) {
            rows.rowsAbove(state.version()).forEach(row -> restoreRow(row, rows.seen()));
            noteRemovals(rows.rows(), rows.seen());
            joinAbsence(rows);
            note(rows.links());
        } else {
            throw WireInput.corrupt("a stored " + message.getClass().getSimpleName());
        }
        state.visibility().publish();
    }

    private void restoreRow(Message.Row row, VersionVector header) {
        if (!joinRow(unreadable.entryOf(row), row, header, HybridTimestamp.MAX)) {
            throw WireInput.corrupt("a row of '" + row.name() + "' that builds on what was never stored");
        }
    }

    private VersionVector seenBy(VersionVector version) {
        return state.settings()
                .rules()
                .seenBy(ProtocolLevel.without(version), state.received().retirements());
    }

    private void checkEvents(VersionVector heard) {
        heard.forEach(fresh::checkPossible);
        checkIdentity(heard.get(state.id()));
    }

    private void checkEvents(List<Message.Row> rows) {
        rows.forEach(row -> checkEvents(row.clock().join(row.floor())));
    }

    private void checkIdentity(long heardOfOwnEvents) {
        if (state.settings()
                .rules()
                .isDuplicate(heardOfOwnEvents, state.identity().lastEvent())) {
            throw new DuplicateReplicaException("a peer knows event " + heardOfOwnEvents + " of replica " + state.id()
                    + ", which has made only " + state.identity().lastEvent()
                    + ": another process acts under this identity, or this replica lost its state. Stop one of"
                    + " them, and open this replica under a new incarnation:"
                    + " Replica.builder(...).id(id.nextIncarnation())");
        }
    }

    private Response onDigest(Message.Digest digest) {
        checkEvents(digest.version());
        VersionVector theirs = seenBy(digest.version());
        return compared(compare(digest, theirs), theirs);
    }

    private Response onPull(Message.Pull pull) {
        checkEvents(pull.version());
        VersionVector theirs = seenBy(pull.version());
        var complete = new Message.Pull(theirs, pull.scan(), pull.list(), pull.beyond());
        return compared(new Response(false, replies.answer(complete, ProtocolLevel.of(pull.version()))), theirs);
    }

    private Response compared(Response response, VersionVector theirs) {
        state.counters().peerVersion(theirs);
        return response.comparing(state.version(), theirs);
    }

    private Response compare(Message.Digest digest, VersionVector theirs) {
        VersionVector version = state.version();
        List<byte[]> answer = new ArrayList<>();
        boolean lacks = !version.covers(theirs) && refusals.isWorthAsking(theirs);
        if (lacks) {
            answer.add(replies.pull());
        }
        if (!theirs.covers(version) && !digest.reply()) {
            answer.add(replies.digest(true));
        }
        boolean differs = version.equals(theirs)
                && !state.objects().fingerprints().ofVisible().equals(digest.fingerprint());
        if (differs && digest.settled() && state.isSettled()) {
            return onDivergence(digest);
        } else if (differs) {
            onDifference(digest, answer);
        }
        return new Response(false, unreadable.askFor(answer, replies).iterator(), lacks);
    }

    private Response onCheck(Message.Check check) {
        if (replies.matches(check)) {
            return compared(Response.NOTHING, state.version());
        }
        return Response.replying(List.of(replies.digest(false)));
    }

    /* The versions are equal but the contents are not: one side has events beyond the version. They are requested too, since that is the
     * only way to get them if an earlier event was lost with its replica. */
    private void onDifference(Message.Digest digest, List<byte[]> answer) {
        if (!digest.settled()) {
            answer.add(replies.pullRows());
        }
        if (!state.isSettled() && !digest.reply()) {
            answer.add(replies.digest(true));
        }
    }

    /* Neither side has events beyond the version, so they have diverged. */
    private Response onDivergence(Message.Digest digest) {
        state.counters().add(Metric.DIVERGENCES);
        return comparison.isDue(state.objects().fingerprints().ofVisible(), digest.fingerprint())
                ? new Response(false, replies.comparison())
                : Response.NOTHING;
    }

    /* returns the rows that could be joined */
    private List<Message.Row> joinRows(
            List<Message.Row> rows, VersionVector header, Message.@Nullable AtomicGroups links) {
        List<Message.Row> joined = new ArrayList<>();
        for (Message.Row row : rows) {
            try {
                if (joinRow(
                        unreadable.entryOf(row),
                        row,
                        header,
                        state.settings().clock().latestAcceptable())) {
                    joined.add(row);
                    state.counters().add(Metric.ROWS_JOINED);
                } else {
                    state.counters().add(Metric.HOLES);
                }
            } catch (CrdtException refusal) {
                state.counters().refused(row.name(), refusal);
            }
            if (links == null) { // no rows belong together, so readers need not wait for the rest
                state.visibility().publish();
            }
        }
        return joined;
    }

    /* returns false if the row leaves out something that this replica lacks too */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> boolean joinRow(
            ObjectEntry<T, D, C> entry, Message.Row row, VersionVector header, HybridTimestamp notAfter) {
        Decoded<D> decoded;
        try {
            decoded = LateTimes.decode(entry, notAfter, latest -> entry.decode(row, state.codec(), latest));
        } catch (IncompatibleTypeException reason) {
            return joins.keep(entry, WholeRow.of(row), header, reason);
        }
        return joins.join(entry, row, decoded, header);
    }

    /* the row takes its place in the answer once it is joined completely */
    private Response onPiece(Message.Piece piece, Consumer<Message> keep) {
        checkEvents(piece.header());
        checkEvents(List.of(piece.row()));
        Message closing = pieces.receive(piece, seenBy(piece.header()), keep);
        if (closing instanceof Message.RangeRows part) {
            arrivals.add(part.range().answer(), 1);
            scanned(part.range(), part.floor(), keep);
        }
        return closing instanceof Message.Rows rows ? onRows(rows, keep) : Response.NOTHING;
    }

    private Response onRows(Message.Rows rows, Consumer<Message> keep) {
        checkEvents(rows.header());
        checkEvents(rows.rows());
        if (isPartOfMore(rows.links())) {
            state.counters().add(Metric.HOLES);
            return Response.WAITING;
        }
        AnswerProgress progress = answers.computeIfAbsent(rows.answer(), id -> new AnswerProgress());
        progress.came(rows.index());
        List<Message.Row> listed = joins.resolve(rows, this::seenBy);
        List<Message.Row> joined = joinRows(listed, seenBy(rows.header()), rows.links());
        arrivals.add(rows.answer(), joined.size());
        if (joined.size() == rows.rows().size()) {
            progress.joined(rows.index());
            boolean isAsItCame = rows.rows().stream().allMatch(row -> row.summary() == null);
            keep.accept(
                    isAsItCame
                            ? rows
                            : new Message.Rows(rows.answer(), rows.index(), rows.header(), joined, rows.links()));
        } else if (!joined.isEmpty()) {
            keep.accept(new Message.Rows(rows.answer(), rows.index(), rows.header(), joined, rows.links()));
        }
        note(rows.links());
        completed(rows.answer(), progress, keep);
        if (listed.size() < rows.rows().size()) {
            return Response.replying(List.of(replies.pullLists()));
        }
        return joined.size() < listed.size() ? Response.WAITING : Response.NOTHING;
    }

    /* If this replica has lost state since its request, the rows were chosen for a version that it no longer has, and a group may be
     * incomplete. */
    private boolean isPartOfMore(Message.@Nullable AtomicGroups links) {
        return links != null && !state.version().covers(seenBy(links.since()));
    }

    private void note(Message.@Nullable AtomicGroups links) {
        if (links != null) {
            links.events().forEach(state.history().atomic()::add);
        }
    }

    private Response onAdvance(Message.Advance advance, Consumer<Message> keep) {
        checkEvents(advance.header());
        AnswerProgress progress = answers.computeIfAbsent(advance.answer(), id -> new AnswerProgress());
        progress.end(new Message.Advance(
                advance.answer(),
                advance.total(),
                seenBy(advance.since()),
                seenBy(advance.header()),
                advance.beyond(),
                advance.isRepeatable()));
        completed(advance.answer(), progress, keep);
        boolean isDone = state.version().covers(seenBy(advance.header()));
        List<Integer> lost = isDone || !isMadeForThis(advance) ? List.of() : progress.lost();
        Response response = lost.isEmpty()
                ? unreadable.askFor(advance.answer().sender(), replies)
                : Response.replying(List.of(replies.encode(new Message.Again(advance.answer(), lost))));
        return response.waiting(answers.containsKey(advance.answer()));
    }

    private void completed(Message.AnswerId answer, AnswerProgress progress, Consumer<Message> keep) {
        Message.Advance end = progress.end();
        if (end != null && state.settings().rules().isComplete(progress.size(), end.total()) && isMadeForThis(end)) {
            answers.remove(answer);
            advanceTo(end.header(), keep);
        }
    }

    /* false if this replica has lost state since its request */
    private boolean isMadeForThis(Message.Advance end) {
        return state.version().covers(seenBy(end.since())) && state.received().covers(end.beyond());
    }

    private void advanceTo(VersionVector header, Consumer<Message> keep) {
        header.forEach(state.received()::fill);
        state.counters().add(Metric.ANSWERS_COMPLETED);
        keep.accept(state.mark());
    }

    private Response onRangeDigest(Message.RangeDigest digest, Consumer<Message> keep) {
        Message.Range range = digest.range();
        checkEvents(range.header());
        if (Audit.isAudit(range)) {
            return audit.receive(range, seenBy(range.header()), digest.fingerprint());
        } else if (range.isComparison()) {
            return comparison.receive(digest);
        }
        if (!state.objects().fingerprints().ofRange(range.low(), range.high()).equals(digest.fingerprint())) {
            return Response.replying(List.of(replies.rangePull(range)));
        }
        arrivals.add(
                range.answer(),
                state.objects().between(range.low(), range.high()).size());
        scanned(range, digest.floor(), keep);
        return Response.NOTHING;
    }

    /* A range of a scan that another replica started, perhaps an earlier one at this address, cannot be answered here: this replica may
     * lack events that its header covers. */
    private Response onRangePull(Message.RangePull pull) {
        return pull.range().answer().sender().equals(state.id())
                ? new Response(
                        false,
                        replies.range(
                                pull.range(), ProtocolLevel.of(pull.range().header())))
                : Response.NOTHING;
    }

    private Response onRangeRows(Message.RangeRows message, Consumer<Message> keep) {
        checkEvents(message.seen());
        checkEvents(message.rows());
        if (message.range().isComparison()) {
            return comparison.receive(message);
        }
        List<Message.Row> joined = joinRows(message.rowsAbove(state.version()), message.seen(), message.links());
        noteRemovals(joined, message.seen());
        arrivals.add(message.range().answer(), joined.size());
        if (joined.size() == message.rows().size()) {
            joinAbsence(message);
            keep.accept(message);
            scanned(message.range(), message.floor(), keep);
        } else if (!joined.isEmpty()) {
            keep.accept(new Message.Rows(message.range().answer(), 0, message.seen(), joined, message.links()));
        }
        note(message.links());
        return joined.size() < message.rows().size() ? Response.WAITING : Response.NOTHING;
    }

    /* if the sender has dropped and recreated an object, its clock does not show the earlier removals */
    private void noteRemovals(List<Message.Row> joined, VersionVector seen) {
        if (!joined.isEmpty()) {
            state.received().emptiedBy(seen);
        }
    }

    private void joinAbsence(Message.RangeRows message) {
        Set<String> listed = new HashSet<>();
        message.rows().forEach(row -> listed.add(row.name()));
        for (ObjectEntry<?, ?, ?> entry :
                state.objects().between(message.range().low(), message.range().high())) {
            if (!listed.contains(entry.name())) {
                state.visibility().close(entry);
                if (entry.joinAbsence(message.seen())) {
                    state.received().emptiedBy(message.seen());
                    state.changed(entry);
                }
            }
        }
    }

    /* an early event is forwarded too: other peers may have what it waits for */
    private Response onFresh(Message.Fresh event, Consumer<Message> keep) {
        Response response = fresh.receive(event, keep);
        if (response.grew()) {
            scans.forget(event);
            state.history().recent().add(event);
        } else if (response.lacks() && state.history().early().add(event)) {
            return Response.early(true);
        }
        return response;
    }

    /* a refused event does not block the others, as in an answer of rows */
    private Response onEvents(Message.Events events, Consumer<Message> keep) {
        boolean grew = false;
        for (Message.Fresh event : events.events()) {
            try {
                grew |= onFresh(event, keep).grew();
            } catch (DuplicateReplicaException duplicate) {
                throw duplicate; // all are received again under another identity
            } catch (CrdtException refusal) {
                state.counters().refused(event.parts().get(0).row().name(), refusal);
            }
        }
        state.counters().add(Metric.ANSWERS_COMPLETED);
        return new Response(grew, Collections.emptyIterator());
    }

    /* whether an early event has now been applied, or never will be */
    private boolean isDone(Message.Fresh event, Consumer<Message> keep) {
        if (fresh.isEarly(event)) {
            return false;
        }
        try {
            Response response = onFresh(event, keep);
            return response.grew() || !response.lacks();
        } catch (CrdtException refusal) {
            state.counters().refused(event.parts().get(0).row().name(), refusal);
            return true;
        }
    }

    private void scanned(Message.Range range, VersionVector floor, Consumer<Message> keep) {
        ScanProgress complete = scans.done(range, floor);
        if (complete != null) {
            state.counters().add(Metric.SCANS_COMPLETED);
            state.received()
                    .raiseFloor(state.settings()
                            .rules()
                            .inheritFloor(state.received().floor(), complete.floor()));
            advanceTo(complete.header(), keep);
        }
    }
}
