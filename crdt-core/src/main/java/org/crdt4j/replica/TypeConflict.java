// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;

/**
 * A name that replicas have created with different types, before they knew of each other. Nothing is lost or blocked: every replica gets
 * all these objects, and each handle reads and changes the one of its type. To end the conflict, move what you need and delete all but one.
 *
 * <p>Listeners of a prefix hear the changes of all. Their first values, and {@link Replica#explain}, show the object of the first type.
 *
 * <p>A transaction can read all these objects, but change only one. {@code Replica.onTypeConflict} reports each conflict.
 *
 * @param object the name
 * @param types the {@linkplain org.crdt4j.crdt.CrdtType#name names of the types} whose objects are not empty: at least two, sorted
 */
public record TypeConflict(String object, List<String> types) {

    /** Copies the list. */
    public TypeConflict {
        types = List.copyOf(types);
    }
}
