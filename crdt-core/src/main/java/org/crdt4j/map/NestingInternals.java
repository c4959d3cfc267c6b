// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.function.Consumer;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore;
import org.crdt4j.crdt.CausalType;

/** The methods of a {@link NestingMap} that other packages of the library need. They stand here so that code completion does not offer them. */
@InternalApi
public final class NestingInternals {

    private NestingInternals() {}

    /** Returns whether a map is a whole object that has no key, although it is known to have been changed. */
    public static boolean wasEmptied(NestingMap<?, ?, ?, ?, ?> map) {
        return map.wasEmptied();
    }

    /** Runs mutators on a copy of a whole object, which then takes all their changes. If they throw, nothing is changed. */
    public static <K, S extends DotStore<S>, R, M extends NestingMap<K, ?, S, ?, R>> void updateThroughCopy(
            M map, CausalType<M, DotMap<K, KeyedStore<S>>, R> type, Consumer<? super M> mutators) {
        NestingMap<K, ?, S, ?, R> original = map;
        original.updateThroughCopy(type, mutators);
    }

    /** Returns the outermost map that encloses one and has its class, as do all maps in between. */
    public static NestingMap<?, ?, ?, ?, ?> outermost(NestingMap<?, ?, ?, ?, ?> map) {
        return map.outermost();
    }

    /** Returns what is kept of the reads of a map. */
    public static KeptReads keptReads(NestingMap<?, ?, ?, ?, ?> map) {
        return map.keptReads();
    }

    /** Lets the copy of an object use the kept reads of the original. */
    public static void shareKeptReads(NestingMap<?, ?, ?, ?, ?> copy, NestingMap<?, ?, ?, ?, ?> original) {
        copy.shareKeptReads(original);
    }

    /** Frees the kept reads of a map. */
    public static void dropKeptReads(NestingMap<?, ?, ?, ?, ?> map) {
        map.dropKeptReads();
    }
}
