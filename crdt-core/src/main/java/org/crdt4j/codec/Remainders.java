// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored parts of records that have no component here, kept by identity for as long as the record instance is in use. Thread-safe.
 *
 * <p>A replica has to pass on components that it does not know, and a record has no place for them. A modified copy is a new instance and
 * therefore counts as written here.
 */
final class Remainders {

    private final Map<Object, Remainder> byInstance = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> unused = new ReferenceQueue<>();

    /**
     * The unknown parts of one record.
     *
     * @param parts the stored bytes by position, null where a component holds the whole value
     * @param items the number of items that they count towards the limit of a message
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Remainder(byte @Nullable [][] parts, int items) {}

    void keep(Object instance, Remainder remainder) {
        for (Reference<?> gone = unused.poll(); gone != null; gone = unused.poll()) {
            byInstance.remove(gone);
        }
        byInstance.put(new Instance(instance, unused), remainder);
    }

    @Nullable
    Remainder of(Object instance) {
        return byInstance.isEmpty() ? null : byInstance.get(new Probe(instance));
    }

    /* Equal if both refer to the same instance; a cleared reference equals only itself. */
    private static final class Instance extends WeakReference<Object> {

        private final int hash;

        Instance(Object instance, ReferenceQueue<Object> unused) {
            super(instance, unused);
            this.hash = System.identityHashCode(instance);
        }

        @SuppressWarnings("ReferenceEquality") // an equal record has its own remainder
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
