// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;

/** One replica of a case: name, identity and clock. */
public final class Site {

    private final String name;
    private final ReplicaId replica;
    private final List<String> replicas;
    private final HybridClock clock;
    private long millis;

    private Site(String name, int index, List<String> replicas) {
        this.name = name;
        this.replica = identity(index);
        this.replicas = replicas;
        Duration anySkew = Duration.ofMillis(HybridTimestamp.MAX_MILLIS);
        clock = new HybridClock(() -> Instant.ofEpochMilli(millis), anySkew, HybridTimestamp.ZERO);
    }

    static Site of(String name, List<String> replicas) {
        return new Site(name, replicas.indexOf(name), replicas);
    }

    /** Creates a site that performs no operations, but reads states of others. */
    static Site observer(List<String> replicas) {
        return new Site("observer", replicas.size(), replicas);
    }

    private static ReplicaId identity(int index) {
        return ReplicaId.of(1L + index);
    }

    /** Returns the name of this replica. */
    public String name() {
        return name;
    }

    /** Returns the identity of this replica. */
    public ReplicaId replica() {
        return replica;
    }

    /**
     * Returns the identity of a replica of the case.
     *
     * @param other its name
     */
    public ReplicaId replica(String other) {
        if (!replicas.contains(other)) {
            throw new MalformedCaseException("no replica " + other + " among " + replicas);
        }
        return identity(replicas.indexOf(other));
    }

    /**
     * Returns the name of a replica of the case.
     *
     * @param other its identity
     */
    public String name(ReplicaId other) {
        return replicas.get((int) other.id() - 1);
    }

    /** Returns the hybrid clock of this replica. Its physical clock shows the last {@code ts} of this replica. */
    public HybridClock clock() {
        return clock;
    }

    /**
     * Creates a context for a standalone object.
     *
     * @return a new context, for one object
     */
    public ReplicaContext context() {
        return ReplicaContext.of(replica(), clock);
    }

    void setPhysicalClock(HybridTimestamp time) {
        millis = time.millis();
    }
}
