// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.spaces.replica.queue.Entry;
import org.crdt4j.spaces.replica.queue.Reissued;
import org.crdt4j.spaces.replica.queue.Reissued.Piece;
import org.crdt4j.spaces.replica.queue.Reissued.Reduction;
import org.crdt4j.spaces.replica.queue.Verdicts;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/**
 * Keeps held-back entries whole while the entries that remove some of their content are not stored. A step reduces a held-back entry at once,
 * since the user must no longer see that content. The device therefore keeps the original as hidden work, and the rest of the entry shares the
 * outcome of its removers:
 *
 * <ul>
 *   <li>When all removers are stored, the original is deleted.
 *   <li>When one is held back, so is the rest.
 *   <li>When a rule refuses an entry, the device goes back to the {@link EarlierQueue}, so the original keeps what a refused remover had taken.
 *   <li>When one is set aside and that queue is out of reach, or when the rest itself is, the rest is dropped and the original is set aside.
 * </ul>
 *
 * <p>Used for one {@link ReissueStep}.
 */
final class Originals {

    private final Backlog backlog;
    private final Verdicts<SyncReason> verdicts;
    private final List<Work> kept = new ArrayList<>();

    /** The originals whose rest the application has discarded, or that a step sets aside as entries. */
    final List<Work> discarded = new ArrayList<>();

    /* what this step has decided */
    private final Map<Work, SyncReason> setAside = new HashMap<>();
    private final Set<Work> heldBack = new HashSet<>();

    /* null if the way back is not known */
    private @Nullable EarlierQueue earlier;
    private boolean goesBack;
    private boolean bringsContentBack;

    Originals(Backlog backlog, Verdicts<SyncReason> verdicts) {
        this.backlog = backlog;
        this.verdicts = verdicts;
        List<Work> pieces = backlog.held.stream().filter(Work::isDiscarded).toList();
        for (Work work : of(backlog)) {
            CausalContext rest = linksOf(work).rest();
            (pieces.stream().anyMatch(piece -> rest.max(piece.replicaId()) > 0) ? discarded : kept).add(work);
        }
        kept.forEach(
                work -> verdicts.reducedBy(linksOf(work).rest(), linksOf(work).removers()));
        earlier = kept.isEmpty()
                ? EarlierQueue.NONE
                : backlog.track
                        .client
                        .setAsideStore
                        .earlierQueue(kept)
                        .filter(queue -> queue.isWithinReach(backlog))
                        .orElse(null);
    }

    /**
     * Gives the entries that a rule has refused their verdicts. The step goes back to the earlier queue if it can, because a refused entry may
     * be a remover, or be needed by one. The rule is then asked again about the entries of which it has seen only a rest.
     *
     * @return the queue to which the step has to go back
     */
    Optional<EarlierQueue> refuse(Map<Entry, SyncReason> refused) {
        CausalContext rests = eventsOf(Work.Links::rest).minus(eventsOf(Work.Links::removers));
        Map<Entry, SyncReason> others = new LinkedHashMap<>(refused);
        others.keySet().removeIf(entry -> overlap(entry.events(), rests));
        if (kept.isEmpty() || earlier == null || others.isEmpty()) {
            refused.forEach(verdicts::setAside);
            return Optional.empty();
        }
        Map<CausalContext, CausalContext> origins = earlier.origins();
        others.forEach(
                (entry, reason) -> verdicts.setAside(origins.getOrDefault(entry.events(), entry.events()), reason));
        verdicts.holdNothing();
        goesBack = true;
        bringsContentBack = true;
        return Optional.of(earlier);
    }

    private CausalContext eventsOf(Function<Work.Links, CausalContext> part) {
        MutableCausalContext events = new MutableCausalContext();
        kept.forEach(work -> events.addAll(part.apply(linksOf(work))));
        return events.snapshot();
    }

    /** Returns whether older entries stay in the queue with content that those which the step sets aside have replaced. */
    boolean bringsContentBack() {
        return bringsContentBack;
    }

    /** Returns the way back after a step, or null if no original is left or the step cannot be taken back. */
    @Nullable
    EarlierQueue earlierAfter(Reissued<SyncReason> result, boolean hasNewOriginals, boolean receives) {
        boolean isNeeded = hasNewOriginals || !kept.isEmpty();
        return earlier != null && isNeeded && !receives && !goesBack && !removesEntries(result)
                ? earlier.after(result, backlog.version)
                : null;
    }

    private static boolean removesEntries(Reissued<SyncReason> result) {
        return result.emptied().size()
                > result.moved().stream().mapToLong(move -> move.from().size()).sum();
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
        if (goesBack) {
            return false;
        } else if (removesEntries(result)
                && result.reductions().stream()
                        .anyMatch(each -> !each.removers().isEmpty())) {
            verdicts.holdNothing();
            bringsContentBack = true;
            return true;
        }
        boolean hasVerdicts = false;
        List<Piece<SyncReason>> refused = new ArrayList<>(result.setAside());
        setAside.forEach(
                (work, reason) -> // a rest that is dropped may be a remover itself
                refused.add(new Piece<>(reason, linksOf(work).rest(), CausalContext.empty(), List.of())));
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
        if (goesBack) { // they count as the work of an unfinished step as soon as the log has the entries again
            CausalContext entries = Objects.requireNonNull(earlier).emptied().minus(result.emptied());
            if (entries.isEmpty()) {
                discarded.addAll(kept);
                return List.of();
            }
            return kept.stream().map(work -> work.asOriginalOf(entries)).toList();
        }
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
