// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.spaces.replica.queue.Entry;

/** Finds the entries that have content by their last events, so that many refusals do not each visit the whole queue. Immutable. */
final class EntryIndex {

    private final List<Entry> entries;
    private final NavigableMap<Dot, Integer> places = new TreeMap<>();

    EntryIndex(List<Entry> queue) {
        entries = queue.stream().filter(entry -> !entry.isEmpty()).toList();
        for (int place = 0; place < entries.size(); place++) {
            Entry entry = entries.get(place);
            places.put(new Dot(entry.origin(), entry.events().max(entry.origin())), place);
        }
    }

    /** Returns the entries whose last event is among some events, in the order of the queue. */
    List<Entry> endingIn(CausalContext events) {
        List<Integer> found = new ArrayList<>();
        events.forEachInterval((origin, first, last) ->
                found.addAll(places.subMap(new Dot(origin, first), true, new Dot(origin, last), true)
                        .values()));
        return found.stream().sorted().map(entries::get).toList();
    }
}
