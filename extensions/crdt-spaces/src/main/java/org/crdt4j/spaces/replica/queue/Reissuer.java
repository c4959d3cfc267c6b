// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import static org.crdt4j.spaces.replica.queue.Verdicts.stronger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit.Purpose;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.spaces.replica.queue.QueuedEntry.Attempt;
import org.crdt4j.spaces.replica.queue.Reissued.Move;
import org.crdt4j.spaces.replica.queue.Reissued.Piece;
import org.crdt4j.spaces.replica.queue.Reissued.Reduction;
import org.crdt4j.spaces.replica.queue.Verdicts.Outcome;
import org.crdt4j.spaces.replica.queue.Verdicts.Verdict;
import org.jspecify.annotations.Nullable;

/** Issues a queue again on the state of the server, as the overview of this package describes. It changes no replica. Used once. */
public final class Reissuer<R> {

    private final QueueLog log;
    private final Verdicts<R> verdicts;
    private final Replays replays;
    private final Supplier<ReplicaId> replicaIds;

    /* the entries so far, by their last events */
    private final NavigableMap<Dot, QueuedEntry<R>> byEvent = new TreeMap<>();
    private final List<QueuedEntry<R>> leftOut = new ArrayList<>();
    private final HeldGroups<R> held;

    /* For each verdict on a piece that is discarded, the one that sets aside what needs it. */
    private final Map<Verdict<R>, Verdict<R>> ofDependents = new HashMap<>();

    /* The edits of other initial content may need more numbers than they had, so they move, and so do later entries on their objects. */
    private final Set<ObjectReplay> movedObjects = new HashSet<>();
    private @Nullable Lane moved;

    private final List<Message.AnyPush> replacements = new ArrayList<>();
    private final List<Message.AnyPush> additions = new ArrayList<>();
    private final MutableCausalContext emptied = new MutableCausalContext();
    private final List<Move> moves = new ArrayList<>();

    /* The entries that have lost content. Those of which nothing is left are one piece of work if they have the same removers. */
    private final Map<Loss, List<QueuedEntry<R>>> losses = new LinkedHashMap<>();

    private record Loss(CausalContext rest, CausalContext removers, boolean needsOriginal) {}

    /**
     * Prepares a step.
     *
     * @param atServer a replica with the objects of the entries, but without the entries
     * @param live the replica of the device
     * @param replicaIds supplies unused replica IDs of the device
     */
    public Reissuer(
            QueueLog log,
            ReplicaState atServer,
            ReplicaState live,
            Verdicts<R> verdicts,
            Supplier<ReplicaId> replicaIds) {
        this.log = log;
        this.verdicts = verdicts;
        this.replicaIds = replicaIds;
        List<Message.Push> defaults = verdicts.otherDefaults.stream()
                .map(message -> (Message.Push) log.decode(message))
                .toList();
        replays = new Replays(atServer, live, log.types, defaults);
        held = new HeldGroups<>(verdicts, this::placeOf);
    }

    /** Issues the entries of a queue. The result is empty if an entry is to be held back whose type cannot give it new numbers. */
    public Optional<Reissued<R>> issue(List<Message.AnyPush> queue) {
        queue.forEach(push -> take(new QueuedEntry<>(push)));
        additions.addAll(moved == null ? List.of() : moved.pushes);
        Map<QueuedEntry<R>, Set<ObjectReplay>> reduced = new HashMap<>();
        leftOut.forEach(entry -> keepWholeIfPossible(entry, reduced));
        Map<Lane, List<QueuedEntry<R>>> stillHeld = new LinkedHashMap<>();
        List<List<QueuedEntry<R>>> groups = held.regroup(leftOut, movedObjects);
        held.staying.forEach(
                entry -> keepInPlace(entry, entry.issue(Lane.inPlace(Purpose.HOLD_BACK, entry.push.origin()))));
        for (List<QueuedEntry<R>> group : groups) {
            if (!holdBack(group, stillHeld)) {
                return Optional.empty();
            }
        }
        leftOut.stream().filter(entry -> !entry.is(Outcome.HELD_BACK)).forEach(this::empty);
        List<Piece<R>> heldBack = new ArrayList<>();
        stillHeld.forEach((lane, group) -> heldBack.add(piece(group, eventsOf(lane.pushes), forReading(group))));
        List<Piece<R>> setAside = pieces().stream().map(this::setAside).toList();
        List<Reduction<R>> reductions = new ArrayList<>();
        losses.forEach((loss, entries) -> reductions.add(new Reduction<>(
                loss.needsOriginal ? setAside(entries) : piece(entries, CausalContext.empty(), List.of()),
                loss.rest,
                loss.removers)));
        return Optional.of(new Reissued<>(
                log.encode(replacements),
                log.encode(additions),
                emptied.snapshot(),
                setAside,
                heldBack,
                moves,
                reductions,
                verdicts.holdsNothing ? Set.copyOf(verdicts.earlier.keySet()) : held.ended(),
                this::undo));
    }

