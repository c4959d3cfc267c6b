// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** The mark which says that a store keeps the history of its spaces, and for how long. Null stands for no history. */
final class Retention {

    private static final String OWN_SPACE = "$crdt4j";
    private static final String MARK = "history/retention";

    private Retention() {}

    static @Nullable Duration of(Store store) {
        return decode(store.mark(OWN_SPACE, MARK));
    }

    static void set(Store store, @Nullable Duration age) {
        byte[] wanted = age == null
                ? null
                : new Bytes.Out().count(age.getSeconds()).count(age.getNano()).toMark();
        while (true) {
            byte[] stored = store.mark(OWN_SPACE, MARK);
            Duration before = decode(stored);
            if (Objects.equals(before, age)) {
                return;
            }
            Store.Head head = store.heads(List.of(OWN_SPACE)).getOrDefault(OWN_SPACE, Store.Head.NONE);
            if (store.mark(OWN_SPACE, head.generation(), MARK, stored, Collections.singletonMap(MARK, wanted))) {
                if (before != null) {
                    Diagnostics.LOGGER.log(
                            Level.INFO,
                            "the history of the store was kept " + describe(before) + ", and is now "
                                    + (age == null ? "off" : "kept " + describe(age)));
                }
                return;
            }
        }
    }

    private static String describe(Duration age) {
        return age.equals(ChronoUnit.FOREVER.getDuration()) ? "forever" : "for " + age;
    }

    private static @Nullable Duration decode(byte @Nullable [] mark) {
        if (mark == null) {
            return null;
        }
        Bytes.In in = new Bytes.In(mark);
        return Duration.ofSeconds(in.count(), in.count());
    }
}
