// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.crdt4j.released.CorrectionClasses;

/** The cases that {@code differences.txt} can name for the random calls. Each is a class of this package, see {@link CorrectionClasses}. */
public final class Corrections {

    /** States a situation and its new outcome. */
    interface Correction extends Predicate<Difference> {}

    private Corrections() {}

    /** {@return the cases with some names} */
    public static Map<String, Predicate<Difference>> named(Set<String> names) {
        return new TreeMap<>(CorrectionClasses.named(names, Correction.class));
    }
}
