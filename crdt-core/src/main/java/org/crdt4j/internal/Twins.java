// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.ref.WeakReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pairs each mutable value in a document, the original, with its twin: the object with the same content that the application has. A twin
 * never gets another original while a document holds the first, since the kept records of several documents may contain it. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // the pairs are made of instances
public final class Twins {

    private static final Supplier<@Nullable Object> NONE = weak(null);

    private static final class Links {
        volatile Supplier<@Nullable Object> twin = NONE;
        volatile Supplier<@Nullable Object> original = NONE;

        /* the last stored copy of a twin that the application has changed */
        volatile Supplier<@Nullable Object> rewritten = NONE;
    }

    private static final InstanceNotes<Links> LINKS = new InstanceNotes<>();

    private Twins() {}

    /** Returns whether the application has changed a value in place since it first wrote or read it. */
    public static boolean wasChanged(Object value) {
        Links links = LINKS.of(value);
        if (links == null) {
            return false;
        }
        Object original = links.original.get();
        return links.rewritten != NONE || (original != null && !Contents.areSame(value, original));
    }

    static @Nullable Object twinOf(Object original) {
        Links links = LINKS.of(original);
        return links == null ? null : links.twin.get();
    }

    static @Nullable Object originalOf(Object twin) {
        Links links = LINKS.of(twin);
        return links == null ? null : links.original.get();
    }

    static @Nullable Object lastStoredOf(Object twin) {
        Links links = LINKS.of(twin);
        return links == null ? null : (links.rewritten == NONE ? links.original : links.rewritten).get();
    }

    static boolean arePair(Object one, Object other) {
        return originalOf(one) == other || originalOf(other) == one;
    }

    /* The original is held strongly, because a read may have converted it from what the document holds. */
    static synchronized void noteRead(Object original, Object twin) {
        linksOf(twin).original = () -> original;
        linksOf(original).twin = weak(twin);
    }

    /* The copy is held weakly, because its transient fields may refer to the written value. */
    static synchronized void noteWritten(Object value, Object copy) {
        Links links = linksOf(value);
        if (links.twin != NONE) {
            return; // an original must not reach the application
        }
        if (links.original.get() == null && links.rewritten == NONE) {
            links.original = weak(copy);
            linksOf(copy).twin = weak(value);
        } else {
            links.rewritten = weak(copy);
            linksOf(copy).twin = weak(null);
        }
    }

    private static Supplier<@Nullable Object> weak(@Nullable Object value) {
        return new WeakReference<>(value)::get;
    }

    private static Links linksOf(Object value) {
        Links links = LINKS.of(value);
        if (links == null) {
            links = new Links();
            LINKS.keep(value, links);
        }
        return links;
    }
}