    private Reissued.Undo undo() {
        List<Message.AnyPush> pushes = new ArrayList<>();
        replacements.forEach(push ->
                pushes.add(Objects.requireNonNull(entryWith(new Dot(push.origin(), push.last()))).push));
        Set<String> objects = new HashSet<>();
        pushes.forEach(push ->
                QueueLog.partsOf(push).forEach(part -> objects.add(part.row().name())));
        additions.forEach(push -> pushes.add(log.replacement(push, List.of())));
        MutableCausalContext events = new MutableCausalContext();
        pushes.forEach(push -> events.addInterval(push.origin(), push.first(), push.last()));
        return new Reissued.Undo(log.encode(pushes), events.snapshot(), objects);
    }

    /* Consecutive verdicts with one reason are one piece of work, so that typed characters are a text. An entry stays with the one that it needs. */
    private List<List<QueuedEntry<R>>> pieces() {
        List<List<QueuedEntry<R>>> pieces = new ArrayList<>();
        Map<Verdict<R>, List<QueuedEntry<R>>> byVerdict = new HashMap<>();
        Verdict<R> latest = null;
        for (QueuedEntry<R> entry : leftOut) {
            Verdict<R> verdict = Objects.requireNonNull(entry.verdict);
            if (verdict.outcome != Outcome.SET_ASIDE) {
                continue;
            }
            if (!byVerdict.containsKey(verdict) && (latest == null || !latest.reason.equals(verdict.reason))) {
                pieces.add(new ArrayList<>());
                latest = verdict;
            }
            byVerdict
                    .computeIfAbsent(verdict, any -> pieces.get(pieces.size() - 1))
                    .add(entry);
        }
        return pieces;
    }

    private void take(QueuedEntry<R> entry) {
        entry.take(replays);
        if (entry.isIn(verdicts.returned)) {
            entry.edits.forEach(ObjectReplay.Edit::markAsReturned);
        }
        entry.verdict = verdicts.of(entry.push.origin(), entry.push.last());
        boolean moves = !Collections.disjoint(entry.objects, movedObjects);
        for (Message.Part part : entry.push.parts()) {
            entry.verdict =
                    stronger(entry.verdict, verdicts.byObject.get(part.row().name()));
            moves |= replays.hasOtherDefaults(part.row());
        }
        if (entry.edits.isEmpty()) {
            return;
        } else if (verdicts.holdsNothing && entry.is(Outcome.HELD_BACK)) {
            entry.verdict = null;
        }
        entry.place = byEvent.size();
        byEvent.put(new Dot(entry.push.origin(), entry.push.last()), entry);
        if (moves) {
            movedObjects.addAll(entry.objects);
        }
        if (entry.verdict == null || entry.is(Outcome.HELD_BACK)) {
            send(entry, moves && entry.verdict == null ? movedLane() : Lane.inPlace(Purpose.SEND, entry.push.origin()));
        }
        if (entry.verdict != null) {
            entry.edits.forEach(edit -> edit.leaveOut(entry.is(Outcome.HELD_BACK)));
            leftOut.add(entry);
        }
    }

