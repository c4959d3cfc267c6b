// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import org.jspecify.annotations.Nullable;

/**
 * An edit in terms of a stored value, see {@link Corrections}. A write applies the difference between the first two values.
 *
 * @param before the value that the write starts from
 * @param after the value that it leads to
 * @param result what the constructor gets afterwards, without the parts that it has hidden from the author of the edit
 */
record Rebased(
        @Nullable Object before,
        @Nullable Object after,
        @Nullable Object result) {

    /** Returns an edit that is written as its author has made it. */
    static Rebased asGiven(@Nullable Object shown, @Nullable Object edited) {
        return new Rebased(shown, edited, edited);
    }
}
