// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.requests;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The requests of an application for one object at one node. Each call returns when the node has answered. */
interface Requests {

    /** The bulk writes that prepare a measurement. The first creates the entries, and the second changes them. */
    enum Round {
        FIRST,
        SECOND
    }

    void write(String key, String value);

    /** Makes the writes of a round for some keys. */
    default void prepare(List<String> keys, Round round) {
        writeAll(keys.stream().collect(Collectors.toMap(key -> key, key -> round + key)));
    }

    /** Returns whether the write of a round has arrived for a key. */
    default boolean has(String key, Round round) {
        return (round + key).equals(read(key));
    }

    /** Writes many entries, in whatever way is fast. */
    default void writeAll(Map<String, String> entries) {
        entries.forEach(this::write);
    }

    @Nullable
    Object read(String key);

    static Requests to(Map<String, String> map) {
        return new Requests() {
            @Override
            public void write(String key, String value) {
                map.put(key, value);
            }

            @Override
            public @Nullable Object read(String key) {
                return map.get(key);
            }
        };
    }
}
