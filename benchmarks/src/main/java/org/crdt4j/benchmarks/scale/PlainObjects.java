// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.scale;

import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The same objects in a {@link ConcurrentHashMap}: strings, {@link AtomicLong}s and sets. */
final class PlainObjects {

    private PlainObjects() {}

    private static void make(Map<String, Object> objects, int object) {
        objects.put(
                OurObjects.name(object),
                switch (object % 3) {
                    case 0 -> "value" + object;
                    case 1 -> new AtomicLong(1);
                    default -> new HashSet<>(OurObjects.ELEMENTS);
                });
    }

    /** Creates objects of one type only. */
    static Map<String, Object> ofAKind(int kind, int size) {
        Map<String, Object> objects = new ConcurrentHashMap<>();
        for (int i = 0; i < size; i++) {
            make(objects, 3 * i + kind);
        }
        return objects;
    }
}
