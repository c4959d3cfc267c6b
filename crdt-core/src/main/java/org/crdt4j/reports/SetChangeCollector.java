// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.reports;

import java.util.HashSet;
import java.util.Set;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.crdt.SetChange;
import org.jspecify.annotations.Nullable;

/** Collects the elements that a join changes into one report. */
public final class SetChangeCollector<E> implements DotMap.Observer<E, DotSet> {

    private final Set<E> added = new HashSet<>();
    private final Set<E> removed = new HashSet<>();

    @Override
    public void changed(E element, @Nullable DotSet before, @Nullable DotSet after) {
        put(element, before != null, after != null);
    }

    /**
     * Adds an element if its presence changed.
     *
     * @param was whether it was present before
     * @param is whether it is present now
     */
    public void put(E element, boolean was, boolean is) {
        if (was != is) {
            (is ? added : removed).add(element);
        }
    }

    /**
     * Returns the report.
     *
     * @return what changed, null if nothing did
     */
    public @Nullable SetChange<E> change() {
        return added.isEmpty() && removed.isEmpty() ? null : new SetChange<>(added, removed);
    }
}
