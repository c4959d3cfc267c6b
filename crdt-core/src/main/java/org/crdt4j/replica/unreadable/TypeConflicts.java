// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.unreadable;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.TypeConflict;
import org.crdt4j.replica.listen.Callbacks;
import org.crdt4j.replica.listen.Sinks;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.upkeep.Upkeep;
import org.jspecify.annotations.Nullable;

/** Tells the application of names that have content of several types. Guarded by the replica's lock. */
public final class TypeConflicts implements Upkeep {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    private final String replica;
    private final ReplicaState state;
    private final Callbacks calls;

    /* both are null until they are needed */
    private @Nullable NavigableMap<String, TypeConflict> present;
    private @Nullable Sinks<TypeConflict> listeners;

    public TypeConflicts(String replica, ReplicaState state, Callbacks calls) {
        this.replica = replica;
        this.state = state;
        this.calls = calls;
    }

    /** Returns the conflicts, sorted by name. */
    public List<TypeConflict> all() {
        return present == null ? List.of() : List.copyOf(present.values());
    }

    /** Adds a listener, which first receives the present conflicts. */
    public Subscription add(Consumer<? super TypeConflict> listener) {
        if (listeners == null) {
            listeners = new Sinks<>(calls);
        }
        return listeners.addAfter(all(), listener);
    }

    @Override
    public void afterWrite() {
        check();
    }

    @Override
    public void afterMessage() {
        check();
    }

    /** Examines the names with several objects that have changed. */
    public void check() {
        if (state.objects().hasChangedRivals()) {
            state.objects().takeChangedRivals().forEach(this::check);
        }
    }

    private void check(String name) {
        List<String> types = state.objects().withContent(name).stream()
                .map(entry -> entry.type().name())
                .toList();
        if (present == null) {
            present = new TreeMap<>();
        }
        TypeConflict conflict = new TypeConflict(name, types);
        if (types.size() < 2) {
            present.remove(name);
        } else if (!conflict.equals(present.put(name, conflict))) {
            report(conflict);
        }
    }

    private void report(TypeConflict conflict) {
        state.counters().add(Metric.TYPE_CONFLICTS);
        long count = state.counters().get(Metric.TYPE_CONFLICTS);
        if (Long.bitCount(count) == 1) {
            LOGGER.log(
                    Level.WARNING,
                    "{0}: replicas have created ''{1}'' with different types: {2}. All are kept, and each handle uses the one"
                            + " of its type. Delete all but one (conflicts so far: {3})",
                    replica,
                    PrintableText.escape(conflict.object()),
                    PrintableText.escape(String.join(", ", conflict.types())),
                    count);
        }
        if (listeners != null) {
            listeners.tell(conflict);
        }
    }
}
