// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.expiry;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.spaces.log.ExpirySettings;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;

/** Keeps in the store which settings a stamp stands for. Thread-safe. */
final class KnownSettings {

    /* Each one adds a chance of one in 16 million that the stamp of other settings is taken for it. */
    private static final int MOST_SUBSETS = 64;

    private final Store store;

    /* Release 0.6.0 has stored only the stamps. Its settings are recognised if the application has only added to them since. */
    private final Map<Integer, ExpirySettings> subsets = new HashMap<>();

    KnownSettings(Store store, ExpirySettings own) {
        this.store = store;
        Deque<ExpirySettings> waiting = new ArrayDeque<>(List.of(own, ExpirySettings.NONE));
        while (!waiting.isEmpty() && subsets.size() < MOST_SUBSETS) {
            ExpirySettings next = waiting.remove();
            if (subsets.putIfAbsent(next.stamp(), next) == null) {
                waiting.addAll(next.withOneLess());
            }
        }
    }

    /** Stores settings, unless the store has them. It must precede the first mark with their stamp. */
    void add(ExpirySettings settings) {
        String name = nameOf(settings.stamp());
        if (!settings.equals(ExpirySettings.NONE) && store.mark(Secrets.SPACE, name) == null) {
            boolean unused = store.mark(
                    Secrets.SPACE,
                    Secrets.generation(store),
                    name,
                    null,
                    Collections.singletonMap(name, settings.encode()));
        }
    }

    /** Returns the settings of a stamp; empty if they are unknown, or if their mark is damaged. */
    Optional<ExpirySettings> of(int stamp) {
        byte[] stored = store.mark(Secrets.SPACE, nameOf(stamp));
        return stored == null
                ? Optional.ofNullable(subsets.get(stamp))
                : Optional.of(stored)
                        .filter(bytes -> ExpirySettings.stampOf(bytes) == stamp)
                        .map(ExpirySettings::decode);
    }

    private static String nameOf(int stamp) {
        return String.format(Locale.ROOT, "settings/%06x", stamp);
    }
}
