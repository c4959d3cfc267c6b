// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.BinarySearch;
import org.jspecify.annotations.Nullable;

/**
 * Deleted operation-based objects by name, at about 20 bytes each; an entry takes more than 300. They can never be dropped: without its
 * generation, late operations would take effect again. Thread-safe by its monitor, which is held only for one run at a time, except in
 * {@link #since}.
 */
final class DeletedObjects {

    static final int LONGEST = 48;

    /* Runs by their lower bound. The first bound is the empty name, and only that run may be empty. */
    private final NavigableMap<String, PackedRun> runs = new TreeMap<>(Map.of("", PackedRun.EMPTY));

    /* covers all clocks */
    private MutableCausalContext latest = new MutableCausalContext();
    private int size;

    private Map.Entry<String, PackedRun> runOf(String name) {
        return Objects.requireNonNull(runs.floorEntry(name));
    }

    synchronized int size() {
        return size;
    }

    synchronized @Nullable DeletedObject get(String name) {
        DeletedObject found = runOf(name).getValue().ceiling(name);
        return found != null && found.name().equals(name) ? found : null;
    }

    /** Returns the first object whose name is not before this one, null if there is none. */
    synchronized @Nullable DeletedObject ceiling(String name) {
        DeletedObject found = runOf(name).getValue().ceiling(name);
        Map.Entry<String, PackedRun> next = found == null ? runs.higherEntry(name) : null;
        return next == null ? found : next.getValue().ceiling(name);
    }

    /** Adds an object whose name is not here. */
    synchronized void add(DeletedObject object) {
        Map.Entry<String, PackedRun> run = runOf(object.name());
        PackedRun longer = run.getValue().with(object);
        if (longer.size() <= LONGEST) {
            runs.put(run.getKey(), longer);
        } else {
            List<DeletedObject> rows = longer.rows();
            int half = rows.size() / 2;
            runs.put(run.getKey(), PackedRun.of(rows.subList(0, half)));
            runs.put(rows.get(half).name(), PackedRun.of(rows.subList(half, rows.size())));
        }
        object.clock().forEach(latest::fill);
        size++;
    }

    /** Removes an object that is here. */
    synchronized void remove(String name) {
        Map.Entry<String, PackedRun> run = runOf(name);
        List<DeletedObject> rows = run.getValue().rows();
        rows.remove(BinarySearch.indexOf(rows, DeletedObject::name, name));
        if (rows.isEmpty() && !run.getKey().isEmpty()) {
            runs.remove(run.getKey());
        } else {
            runs.put(run.getKey(), PackedRun.of(rows));
        }
        size--;
    }

    /** Returns the objects with events beyond a version. Visits all of them, unless there are none. */
    synchronized List<DeletedObject> since(VersionVector seen) {
        List<DeletedObject> unseen = new ArrayList<>();
        if (!seen.covers(latest.vector())) {
            latest = new MutableCausalContext(); // without the objects that were removed
            for (PackedRun run : runs.values()) {
                for (DeletedObject row : run.rows()) {
                    row.clock().forEach(latest::fill);
                    if (!seen.covers(row.clock())) {
                        unseen.add(row);
                    }
                }
            }
        }
        return unseen;
    }
}
