// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.update;

import java.io.IOException;

/** The implementation of the objects. */
public enum Version {
    /** A replica of the current version. */
    OURS,
    /** Plain collections. */
    FLOOR,
    /** A replica of the last release. */
    LAST_RELEASE;

    /** Creates the given number of objects of each type. */
    Updates updates(int size, boolean isPushed) throws IOException, ReflectiveOperationException {
        Updates updates = switch (this) {
            case OURS -> new ReplicaUpdates();
            case FLOOR -> new PlainUpdates();
            case LAST_RELEASE ->
                ReleasedClasses.load(Updates.class, ReplicaUpdates.class)
                        .getConstructor()
                        .newInstance();
        };
        updates.open(size, isPushed);
        return updates;
    }
}
