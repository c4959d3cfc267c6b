// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;

/** What a mutator uses a value of the application for. */
public enum ValueRole {
    /** It is only stored. */
    VALUE,
    /** It is a key or an element that is added, so it must be equal to its decoded copy. */
    KEY,
    /** It is a key or an element whose removal leaves a tombstone. An earlier release may have stored one that equals no copy. */
    REMOVED_KEY;

    /** Returns whether a replica can hold a value that the application has passed. */
    public boolean needsNoCopy(Object value) {
        return (this == VALUE ? ImmutableValues.WRITTEN : ImmutableValues.KEYS).include(value);
    }

    /** Returns what is stored in the place of each of some values, in their order. That is the same collection if none is replaced. */
    @SuppressWarnings("ReferenceEquality") // an immutable value stays the same object
    public <E> Collection<? extends E> keepAll(Collection<? extends E> values, BiFunction<E, ValueRole, E> keep) {
        List<E> replaced = null;
        int index = 0;
        for (E value : values) {
            E kept = keep.apply(Objects.requireNonNull(value, "element"), this);
            if (kept != value) {
                replaced = replaced != null ? replaced : new ArrayList<>(values);
                replaced.set(index, kept);
            }
            index++;
        }
        return replaced == null ? values : replaced;
    }
}
