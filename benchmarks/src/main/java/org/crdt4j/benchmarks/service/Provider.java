// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.io.IOException;
import org.crdt4j.benchmarks.update.ReleasedClasses;

/** The implementations of a {@link Service}. */
public enum Provider {
    /** A replica of the current version. */
    OURS,
    /** The concurrent collections of the JDK. */
    FLOOR,
    /** A replica of the last release. */
    LAST_RELEASE,
    /** The replicator of Pekko Distributed Data. */
    PEKKO,
    /** An embedded member of Hazelcast. */
    HAZELCAST;

    Service open() throws IOException, ReflectiveOperationException {
        return switch (this) {
            case OURS -> new ReplicaService();
            case FLOOR -> new PlainService();
            case LAST_RELEASE ->
                ReleasedClasses.load(Service.class, ReplicaService.class)
                        .getConstructor()
                        .newInstance();
            case PEKKO -> new PekkoService();
            case HAZELCAST -> new HazelcastService();
        };
    }
}
