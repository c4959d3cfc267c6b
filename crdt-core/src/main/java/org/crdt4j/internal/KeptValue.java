// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * The forms in which a {@link Pair} keeps a stored value. Usually that form is the value itself. An instance of this class stands for a
 * value that the pair must not keep alive, and has a substitute for the time after that value is collected.
 */
@SuppressWarnings("ReferenceEquality") // a pair keeps one instance
final class KeptValue extends WeakReference<Object> {

    private final int hash;

    /* a copy without transient references, or null if only the fingerprint is left */
    private final @Nullable Object copy;
    private final long fingerprint;

    private KeptValue(@Nullable Object value, int hash, @Nullable Object copy, long fingerprint) {
        super(value);
        this.hash = hash;
        this.copy = copy;
        this.fingerprint = fingerprint;
    }

    /** Returns the form for a value. A transient field can lead back to the twin, which would then never be collected. */
    static Object of(Object value, Registrations classes) {
        return Pieces.hasUnstoredReference(value)
                ? new KeptValue(value, System.identityHashCode(value), ValueCopier.contentOf(value, classes), 0)
                : value;
    }

    /** Returns a form that keeps no object of the application alive. */
    static Object released(Object kept) {
        Object value = valueOf(kept);
        if (value == null) {
            return kept;
        }
        Object instance = kept instanceof KeptValue weak ? weak.get() : value;
        return new KeptValue(instance, hashOf(kept), null, Pieces.fingerprintOf(value));
    }

    /** Returns the value or one with its content; null if it was released and has been collected. */
    static @Nullable Object valueOf(Object kept) {
        if (kept instanceof KeptValue weak) {
            Object value = weak.get();
            return value != null ? value : weak.copy;
        }
        return kept;
    }

    /** Returns whether a result of {@link #valueOf} is the substitute. That lacks the transient references, so it must not be stored. */
    static boolean isSubstitute(Object kept, Object value) {
        return kept instanceof KeptValue weak && weak.copy == value;
    }

    /** Returns the fingerprint of a value for which {@link #valueOf} gives null. */
    static long fingerprintOf(Object kept) {
        return ((KeptValue) kept).fingerprint;
    }

    static boolean isOf(Object kept, Object value) {
        return value == (kept instanceof KeptValue weak ? weak.get() : kept);
    }

    /** Returns the identity hash code of the value. */
    static int hashOf(Object kept) {
        return kept instanceof KeptValue weak ? weak.hash : System.identityHashCode(kept);
    }
}
