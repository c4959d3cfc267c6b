// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * The entries in which a version differs from one that both sides know, so that a frame does not grow with the writers of a space.
 *
 * @param entries the new numbers; 0 for an entry that is missing
 */
public record VersionDiff(Map<ReplicaId, Long> entries) {

    private static final int MAX_ENTRIES = 200_000;

    /** Returns what leads from one version to another. */
    public static VersionDiff between(VersionVector from, VersionVector to) {
        Map<ReplicaId, Long> entries = new TreeMap<>();
        from.join(to).forEach((origin, greater) -> {
            if (from.get(origin) != to.get(origin)) {
                entries.put(origin, to.get(origin));
            }
        });
        return new VersionDiff(entries);
    }

    /** Returns the version to which this leads. */
    public VersionVector applyTo(VersionVector from) {
        if (entries.isEmpty()) {
            return from;
        }
        Map<ReplicaId, Long> all = new HashMap<>();
        from.forEach(all::put);
        all.putAll(entries);
        all.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(all);
    }

    /** Writes it. */
    public void write(Output out) {
        out.count(entries.size());
        entries.forEach((origin, event) ->
                out.number(origin.id()).count(origin.incarnation()).count(event));
    }

    /** Reads one. */
    public static VersionDiff read(Input in) {
        Map<ReplicaId, Long> entries = new TreeMap<>();
        for (int left = in.count(MAX_ENTRIES); left > 0; left--) {
            entries.put(new ReplicaId(in.number(), in.count(Integer.MAX_VALUE)), in.count());
        }
        return new VersionDiff(entries);
    }
}