    private Lane movedLane() {
        moved = moved == null ? Lane.of(Purpose.SEND, replicaIds.get()) : moved;
        return moved;
    }

    /* Issues an entry as a waiting one, unless it is left out or turns out to need one that is. */
    private void send(QueuedEntry<R> entry, Lane lane) {
        Attempt attempt = entry.issue(lane);
        attempt.needed().forEach(event -> follow(entry, event));
        if (!attempt.isPossible()) {
            entry.verdict = stronger(entry.verdict, verdicts.ofOtherDefaults);
        }
        if (entry.verdict == null && lane.keepsNumbers) {
            keepInPlace(entry, attempt);
        } else if (entry.verdict == null) {
            move(entry, lane.push(attempt.keep()));
        }
    }

    private void keepInPlace(QueuedEntry<R> entry, Attempt attempt) {
        List<Message.Part> parts = attempt.keep();
        if (!QueueLog.haveSameContent(parts, QueueLog.partsOf(entry.push))) {
            replacements.add(log.replacement(entry.push, parts));
        }
    }

    /* Lets an entry share the outcome of the one with an event, if that is left out. */
    private void follow(QueuedEntry<R> entry, Dot event) {
        QueuedEntry<R> next = entryWith(event);
        Verdict<R> verdict = next == null ? null : next.verdict;
        if (next == null || verdict == null) {
            return;
        } else if (verdict.outcome == Outcome.DISCARDED) {
            verdict = ofDependents.computeIfAbsent(verdict, it -> new Verdict<>(Outcome.SET_ASIDE, it.reason));
        } else if (verdict.outcome == Outcome.HELD_BACK) {
            held.noteNeed(entry, next);
        }
        entry.needs.add(next);
        entry.verdict = stronger(entry.verdict, verdict);
    }

    /* An event that is not in the queue precedes all entries. */
    private int placeOf(Dot event) {
        QueuedEntry<R> entry = entryWith(event);
        return entry == null ? -1 : entry.place;
    }

    private @Nullable QueuedEntry<R> entryWith(Dot event) {
        Map.Entry<Dot, QueuedEntry<R>> next = byEvent.ceilingEntry(event);
        return next != null && next.getValue().events.covers(event) ? next.getValue() : null;
    }

    /*
     * An entry has to lose content if the remover goes ahead of it, or if that content may be what holds it back. An earlier step has decided
     * that for the removers in its own piece of work, and the application may be about to discard that piece.
     */
    private void keepWholeIfPossible(QueuedEntry<R> entry, Map<QueuedEntry<R>, Set<ObjectReplay>> reduced) {
        if (entry.is(Outcome.HELD_BACK) && !entry.isIn(verdicts.obstacles)) {
            Attempt attempt = entry.issue(Lane.trial());
            List<Dot> removers = entry.removers(attempt);
            boolean areHeld = removers.stream()
                    .allMatch(event -> Objects.requireNonNull(entryWith(event)).is(Outcome.HELD_BACK));
            boolean areInItsPiece =
                    removers.stream().allMatch(event -> event.replica().equals(entry.push.origin()));
            if (!removers.isEmpty()
                    && areHeld
                    && (areInItsPiece || !entry.isIn(verdicts.suspects))
                    && !needsLostContent(entry, attempt, reduced)) {
                entry.edits.forEach(ObjectReplay.Edit::keepWhole);
            }
        }
    }

    /*
     * An edit of an item has to leave together with the addition of that item. Otherwise it would no longer need a held-back entry, and would be
     * sent without any effect. The map keeps the results for the earlier entries, which may be large.
     */
    private boolean needsLostContent(
            QueuedEntry<R> entry, Attempt attempt, Map<QueuedEntry<R>, Set<ObjectReplay>> reduced) {
        Set<ObjectReplay> objects = entry.reducedObjects(attempt);
        return entry.needs.stream()
                .map(needed -> reduced.computeIfAbsent(needed, it -> it.reducedObjects(it.issue(Lane.trial()))))
                .anyMatch(ofNeeded -> !Collections.disjoint(ofNeeded, objects));
    }

