// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.replica.queue.Verdicts.Outcome;

/**
 * Decides which held-back entries get a new replica ID in a step, and which of them share one. A replica ID stays in the version of the space,
 * and the application sees its entries as one piece of work. So the entries of an earlier step keep theirs, unless that piece changes. Used once.
 */
final class HeldGroups<R> {

    private final Verdicts<R> verdicts;
    private final ToIntFunction<Dot> placeOf;
    private final Set<ReplicaId> earlier;
    private final Set<ReplicaId> ended = new HashSet<>();

    /** The entries that keep their numbers, in their order. */
    final List<QueuedEntry<R>> staying = new ArrayList<>();

    HeldGroups(Verdicts<R> verdicts, ToIntFunction<Dot> placeOf) {
        this.verdicts = verdicts;
        this.placeOf = placeOf;
        earlier = verdicts.earlier.keySet();
    }

    /** Records that an entry is held back because it needs another one. A new entry joins the piece of work of that one. */
    void noteNeed(QueuedEntry<R> entry, QueuedEntry<R> needed) {
        if (!earlier.contains(entry.push.origin())) {
            ended.add(needed.push.origin());
        }
    }

    /**
     * Finds the entries that stay, and returns the other held-back ones in groups that share no object. A reduced entry is in the group of its removers.
     *
     * @param leftOut all entries that are not waiting, in their order
     * @param moved the objects whose waiting entries have got new numbers
     */
    List<List<QueuedEntry<R>>> regroup(List<QueuedEntry<R>> leftOut, Set<ObjectReplay> moved) {
        /* What moves goes to the end of the log, so the later entries of its objects have to follow it. */
        Set<ObjectReplay> unsettled = new HashSet<>(moved);
        List<QueuedEntry<R>> moving = new ArrayList<>();
        for (List<QueuedEntry<R>> run : runsOf(leftOut)) {
            ReplicaId origin = run.get(0).push.origin();
            if (earlier.contains(origin)
                    && !ended.contains(origin)
                    && !verdicts.released.contains(origin)
                    && run.stream().allMatch(each -> stays(each, unsettled))) {
                staying.addAll(run);
                continue;
            }
            ended.add(origin);
            for (QueuedEntry<R> entry : run) {
                if (entry.is(Outcome.HELD_BACK)) {
                    unsettled.addAll(entry.objects);
                    moving.add(entry);
                }
            }
        }
        return connected(moving);
    }

    /* The entries of an earlier replica ID were added to the log together. Each other entry is a run by itself. */
    private List<List<QueuedEntry<R>>> runsOf(List<QueuedEntry<R>> entries) {
        Map<Object, List<QueuedEntry<R>>> runs = new LinkedHashMap<>();
        for (QueuedEntry<R> entry : entries) {
            Object key = earlier.contains(entry.push.origin()) ? entry.push.origin() : entry;
            runs.computeIfAbsent(key, any -> new ArrayList<>()).add(entry);
        }
        return List.copyOf(runs.values());
    }

    private boolean stays(QueuedEntry<R> entry, Set<ObjectReplay> unsettled) {
        return entry.is(Outcome.HELD_BACK)
                && !entry.isIn(verdicts.joining)
                && Collections.disjoint(entry.objects, unsettled)
                && fitsItsPlace(entry);
    }

    /* A step adapts only the entries after one that it leaves out, so no entry may build on a later one. */
    private boolean fitsItsPlace(QueuedEntry<R> entry) {
        QueuedEntry.Attempt attempt = entry.issue(Lane.trial());
        return !attempt.hasLostContent()
                && attempt.needed().stream().mapToInt(placeOf).noneMatch(place -> place > entry.place);
    }

    private List<List<QueuedEntry<R>>> connected(List<QueuedEntry<R>> entries) {
        Map<ObjectReplay, ObjectReplay> leaders = new HashMap<>();
        for (QueuedEntry<R> entry : entries) {
            ObjectReplay leader = leaderOf(entry.objects.get(0), leaders);
            entry.objects.forEach(object -> leaders.put(leaderOf(object, leaders), leader));
        }
        NavigableMap<Dot, ObjectReplay> byEvent = new TreeMap<>();
        entries.forEach(entry -> byEvent.put(new Dot(entry.push.origin(), entry.push.last()), entry.objects.get(0)));
        for (CausalContext link : verdicts.links) {
            List<ObjectReplay> linked = new ArrayList<>();
            link.forEachInterval((origin, first, last) ->
                    linked.addAll(byEvent.subMap(new Dot(origin, first), true, new Dot(origin, last), true)
                            .values()));
            linked.forEach(object -> leaders.put(leaderOf(object, leaders), leaderOf(linked.get(0), leaders)));
        }
        Map<ObjectReplay, List<QueuedEntry<R>>> groups = new LinkedHashMap<>();
        entries.forEach(
                entry -> groups.computeIfAbsent(leaderOf(entry.objects.get(0), leaders), any -> new ArrayList<>())
                        .add(entry));
        return List.copyOf(groups.values());
    }

    private static ObjectReplay leaderOf(ObjectReplay object, Map<ObjectReplay, ObjectReplay> leaders) {
        ObjectReplay leader = object;
        for (ObjectReplay next = leaders.get(leader); next != null && next != leader; next = leaders.get(leader)) {
            leader = next;
        }
        leaders.put(object, leader);
        return leader;
    }

    /** Returns the earlier replica IDs whose entries do not stay. */
    Set<ReplicaId> ended() {
        Set<ReplicaId> known = new HashSet<>(ended);
        known.retainAll(earlier);
        return known;
    }
}
