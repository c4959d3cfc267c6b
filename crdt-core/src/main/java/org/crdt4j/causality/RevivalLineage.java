// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Inventory.Tally;
import org.jspecify.annotations.Nullable;

/**
 * Records what expiries have taken from one object, and which new dots are copies of that content. Facts are only ever added, in any
 * order, so replicas that know the same facts draw the same conclusions. Not thread-safe.
 */
@InternalApi
public final class RevivalLineage {

    /** What is known about a dot. */
    public enum Fate {
        /** An expiry has removed it. */
        EXPIRED,
        /** The application has removed or overwritten it, so all of its copies have to go too. */
        REMOVED,
        /** A revival has removed it in favour of another copy. */
        DROPPED,
        /** Its author made this change before it had received the expiry. */
        CONCURRENT
    }

    /**
     * An expired tally that a replica has added to its own entry in the counter.
     *
     * @param source the expired tally
     * @param holder the event that started the entry to which it was added
     * @param base the event up to which that entry was reset at the time
     * @param mark the first of two event numbers of the holder that no increment has; a reset up to one of them cancels the addition
     */
    public record Recount(Tally source, Dot holder, long base, long mark) {}

    private final Map<Fate, DotCollector> collectors = new EnumMap<>(Fate.class);
    private final Map<Fate, CausalContext> fates = new EnumMap<>(Fate.class);
    private final Map<Dot, Dot> sources = new LinkedHashMap<>();
    private final Map<Dot, List<Dot>> copies = new HashMap<>();
    private final Map<Dot, List<Tally>> tallies = new LinkedHashMap<>();
    private final List<Tally> afterResets = new ArrayList<>(0);
    private final Map<Dot, List<Recount>> recountsBySource = new LinkedHashMap<>();
    private final Map<Dot, List<Recount>> recountsByHolder = new HashMap<>();

    /** Creates a lineage without facts. */
    public RevivalLineage() {}

    /** Records the fate of a run of dots. */
    public void add(Fate fate, ReplicaId origin, long low, long high) {
        collectors.computeIfAbsent(fate, first -> new DotCollector()).acceptRun(origin, low, high);
        fates.remove(fate);
    }

    /** Records the fate of some dots. */
    public void add(Fate fate, CausalContext dots) {
        dots.forEachInterval((origin, low, high) -> add(fate, origin, low, high));
    }

    /** Records that a dot is a copy of another one. A fact that contradicts the others is ignored. */
    public void addCopy(Dot source, Dot copy) {
        if (!sources.containsKey(copy) && !original(source).equals(copy)) {
            sources.put(copy, source);
            append(copies, source, copy);
        }
    }

    /** Records a tally that has expired. */
    public void add(Tally expired) {
        append(tallies, expired.birth(), expired);
    }

    /** Records a tally that was counted again. */
    public void add(Recount recount) {
        append(recountsBySource, recount.source.birth(), recount);
        append(recountsByHolder, recount.holder, recount);
    }

    /**
     * Records a tally that a replica had before it received an expiry, and that begins where an expired one ends. Either the application had
     * reset the counter, or an increment had brought the reset of the expiry. It was the application if that increment is {@link
     * Fate#CONCURRENT}.
     */
    public void addAfterReset(Tally later) {
        afterResets.add(later);
    }

    /** Returns the tallies of {@link #addAfterReset}. */
    public List<Tally> afterResets() {
        return Collections.unmodifiableList(afterResets);
    }

    /** Returns whether the application has reset an expired tally concurrently. */
    public boolean wasReset(Tally expired) {
        return dots(Fate.REMOVED).covers(expired.last())
                || afterResets.stream()
                        .anyMatch(later ->
                                later.follows(expired) && dots(Fate.CONCURRENT).covers(later.last()));
    }

    private static <V> void append(Map<Dot, List<V>> lists, Dot key, V value) {
        lists.computeIfAbsent(key, first -> new ArrayList<>(1)).add(value);
    }

    /** Returns the dots with a fate. */
    public CausalContext dots(Fate fate) {
        DotCollector collector = collectors.get(fate);
        return collector == null ? CausalContext.empty() : fates.computeIfAbsent(fate, first -> collector.context());
    }

    /** Returns the source of each copy, in the order in which they were added. */
    public Map<Dot, Dot> sources() {
        return Collections.unmodifiableMap(sources);
    }

    /** Returns all expired tallies. */
    public List<Tally> tallies() {
        return tallies.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the expired tallies of the entry that an event has started. */
    public List<Tally> talliesOf(Dot birth) {
        return tallies.getOrDefault(birth, List.of());
    }

    /** Returns all recounts. */
    public List<Recount> recounts() {
        return recountsBySource.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the recounts of tallies of the entry that an event has started. */
    public List<Recount> recountsOf(Dot birth) {
        return recountsBySource.getOrDefault(birth, List.of());
    }

    /** Returns the recounts that were added to the entry that an event has started. */
    public List<Recount> recountsIn(Dot holder) {
        return recountsByHolder.getOrDefault(holder, List.of());
    }

    /** Returns the dot under which the application wrote an element. */
    Dot original(Dot dot) {
        Dot original = dot;
        for (Dot source = sources.get(dot); source != null; source = sources.get(source)) {
            original = source;
        }
        return original;
    }

    /** Returns an original and all its copies. */
    List<Dot> family(Dot original) {
        List<Dot> family = new ArrayList<>(List.of(original));
        for (int index = 0; index < family.size(); index++) {
            family.addAll(copies.getOrDefault(family.get(index), List.of()));
        }
        return family;
    }

    boolean wasCopied(Dot dot) {
        return copies.containsKey(dot);
    }

    /**
     * Returns the one of two dots of a family that stays. A copy is preferred to its source. Otherwise the first ancestors that differ
     * decide, so that copying an element again does not change its rank; if it did, two replicas could each drop another copy.
     */
    Dot preferred(Dot one, @Nullable Dot other) {
        if (other == null) {
            return one;
        }
        List<Dot> ones = ancestry(one);
        List<Dot> others = ancestry(other);
        for (int index = 0; index < Math.min(ones.size(), others.size()); index++) {
            int order = ones.get(index).compareTo(others.get(index));
            if (order != 0) {
                return order < 0 ? one : other;
            }
        }
        return ones.size() > others.size() ? one : other;
    }

    /* the original comes first */
    private List<Dot> ancestry(Dot dot) {
        List<Dot> ancestry = new ArrayList<>();
        for (Dot each = dot; each != null; each = sources.get(each)) {
            ancestry.add(each);
        }
        Collections.reverse(ancestry);
        return ancestry;
    }
}