    /* A group that has lost content may have lost its cause too. So it waits, and is held back again if it has to be. */
    private boolean holdBack(List<QueuedEntry<R>> group, Map<Lane, List<QueuedEntry<R>>> stillHeld) {
        Lane lane = Lane.of(Purpose.HOLD_BACK, replicaIds.get());
        Map<Lane, List<QueuedEntry<R>>> lanes = new LinkedHashMap<>();
        boolean staysHeld = group.stream().noneMatch(entry -> verdicts.released.contains(entry.push.origin()));
        for (QueuedEntry<R> entry : group) {
            if (!entry.canFollow(lane)) { // an older write would get a later time, and win
                lane = Lane.of(Purpose.HOLD_BACK, replicaIds.get());
            }
            lanes.computeIfAbsent(lane, any -> new ArrayList<>()).add(entry);
            Attempt attempt = entry.issue(lane);
            if (!attempt.isPossible()) {
                return false;
            }
            CausalContext removers = removersOf(entry, attempt);
            CausalContext rest = move(entry, lane.push(attempt.keep()));
            if (attempt.hasLostContent()) {
                staysHeld = false;
                boolean needsOriginal = !removers.isEmpty() && !entry.isIn(verdicts.reduced);
                losses.computeIfAbsent(new Loss(rest, removers, needsOriginal), any -> new ArrayList<>())
                        .add(entry);
            }
        }
        lanes.keySet().removeIf(each -> each.pushes.isEmpty());
        lanes.keySet().forEach(each -> additions.addAll(each.pushes));
        if (staysHeld) {
            stillHeld.putAll(lanes);
        }
        return true;
    }

    private CausalContext removersOf(QueuedEntry<R> entry, Attempt attempt) {
        return entry.removers(attempt).stream()
                .map(event -> Objects.requireNonNull(entryWith(event)).events)
                .reduce(CausalContext.empty(), CausalContext::join);
    }

    private Piece<R> setAside(List<QueuedEntry<R>> entries) {
        List<Message.AnyPush> pushes = forReading(entries);
        return piece(entries, eventsOf(pushes), pushes);
    }

    /*
     * On empty objects the entries show only what they have written themselves. Each piece has a replica ID of its own, so that its reader can
     * tell what it names of another piece, and does not wait for that.
     */
    private List<Message.AnyPush> forReading(List<QueuedEntry<R>> entries) {
        Set<ObjectReplay> objects = new HashSet<>();
        entries.forEach(entry -> objects.addAll(entry.objects));
        objects.forEach(ObjectReplay::beginPiece);
        Lane lane = Lane.of(Purpose.SET_ASIDE, replicaIds.get());
        entries.forEach(entry -> lane.push(entry.issue(lane).keep()));
        return lane.pushes;
    }

    private Piece<R> piece(List<QueuedEntry<R>> entries, CausalContext events, List<Message.AnyPush> pushes) {
        MutableCausalContext before = new MutableCausalContext();
        entries.forEach(entry -> before.addAll(entry.events));
        return new Piece<>(
                Objects.requireNonNull(entries.get(0).verdict).reason, before.snapshot(), events, log.encode(pushes));
    }

    /* Returns the new events of the entry. */
    private CausalContext move(QueuedEntry<R> entry, Optional<Message.AnyPush> successor) {
        CausalContext events = eventsOf(successor.map(List::of).orElse(List.of()));
        empty(entry);
        moves.add(new Move(entry.events, events));
        return events;
    }

    private static CausalContext eventsOf(List<Message.AnyPush> pushes) {
        return pushes.isEmpty()
                ? CausalContext.empty()
                : CausalContext.ofInterval(
                        pushes.get(0).origin(),
                        pushes.get(0).first(),
                        pushes.get(pushes.size() - 1).last());
    }

    private void empty(QueuedEntry<R> entry) {
        replacements.add(log.replacement(entry.push, List.of()));
        emptied.addAll(entry.events);
    }
}
