// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Tracks the copies of deleted elements that undo has restored: Yjs cannot restore an element, so it is written again. */
final class RestoredElements {

    private final Map<ClientItems, TreeMap<Integer, Copy>> all = new HashMap<>();

    /** Some elements and the clock of their first copy. */
    record Copy(Part original, ClientItems client, int clock) {}

    /** Consecutive elements of a client. */
    record Part(ClientItems client, int clock, int end) {}

    void add(Copy copy) {
        all.computeIfAbsent(copy.original.client, key -> new TreeMap<>()).put(copy.original.clock, copy);
    }

    void removeAll(List<Copy> copies) {
        for (Copy copy : copies) {
            Objects.requireNonNull(all.get(copy.original.client)).remove(copy.original.clock);
        }
    }

    /** Passes on elements, their copies, the copies of these, and so on. */
    void follow(Part first, Consumer<Part> action) {
        Deque<Part> parts = new ArrayDeque<>();
        parts.add(first);
        while (!parts.isEmpty()) {
            Part part = parts.remove();
            action.accept(part);
            TreeMap<Integer, Copy> copies = all.get(part.client);
            if (copies == null) {
                continue;
            }
            Integer from = copies.floorKey(part.clock);
            for (Copy copy : copies.subMap(from == null ? part.clock : from, true, part.end, false)
                    .values()) {
                int clock = Math.max(part.clock, copy.original.clock);
                int end = Math.min(part.end, copy.original.end);
                if (clock < end) {
                    int shift = copy.clock - copy.original.clock;
                    parts.add(new Part(copy.client, clock + shift, end + shift));
                }
            }
        }
    }
}
