// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.crdt4j.events.ViewChange;

/** What a live page shows that has read an object once, and has followed its listeners since. Thread-safe. */
public final class Mirror {

    private final Map<String, Object> items;
    private final List<String> gaps = new ArrayList<>();

    Mirror(Map<String, ?> first) {
        items = new TreeMap<>(first);
    }

    synchronized void follow(ViewChange<?> change) {
        Optional<Object> known = Optional.ofNullable(items.get(change.id()));
        if (!known.equals(change.before()) || known.equals(change.after())) {
            gaps.add(change + " after " + known);
        }
        set(change.id(), change.after());
    }

    synchronized void set(String id, Optional<?> item) {
        item.ifPresentOrElse(shown -> items.put(id, shown), () -> items.remove(id));
    }

    synchronized void check(Map<String, ?> read) {
        assertEquals(List.of(), gaps, "changes that do not follow from the previous ones");
        assertEquals(new TreeMap<>(read), items, "what the listeners have told");
    }
}
