// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.expiry;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.Inventory;
import org.crdt4j.causality.Inventory.Tally;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.Revival;
import org.crdt4j.causality.RevivalLineage;
import org.crdt4j.causality.RevivalLineage.Fate;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.expiry.Note.Kind;
import org.jspecify.annotations.Nullable;

/** Concludes from the notes on an object, and from its earlier state here, what this replica has to do. */
final class Verdict {

    private final List<Note> notes;
    private final VersionVector seen;
    private final Before before;
    private final ReplicaId self;
    private final OwnWrites own;

    /* the deletions that the earlier state had not seen */
    private final List<Note> missed;

    /* the facts of all notes, and of those that the earlier state had seen */
    private final RevivalLineage known = new RevivalLineage();
    private final RevivalLineage past = new RevivalLineage();

    /* the last dots of the tallies that the earlier state had already lost to an expiry */
    private final CausalContext expiredBefore;

    private final Inventory content;

    /* what the earlier state shows and no note has reported yet */
    private final CausalContext removed;
    private final CausalContext concurrentCounts;
    private final List<Tally> afterResets;

    /** Takes the notes whose events have arrived, and the events that an expiry is known to have seen beyond their clocks. */
    Verdict(List<Note> notes, VersionVector seen, Before before, ReplicaId self, OwnWrites own) {
        this.own = own;
        this.notes = notes;
        this.seen = seen;
        this.before = before;
        this.self = self;
        missed = notes.stream()
                .filter(note -> note.isDeletion() && !before.reflects(note))
                .toList();
        for (Note note : notes) {
            Facts facts = new Facts(note.events());
            facts.read(note.facts(), known);
            if (before.reflects(note)) {
                facts.read(note.facts(), past);
            }
        }
        expiredBefore = findExpiredBefore();
        content = before.store() == null ? new Inventory() : Inventory.of(before.store());
        removed = findRemoved();
        List<Tally> continued = isConcurrent() ? continuedTallies() : List.of();
        concurrentCounts = concurrentCountsIn(continued).minus(known.dots(Fate.CONCURRENT));
        afterResets = continued.stream()
                .filter(tally -> !isOwn(tally) && !known.afterResets().contains(tally))
                .filter(tally -> known.talliesOf(tally.birth()).stream()
                        .anyMatch(expired -> tally.follows(expired) && !expiredBefore.covers(expired.last())))
                .toList();
        report(known);
    }

    private void report(RevivalLineage lineage) {
        lineage.add(Fate.REMOVED, removed);
        lineage.add(Fate.CONCURRENT, concurrentCounts);
        afterResets.forEach(lineage::addAfterReset);
    }

    /* returns the earlier tallies that go beyond a tally of a missed expiry */
    private List<Tally> continuedTallies() {
        return content.tallies().stream()
                .filter(tally -> known.talliesOf(tally.birth()).stream()
                        .anyMatch(expired -> expired.to() < tally.to() && !expiredBefore.covers(expired.last())))
                .toList();
    }

    private CausalContext concurrentCountsIn(List<Tally> continued) {
        Inventory dots = new Inventory();
        for (Tally tally : continued) {
            if (isOwn(tally)) {
                known.talliesOf(tally.birth()).stream()
                        .filter(expired -> expired.to() < tally.to())
                        .mapToLong(Tally::to)
                        .max()
                        .ifPresent(last -> dots.acceptRun(tally.birth().replica(), last + 1, tally.to()));
            }
        }
        return dots.elements();
    }

    /* Content that the earlier state had seen and lacked was removed by the application, unless a note that it had seen explains that. */
    private CausalContext findRemoved() {
        CausalContext listed = expiredIn(known)
                .join(CausalContext.of(clocksOf(Kind.DELETED, missed)))
                .join(known.dots(Fate.DROPPED))
                .join(dotsOf(known.sources().keySet().stream()));
        CausalContext explained = past.dots(Fate.EXPIRED)
                .join(expiredBefore)
                .join(CausalContext.of(clocksOf(
                        Kind.DELETED, notes.stream().filter(before::reflects).toList())))
                .join(past.dots(Fate.DROPPED))
                .join(dotsOf(past.sources().values().stream()));
        Map<Dot, Tally> counting =
                content.tallies().stream().collect(Collectors.toMap(Tally::birth, tally -> tally, (one, other) -> one));
        CausalContext counted = lastDotsOf(known.tallies().stream()
                .filter(tally -> mayCount(tally, counting.get(tally.birth())))
                .toList());
        CausalContext unseen = listed.minus(CausalContext.of(before.reflected()));
        return listed.minus(unseen)
                .minus(content.elements())
                .minus(counted)
                .minus(explained)
                .minus(known.dots(Fate.REMOVED));
    }

