// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.Refusal;

/** The counters of a replica since it was opened. Guarded by the replica's lock, except for {@link #peerVersion} and {@link #arrivals}. */
public final class ReplicaCounters {

    /* by the ordinal of the metric */
    private final long[] counts = new long[Metric.values().length];
    private Map<String, Long> refused = Collections.emptyMap();
    private List<Refusal> refusedParts = Collections.emptyList();

    /* only the last one, so that invented replicas cannot fill the memory */
    private volatile VersionVector peerVersion = VersionVector.empty();
    private long comparisons;
    private volatile long arrivals;

    public void add(Metric what) {
        add(what, 1);
    }

    @SuppressWarnings("EnumOrdinal") // never stored or sent
    public void add(Metric what, long count) {
        counts[what.ordinal()] += count;
    }

    @SuppressWarnings("EnumOrdinal")
    public long get(Metric what) {
        return counts[what.ordinal()];
    }

    /** Counts a refused message. */
    public void refused(CrdtException refusal) {
        refused = OnDemand.map(refused, TreeMap::new);
        refused.merge(refusal.getClass().getSimpleName(), 1L, Long::sum);
    }

    /** Counts a refused part of a message whose other parts were accepted. */
    public void refused(String object, CrdtException refusal) {
        refused(refusal);
        refusedParts = OnDemand.list(refusedParts);
        refusedParts.add(new Refusal(object, refusal));
    }

    /** Returns the refused parts of the present message. The caller must not change the list. */
    public List<Refusal> refusedParts() {
        return refusedParts;
    }

    /** Returns the parts refused since the previous call, for the application. */
    public List<Refusal> takeRefusedParts() {
        if (refusedParts.isEmpty()) {
            return List.of();
        }
        List<Refusal> taken = refusedParts.stream()
                .map(part -> new Refusal(ObjectNames.shown(part.object()), part.reason()))
                .toList();
        refusedParts.clear();
        return taken;
    }

    /** Returns the number of refusals by exception name. */
    public Map<String, Long> refused() {
        return Collections.unmodifiableMap(refused);
    }

    public long refusals() {
        return refused.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Records the latest version received from any peer. */
    public void peerVersion(VersionVector version) {
        peerVersion = version;
        comparisons++;
    }

    /** Returns how often a peer has told its version. */
    public long comparisons() {
        return comparisons;
    }

    /** Returns the latest version received from any peer. */
    public VersionVector peerVersion() {
        return peerVersion;
    }

    /** Returns, for each origin, how many events that peer had beyond a version. */
    public Map<ReplicaId, Long> behind(VersionVector version) {
        Map<ReplicaId, Long> behind = new TreeMap<>();
        peerVersion.forEach((origin, event) -> {
            if (event > version.get(origin)) {
                behind.put(origin, event - version.get(origin));
            }
        });
        return Collections.unmodifiableMap(behind);
    }

    /** Notes that an answer has brought a new object, or a piece of a large one. */
    public void noteArrival() {
        long before = arrivals;
        arrivals = before + 1;
    }

    /** Returns how often {@link #noteArrival} was called. Needs no lock. */
    public long arrivals() {
        return arrivals;
    }
}
