// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.replica.Replica;

/** Counts the objects of each type and their encoded bytes. It takes the replica's lock only briefly, for one object or page of names. */
final class ObjectSizes {

    private static final int LARGEST = 10;

    private record Sized(String name, long bytes) {}

    private static final Comparator<Sized> BY_SIZE =
            Comparator.comparingLong(Sized::bytes).thenComparing(Sized::name, Comparator.reverseOrder());

    private static final class OfType {
        private final PriorityQueue<Sized> largest = new PriorityQueue<>(BY_SIZE);
        private long count;
        private long bytes;

        void add(Sized object) {
            count++;
            bytes += object.bytes();
            largest.add(object);
            if (largest.size() > LARGEST) {
                largest.remove();
            }
        }

        Map<String, Object> report(boolean showsNames) {
            Map<String, Object> report = new LinkedHashMap<>();
            report.put("count", count);
            report.put("bytes", bytes);
            if (showsNames) {
                Map<String, Long> sizes = new LinkedHashMap<>();
                largest.stream().sorted(BY_SIZE.reversed()).forEach(object -> sizes.put(object.name(), object.bytes()));
                report.put("largest", sizes);
            }
            return report;
        }
    }

    private final Replica replica;
    private final Map<String, OfType> types = new TreeMap<>();
    private final Map<String, Long> countersByHolder = new TreeMap<>();

    private ObjectSizes(Replica replica) {
        this.replica = replica;
    }

    /** Visits all objects, and takes as long as encoding them. */
    static Map<String, Object> of(Replica replica, boolean showsNames) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("measuredAt", Instant.now().toString());
        ObjectSizes sizes = new ObjectSizes(replica);
        replica.names("").forEach(name -> replica.parts().measure(name, (type, bytes) -> sizes.add(name, type, bytes)));
        Map<String, Object> byType = new LinkedHashMap<>();
        sizes.types.forEach((type, objects) -> byType.put(type, objects.report(showsNames)));
        report.put("types", byType);
        report.put("rightHolders", sizes.countersByHolder);
        return report;
    }

    /* A node that has started after the death of a member does not list it, so only the counters tell whose rights to reclaim. */
    private void add(String name, String type, long bytes) {
        types.computeIfAbsent(type, absent -> new OfType()).add(new Sized(name, bytes));
        if (type.equals(BoundedCounter.type().name())) {
            for (ReplicaId holder :
                    replica.boundedCounter(name).rightsByMember().keySet()) {
                countersByHolder.merge(holder.toString(), 1L, Long::sum);
            }
        }
    }
}
