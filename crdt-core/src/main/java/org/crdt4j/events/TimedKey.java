// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.crdt4j.internal.SortedTree;

/** The place of a summary in an index: by time, and then by key. */
record TimedKey(Instant time, String key) implements Comparable<TimedKey> {

    @Override
    public int compareTo(TimedKey other) {
        int order = time.compareTo(other.time);
        return order != 0 ? order : key.compareTo(other.key);
    }

    /** Returns the keys of an index whose times are before a limit, the oldest first. */
    static List<String> before(Instant limit, SortedTree<TimedKey, ?> index) {
        List<String> keys = new ArrayList<>();
        for (Map.Entry<TimedKey, ?> entry : index) {
            if (!entry.getKey().time.isBefore(limit)) {
                break;
            }
            keys.add(entry.getKey().key);
        }
        return keys;
    }
}
