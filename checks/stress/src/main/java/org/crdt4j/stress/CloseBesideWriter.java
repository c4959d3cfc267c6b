// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZJ_Result;

/** A replica is closed during an update. What was acknowledged is there; what was refused is not. */
@JCStressTest
@Outcome(id = "true, 1", expect = Expect.ACCEPTABLE, desc = "the update was first")
@Outcome(id = "false, 0", expect = Expect.ACCEPTABLE, desc = "the end was first")
@State
public class CloseBesideWriter {

    private final Replica replica = Replicas.open(1);
    private final ReplicatedCounter counter = replica.counter("stock");

    /** Counts, unless it is refused. */
    @Actor
    public void writer(ZJ_Result result) {
        try {
            counter.increment(1);
            result.r1 = true;
        } catch (IllegalStateException closed) {
            result.r1 = false;
        }
    }

    /** Closes the replica. */
    @Actor
    public void closer() {
        replica.close();
    }

    /** Looks in the end. */
    @Arbiter
    public void end(ZJ_Result result) {
        result.r2 = counter.value();
    }
}
