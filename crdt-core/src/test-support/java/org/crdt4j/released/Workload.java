// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import org.crdt4j.replica.ReplicaBuilder;

/** Objects for a {@link WorkerProgram}. An implementation has a public constructor, and calls only the API of the oldest release that runs it. */
public interface Workload {

    /** {@return the objects} */
    List<Subject> subjects();

    /** {@return whether a change has only one description, so that listeners of all versions must report the same} */
    default boolean hasCanonicalChanges() {
        return false;
    }

    /** {@return what must be equal in all versions after a listener of an object has received these further changes} */
    default Object effectOf(String object, List<Object> changes) {
        return changes;
    }

    /** Registers the types that are not built in. */
    default void register(ReplicaBuilder replica) {}
}