    private CausalContext findExpiredBefore() {
        CausalContext listed = lastDotsOf(past.tallies());
        return listed.join(lastDotsOf(known.tallies().stream()
                .filter(tally -> !listed.covers(tally.last()) && endsInPastExpiry(tally))
                .toList()));
    }

    /* A replica that had received fewer increments expires a shorter tally of the same entry. */
    private boolean endsInPastExpiry(Tally tally) {
        return past.talliesOf(tally.birth()).stream()
                .anyMatch(expired -> expired.from() < tally.to() && tally.to() <= expired.to());
    }

    /* An increment of another replica carries the reset of its entry, also that of an expiry which has not arrived yet. See
     * Lineage.addAfterReset. */
    private boolean mayCount(Tally expired, @Nullable Tally earlier) {
        return earlier != null
                && (earlier.from() < expired.to() || (earlier.from() == expired.to() && !isOwn(earlier)));
    }

    private static CausalContext expiredIn(RevivalLineage lineage) {
        return lineage.dots(Fate.EXPIRED).join(lastDotsOf(lineage.tallies()));
    }

    private static CausalContext lastDotsOf(List<Tally> tallies) {
        return dotsOf(tallies.stream().map(Tally::last));
    }

    private static CausalContext dotsOf(Stream<Dot> dots) {
        Inventory inventory = new Inventory();
        dots.forEach(dot -> inventory.accept(dot.replica(), dot.counter()));
        return inventory.elements();
    }

    private static VersionVector clocksOf(Kind kind, List<Note> notes) {
        return notes.stream()
                .filter(note -> note.kind() == kind)
                .map(Note::clock)
                .reduce(VersionVector.empty(), VersionVector::join);
    }

    /** Returns the deletions that the earlier state had not seen. */
    List<Note> missed() {
        return missed;
    }

    /** Returns whether this replica has changed the object concurrently with an expiry, and no expiry has seen that change. */
    boolean isConcurrent() {
        VersionVector expired = notes.stream()
                .filter(Note::isDeletion)
                .map(note -> note.clock().join(note.event()))
                .reduce(seen, VersionVector::join);
        return !missed.isEmpty()
                && before.clock().origins().stream()
                        .anyMatch(origin ->
                                Math.min(own.lastOf(origin), before.clock().get(origin)) > expired.get(origin));
    }

    private boolean isOwn(Tally tally) {
        return own.covers(tally.birth().replica(), tally.to());
    }

    /** Returns whether a store lacks content of the earlier state that has not expired. */
    boolean lacksMore(DotStore<?> present) {
        return !expiredIn(known)
                .join(CausalContext.of(clocksOf(Kind.DELETED, missed)))
                .join(dotsIn(Inventory.of(present)))
                .covers(dotsIn(content));
    }

    private static CausalContext dotsIn(Inventory inventory) {
        return inventory.elements().join(lastDotsOf(inventory.tallies()));
    }

    /** Returns whether the earlier state shows something that no note has reported yet. */
    boolean hasNews() {
        return !removed.isEmpty() || !concurrentCounts.isEmpty() || !afterResets.isEmpty();
    }

    /** Starts a revival of an object with this clock. It reports the news too. */
    Revival revival(VersionVector clock, boolean restores) {
        /* A note of version 0.3.0 does not say what the application had removed, so only a state that had seen all of that can use it. */
        VersionVector unlisted = clocksOf(
                Kind.DELETED,
                missed.stream()
                        .filter(note -> before.reflected().covers(note.clock()))
                        .toList());
        Map<ReplicaId, VersionVector> rewritten = new HashMap<>();
        notes.stream()
                .filter(note -> note.kind() == Kind.REVIVED)
                .forEach(note -> rewritten.merge(note.author(), note.clock(), VersionVector::join));
        Revival revival = new Revival(
                known,
                new Revival.Unlisted(unlisted, rewritten),
                self,
                new Revival.Occasion(predecessors(clock), expiredBefore, restores));
        report(revival.made());
        return revival;
    }

    /* A peer that applied a revival before the deletions would show the content twice. One that dropped a copy before it had the other
     * would lose the order. The dots in the result have no content in the object: a revival is named by the number of its last note. */
    private CausalContext predecessors(VersionVector clock) {
        Stream<Dot> deletions = missed.stream().map(note -> dotOf(note, 0));
        Stream<Dot> revivals = notes.stream()
                .filter(note -> note.kind() == Kind.KEPT && Facts.hasCopies(note.facts()))
                .map(note -> dotOf(note, -1));
        return dotsOf(Stream.concat(deletions, revivals).filter(clock::covers));
    }

    private static Dot dotOf(Note note, int offset) {
        return new Dot(note.author(), Math.max(1, note.event().get(note.author()) + offset));
    }
}
