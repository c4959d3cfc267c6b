// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.List;
import java.util.Map;

/**
 * Refuses an update that would keep a replica busy. In Yjs an item is compared with all concurrent items at its position, so a forged update
 * can take quadratic time. An accepted update cannot be interrupted; one that might take long is therefore tried on a copy first.
 */
final class Effort {

    /* about 0.2 seconds; 10,000 clients that insert at one position take as many */
    private static final long MAX_STEPS = 50_000_000;

    /* not worth counting the items of the document */
    private static final int FEW_ITEMS = 16;

    private Effort() {}

    /** Throws a {@link org.crdt4j.error.LimitExceededException} if placing the items takes too many steps. The document does not change. */
    static void check(YDocument document, UpdateContent content, byte[] update) {
        long arriving = 0;
        boolean wakes = false;
        for (Map.Entry<ClientItems, List<Item>> entry : content.items().entrySet()) {
            arriving += entry.getValue().size();
            wakes |= entry.getKey().isWaiting() || !entry.getKey().waiters.isEmpty();
        }
        if (arriving <= FEW_ITEMS && !wakes) {
            return;
        }
        long placed = 0;
        for (ClientItems client : document.store.clients.values()) {
            placed += client.size();
            arriving += wakes ? client.stillWaiting().size() : 0;
        }
        if (arriving * (placed + arriving) > MAX_STEPS) {
            YDocument copy = new YDocument();
            copy.store.placing.mostSteps = MAX_STEPS;
            byte[] state = document.encode();
            copy.take(copy.read(state, Encoded.VERSION), state.length);
            copy.take(copy.read(update, Encoded.VERSION), update.length);
        }
    }
}
