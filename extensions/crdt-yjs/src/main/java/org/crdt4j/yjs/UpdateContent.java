// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The content of an update, completely decoded before the document changes.
 *
 * @param items the items of each client by clock
 * @param deleted the clocks of deleted elements
 * @param newClients the clients that are new to the document
 * @param newRoots the shared types that are new to the document
 */
record UpdateContent(
        Map<ClientItems, List<Item>> items,
        Map<ClientItems, Ranges> deleted,
        Map<Long, ClientItems> newClients,
        Map<String, Branch> newRoots) {

    UpdateContent() {
        this(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    /**
     * Returns whether it contains anything new. A browser's answer repeats all deletes each time.
     *
     * @param waitingDeletes the deletes that already wait
     */
    boolean isNews(Map<ClientItems, Ranges> waitingDeletes) {
        return items.entrySet().stream().anyMatch(entry -> isAnyNew(entry.getKey(), entry.getValue()))
                || deleted.entrySet().stream()
                        .anyMatch(entry ->
                                isAnyLeft(entry.getKey(), entry.getValue(), waitingDeletes.get(entry.getKey())));
    }

    private static boolean isAnyNew(ClientItems client, List<Item> written) {
        if (written.isEmpty() || written.get(written.size() - 1).end() <= client.end()) {
            return false;
        }
        Ranges waiting = new Ranges();
        client.stillWaiting().forEach(item -> waiting.add(Objects.requireNonNull(item)));
        waiting.unite();
        return written.stream()
                .anyMatch(item ->
                        item.end() > client.end() && !waiting.covers(Math.max(item.clock, client.end()), item.end()));
    }

    private static boolean isAnyLeft(ClientItems client, Ranges ranges, @Nullable Ranges waiting) {
        Ranges known = new Ranges();
        if (waiting != null) {
            known.addAll(waiting);
            known.unite();
        }
        for (int r = 0; r < ranges.size(); r++) {
            int end = ranges.end(r);
            if (end > client.end() && !known.covers(Math.max(ranges.clock(r), client.end()), end)) {
                return true;
            }
            int i = ranges.clock(r) < client.end() ? client.indexOf(ranges.clock(r)) : client.size();
            while (i < client.size() && client.get(i).clock < end) {
                if (!client.get(i++).deleted) {
                    return true;
                }
            }
        }
        return false;
    }
}
