// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;

/** What a replica has counted since it was opened. Guarded by the replica's lock, except for {@link #peerVersion}. */
public final class ReplicaCounters {

    /** A part of a message that was not taken. */
    public record RefusedPart(String object, CrdtException reason) {}

    /* by the ordinal of the metric */
    private final long[] counts = new long[Metric.values().length];
    private final Map<String, Long> refused = new TreeMap<>();
    private final List<RefusedPart> refusedParts = new ArrayList<>();

    /* only the last one, so that invented replicas cannot fill the memory */
    private volatile VersionVector peerVersion = VersionVector.empty();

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

    /** Counts a message that was refused. */
    public void refused(CrdtException refusal) {
        refused.merge(refusal.getClass().getSimpleName(), 1L, Long::sum);
    }

    /** Counts what was refused of a message of which the rest was taken. */
    public void refused(String object, CrdtException refusal) {
        refused(refusal);
        refusedParts.add(new RefusedPart(object, refusal));
    }

    /** What parts of messages were refused since the last call. */
    public List<RefusedPart> takeRefusedParts() {
        if (refusedParts.isEmpty()) {
            return List.of();
        }
        List<RefusedPart> taken = List.copyOf(refusedParts);
        refusedParts.clear();
        return taken;
    }

    /** By the name of the refusal, how often there was one. */
    public Map<String, Long> refused() {
        return Collections.unmodifiableMap(refused);
    }

    public long refusals() {
        return refused.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Notes the version of the peer that sent its version last. */
    public void peerVersion(VersionVector version) {
        peerVersion = version;
    }

    /** The version of the peer that sent its version last. */
    public VersionVector peerVersion() {
        return peerVersion;
    }

    /** By replica, how many events that peer had which are not covered by a version. */
    public Map<ReplicaId, Long> behind(VersionVector version) {
        Map<ReplicaId, Long> behind = new TreeMap<>();
        peerVersion.forEach((origin, event) -> {
            if (event > version.get(origin)) {
                behind.put(origin, event - version.get(origin));
            }
        });
        return Collections.unmodifiableMap(behind);
    }
}
