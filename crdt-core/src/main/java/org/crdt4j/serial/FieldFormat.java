// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.serial;

import java.util.Set;

/** Names the classes that Kryo can store field by field, as it did up to 0.5.0. Their fields are therefore a stored format. */
final class FieldFormat {

    private static final Set<String> CLASSES = Set.of(
            "org.crdt4j.causality.CausalContext",
            "org.crdt4j.causality.VersionVector",
            "org.crdt4j.counter.GrowOnlyCounter",
            "org.crdt4j.counter.PnCounter",
            "org.crdt4j.counter.PnCounter$Tallies",
            "org.crdt4j.counter.Rights",
            "org.crdt4j.counter.Tally",
            "org.crdt4j.op.Sums");

    private FieldFormat() {}

    static boolean isKeptFor(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        boolean isRecord = parent != null && parent.getName().equals("java.lang.Record");
        return isRecord ? type.getName().startsWith("org.crdt4j.") : CLASSES.contains(type.getName());
    }
}
