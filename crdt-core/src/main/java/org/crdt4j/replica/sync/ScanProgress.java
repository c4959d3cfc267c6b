// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.VersionVector;

/** Tracks which names of a scan have been compared or joined. */
public final class ScanProgress {

    private final VersionVector header;

    /* adjacent ranges are merged */
    private final TreeMap<String, String> covered = new TreeMap<>();

    private VersionVector floor = VersionVector.empty();

    ScanProgress(VersionVector header) {
        this.header = header;
    }

    VersionVector header() {
        return header;
    }

    VersionVector floor() {
        return floor;
    }

    /** Records that a range is done; an empty high means no upper bound. */
    void cover(String low, String high, VersionVector senderFloor) {
        floor = floor.join(senderFloor);
        String from = low;
        String to = high;
        Map.Entry<String, String> before = covered.floorEntry(low);
        if (before != null && reaches(before.getValue(), low)) {
            from = before.getKey();
            to = further(to, before.getValue());
        }
        Map.Entry<String, String> next = covered.ceilingEntry(from);
        while (next != null && reaches(to, next.getKey())) {
            to = further(to, next.getValue());
            covered.remove(next.getKey());
            next = covered.ceilingEntry(from);
        }
        covered.put(from, to);
    }

    private static boolean reaches(String high, String name) {
        return high.isEmpty() || high.compareTo(name) >= 0;
    }

    private static String further(String one, String other) {
        return reaches(one, other) && !other.isEmpty() ? one : other;
    }

    /** Whether the range of a name is done. */
    boolean covers(String name) {
        Map.Entry<String, String> range = covered.floorEntry(name);
        return range != null && (range.getValue().isEmpty() || range.getValue().compareTo(name) > 0);
    }

    /** Whether the ranges cover all names. */
    boolean isComplete() {
        return "".equals(covered.get(""));
    }
}
