// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.Stamped;
import org.crdt4j.hooks.Stability;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the obsolete marks of a rich text are removed, and keeps the latest removed ones for undo. Like {@link Tombstones}, it is in
 * memory only, and shared by all versions of one store. Thread-safe.
 */
final class MarkCollector {

    /* Replicas compare the dots of their marks, so marks are removed by an event. It also writes the notice MarkRequests.COLLECTED, by
     * which other replicas tell it from an undo. */

    private static final int MAX_COLLECTED = 128;

    /** Writes that were obsolete at a version. Once that version is stable, no concurrent edit can need them. */
    private record Settling(CausalContext seen, Set<Dot> writes) {}

    private @Nullable Settling settling;
    private Set<Dot> settled = Set.of();
    private boolean isMendingDue;
    private boolean hasOpenRequests;

    /* the state at the last search */
    private DotMap<String, DotFun<Stamped<Mark>>> searched = DotMap.empty();
    private long removals;

    /* by key, the oldest first; replaced as a whole. Null until an edit is recorded for undo. */
    private @Nullable Map<String, MarkWrite> collected;

    /** Searches for obsolete marks. Returns whether some can be removed now. */
    synchronized boolean search(RichStore store, CausalContext seen, Stability stability) {
        CausalContext stable = CausalContext.of(stability.seenByActive());
        if (stability.isByAge()) {
            collected = collected == null ? null : Map.of(); // an undo that needs them is older than the time to forget
            settled = obsoleteIn(store, stability);
            if (!stable.covers(seen)) {
                settled.removeIf(write -> !stability.isSettled(write.replica(), write.counter()));
            }
            settled = stability.isWorthAnEvent(settled.size()) ? settled : Set.of();
        } else {
            searchIfWorthwhile(store, seen, stable, stability);
        }
        isMendingDue |= !settled.isEmpty();
        return !settled.isEmpty();
    }

    private static Set<Dot> obsoleteIn(RichStore store, Stability effort) {
        effort.spent(store.marks().size());
        Set<Dot> writes = new HashSet<>();
        for (String key : MarkRequests.obsoleteIn(store, write -> true)) {
            MarkWrite.under(key, store.marks().get(key)).forEach(write -> writes.add(write.dot()));
        }
        return writes;
    }

    private void searchIfWorthwhile(RichStore store, CausalContext seen, CausalContext stable, Stability stability) {
        if (settling != null && !stable.covers(settling.seen)) {
            return;
        }
        settled = settling == null ? settled : settling.writes;
        settling = null;
        long[] changes = {Math.abs(store.text().order().removals - removals)};
        searched.forEachDifference(store.marks(), (key, before, after) -> changes[0]++);
        if (changes[0] * Tombstones.PATIENCE >= store.marks().size()) {
            searched = store.marks();
            removals = store.text().order().removals;
            Set<Dot> writes = obsoleteIn(store, stability);
            if (stable.covers(seen)) {
                settled = writes;
            } else if (!writes.isEmpty()) {
                settling = new Settling(seen, writes);
            }
        }
    }

    /** Makes the next compaction search. */
    synchronized void invalidate() {
        searched = DotMap.empty();
    }

    synchronized void requestMending() {
        isMendingDue = true;
    }

    synchronized boolean isMendingDue() {
        return isMendingDue;
    }

    /** Begins to mend; returns the writes that may be removed if they are still obsolete. */
    synchronized Set<Dot> takeSettled() {
        Set<Dot> taken = settled;
        settled = Set.of();
        isMendingDue = false;
        return taken;
    }

    /** Returns whether a peer has asked for the place of a mark whose ends are still visible here. */
    synchronized boolean hasOpenRequests() {
        return hasOpenRequests;
    }

    synchronized void setOpenRequests(boolean areOpen) {
        hasOpenRequests = areOpen;
    }

    /** Keeps collected marks from now on, since an undo may need them. */
    synchronized void keepForUndo() {
        collected = collected == null ? Map.of() : collected;
    }

    /** Records a change of the marks. Those that were collected are kept, until they are written again. */
    synchronized void note(DotMap<String, DotFun<Stamped<Mark>>> before, DotMap<String, DotFun<Stamped<Mark>>> after) {
        boolean isCollection = MarkRequests.isCollection(before, after);
        if (collected == null || (collected.isEmpty() && !isCollection)) {
            return;
        }
        List<MarkWrite> gone = new ArrayList<>();
        Map<String, MarkWrite> kept = new LinkedHashMap<>(collected);
        before.forEachDifference(after, (key, old, now) -> {
            if (now != null && !now.isEmpty()) {
                kept.remove(key);
            } else if (isCollection && !MarkRequests.isNotice(key)) {
                gone.addAll(MarkWrite.under(key, old));
            }
        });
        Collections.sort(gone); // a hidden mark is forgotten before the one that hides it
        gone.forEach(write -> kept.put(write.key(), write));
        kept.keySet().stream()
                .limit(Math.max(0, kept.size() - MAX_COLLECTED))
                .toList()
                .forEach(kept::remove);
        collected = kept;
    }

    /** Returns the latest collected marks by key. */
    synchronized Map<String, MarkWrite> collected() {
        return collected == null ? Map.of() : collected;
    }

    /** Goes back to an earlier result of {@link #collected}, after a rollback. */
    synchronized void restore(Map<String, MarkWrite> earlier) {
        collected = earlier;
    }
}
