// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.DateTimeException;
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

    /** Returns the place before all keys with a time. */
    static TimedKey firstAt(Instant time) {
        return new TimedKey(time, "");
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

    /** Returns this place as a text for the application. */
    String cursor() {
        return time.getEpochSecond() + "." + time.getNano() + "." + key;
    }

    /** Returns the place of a {@link #cursor}, or throws an {@link IllegalArgumentException} with a message. */
    static TimedKey parse(String cursor, String refusal) {
        String[] parts = cursor.split("\\.", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException(refusal);
        }
        try {
            return new TimedKey(Instant.ofEpochSecond(Long.parseLong(parts[0]), Integer.parseInt(parts[1])), parts[2]);
        } catch (NumberFormatException | DateTimeException | ArithmeticException malformed) {
            throw new IllegalArgumentException(refusal, malformed);
        }
    }

    /** Returns the first place of a page that follows a cursor, which may be empty, and has nothing before a time. */
    static TimedKey startAfter(String cursor, Instant earliest, String refusal) {
        if (cursor.isEmpty()) {
            return firstAt(earliest);
        }
        TimedKey last = parse(cursor, refusal);
        return last.time.isBefore(earliest) ? firstAt(earliest) : new TimedKey(last.time, last.key + '\0');
    }
}
