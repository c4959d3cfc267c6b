// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes on instances, kept by identity for as long as the instance is in use. Thread-safe.
 *
 * @param <N> the notes, which must not refer to their instance
 */
public class InstanceNotes<N> {

    private final Map<Object, N> byInstance = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> unused = new ReferenceQueue<>();

    /** Creates an empty table. */
    public InstanceNotes() {}

    /** Gives a note to an instance that has none. */
    public final void keep(Object instance, N note) {
        for (Reference<?> gone = unused.poll(); gone != null; gone = unused.poll()) {
            byInstance.remove(gone);
        }
        byInstance.put(new Instance(instance, unused), note);
    }

    /** Gives an instance the note of another, if that has one. */
    public final void copy(Object from, Object to) {
        N note = of(from);
        if (note != null) {
            keep(to, note);
        }
    }

    /** Returns the note of an instance, or null. */
    public final @Nullable N of(Object instance) {
        return byInstance.isEmpty() ? null : byInstance.get(new Probe(instance));
    }

    /* Equal if both refer to the same instance; a cleared reference equals only itself. */
    private static final class Instance extends WeakReference<Object> {

        private final int hash;

        Instance(Object instance, ReferenceQueue<Object> unused) {
            super(instance, unused);
            this.hash = System.identityHashCode(instance);
        }

        @SuppressWarnings("ReferenceEquality") // an equal record has its own note
        boolean isOf(Probe probe) {
            return get() == probe.instance;
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object object) {
            return this == object || (object instanceof Probe probe && isOf(probe));
        }
    }

    private record Probe(Object instance) {

        @Override
        public int hashCode() {
            return System.identityHashCode(instance);
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Instance other && other.isOf(this);
        }
    }
}
