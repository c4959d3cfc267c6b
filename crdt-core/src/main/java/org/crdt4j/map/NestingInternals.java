// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import org.crdt4j.annotation.InternalApi;

/** The methods of a {@link NestingMap} that other packages of the library need. They stand here so that code completion does not offer them. */
@InternalApi
public final class NestingInternals {

    private NestingInternals() {}

    /** Returns whether a map is a whole object that has no key, although it is known to have been changed. */
    public static boolean wasEmptied(NestingMap<?, ?, ?, ?, ?> map) {
        return map.wasEmptied();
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
