// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.replica.queue.Reissued;
import org.crdt4j.replica.queue.Reissued.Piece;
import org.crdt4j.replica.queue.Reissued.Reduction;
import org.crdt4j.replica.queue.Verdicts;
import org.crdt4j.spaces.sync.SyncReason;

/**
 * Keeps held-back entries whole while the entries that remove some of their content are not stored. A step reduces a held-back entry at once,
 * since the user must no longer see that content. The device therefore keeps the original as hidden work, and the rest of the entry shares the
 * outcome of its removers:
 *
 * <ul>
 *   <li>When all removers are stored, the original is deleted.
 *   <li>When one is held back, so is the rest.
 *   <li>When one is set aside, or the rest itself, the rest is dropped and the original is set aside.
 * </ul>
 *
 * <p>Used for one {@link ReissueStep}.
 */
final class Originals {

    private final Backlog backlog;
    private final Verdicts<SyncReason> verdicts;
    private final List<Work> kept = new ArrayList<>();

    /** The originals whose rest the application has discarded. */
    final List<Work> discarded = new ArrayList<>();

    /* what this step has decided */
    private final Map<Work, SyncReason> setAside = new HashMap<>();
    private final Set<Work> heldBack = new HashSet<>();

    Originals(Backlog backlog, Verdicts<SyncReason> verdicts) {
        this.backlog = backlog;
        this.verdicts = verdicts;
        List<Work> pieces = backlog.held.stream().filter(Work::isDiscarded).toList();
        for (Work work : of(backlog)) {
            CausalContext rest = linksOf(work).rest();
            (pieces.stream().anyMatch(piece -> rest.max(piece.identity()) > 0) ? discarded : kept).add(work);
        }
        kept.forEach(
                work -> verdicts.reducedBy(linksOf(work).rest(), linksOf(work).removers()));
    }

    private static List<Work> of(Backlog backlog) {
        return backlog.track.client.setAsideStore.withHidden(backlog.track.space).stream()
                .filter(Work::isOriginal)
                .toList();
    }

    private static Work.Links linksOf(Work work) {
        return Objects.requireNonNull(work.links());
    }

    /** Deletes the originals whose removers are stored, or have left the device for good. */
    static void dropSettled(Backlog backlog) {
        SetAsideStore setAsideStore = backlog.track.client.setAsideStore;
        List<Work> originals = of(backlog);
        if (!originals.isEmpty() && !setAsideStore.awaitsAccess(backlog.track.space)) {
            CausalContext unsent = CausalContext.of(backlog.version).minus(CausalContext.of(backlog.confirmed));
            setAsideStore.discard(originals.stream()
                    .filter(work -> !overlap(linksOf(work).removers(), unsent))
                    .toList());
        }
    }

    /** Adds the verdicts that follow from the outcomes in a result. Returns whether there are any, so that the queue has to be issued again. */
    boolean shareOutcomes(Reissued<SyncReason> result) {
        boolean hasVerdicts = false;
        List<Piece<SyncReason>> refused = new ArrayList<>(result.setAside());
        setAside.forEach(
                (work, reason) -> // a rest that is dropped may be a remover itself
                refused.add(new Piece<>(reason, linksOf(work).rest(), CausalContext.empty(), List.of())));
        for (Reduction<SyncReason> reduction : result.reductions()) {
            Optional<SyncReason> refusal = reasonOf(reduction.removers(), refused);
            refusal.ifPresent(reason -> verdicts.setAside(reduction.original().entries(), reason));
            hasVerdicts |= refusal.isPresent();
        }
        for (Work work : kept) {
            Work.Links links = linksOf(work);
            Optional<SyncReason> refusal = reasonOf(links.removers().join(links.rest()), refused);
            Optional<SyncReason> obstacle = reasonOf(links.removers(), result.heldBack());
            if (refusal.isPresent() && setAside.putIfAbsent(work, refusal.get()) == null) {
                verdicts.drop(links.rest(), refusal.get());
                hasVerdicts = true;
            } else if (obstacle.isPresent() && heldBack.add(work)) {
                verdicts.holdWithRemovers(links.rest(), obstacle.get());
                hasVerdicts = true;
            }
        }
        return hasVerdicts;
    }

    private static Optional<SyncReason> reasonOf(CausalContext entries, List<Piece<SyncReason>> pieces) {
        return pieces.stream()
                .filter(piece -> overlap(entries, piece.entries()))
                .map(Piece::reason)
                .findFirst();
    }

    /** Returns the links of an original that a step has made. */
    static Work.Links linksOf(Reduction<SyncReason> reduction, Reissued<SyncReason> result, Moves moves) {
        return follow(new Work.Links(reduction.rest(), reduction.removers()), result, moves);
    }

    /* The links keep the old events too, since the log may lose the step. An entry that is reduced itself passes on its removers. */
    private static Work.Links follow(Work.Links links, Reissued<SyncReason> result, Moves moves) {
        CausalContext removers = links.removers();
        for (Reduction<SyncReason> reduction : result.reductions()) {
            CausalContext entries = reduction.original().entries();
            if (overlap(entries, links.rest()) || overlap(entries, removers)) {
                removers = removers.join(reduction.removers());
            }
        }
        return new Work.Links(moves.withNewEvents(links.rest()), moves.withNewEvents(removers));
    }

    /** Returns the descriptions of the originals that a step changes. */
    List<Work> after(Reissued<SyncReason> result, Moves moves) {
        List<Work> changed = new ArrayList<>();
        for (Work work : kept) {
            Work.Links next = follow(linksOf(work), result, moves);
            SyncReason refusal = setAside.get(work);
            if (refusal != null) {
                changed.add(work.setAside(refusal, backlog.track.client.setAsideStore.now(), result.emptied()));
            } else if (!next.equals(work.links())) {
                changed.add(work.withLinks(next));
            }
        }
        return changed;
    }

    private static boolean overlap(CausalContext few, CausalContext many) {
        return few.minus(many).size() < few.size();
    }
}
