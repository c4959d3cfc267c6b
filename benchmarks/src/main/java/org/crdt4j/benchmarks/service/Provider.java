// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.io.IOException;

/** The implementations of a {@link Service}. */
public enum Provider {
    /** A replica of this library. */
    OURS,
    /** The concurrent collections of the JDK. */
    FLOOR,
    /** The replicator of Pekko Distributed Data. */
    PEKKO,
    /** An embedded member of Hazelcast. */
    HAZELCAST;

    Service open() throws IOException {
        return switch (this) {
            case OURS -> new ReplicaService();
            case FLOOR -> new PlainService();
            case PEKKO -> new PekkoService();
            case HAZELCAST -> new HazelcastService();
        };
    }
}
