// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import java.time.Duration;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZJ_Result;

/** A change comes from a peer while somebody waits for it. Whoever is told that it is there, finds it. */
@JCStressTest
@Outcome(id = "false, 0", expect = Expect.ACCEPTABLE, desc = "not there yet")
@Outcome(id = "false, 1", expect = Expect.ACCEPTABLE, desc = "it came between the two looks")
@Outcome(id = "true, 1", expect = Expect.ACCEPTABLE, desc = "there")
@State
public class AwaitBesideReceiver {

    private static final byte[] PUSH =
            Replicas.pushOf(2, peer -> peer.counter("stock").increment(1));
    private static final VersionVector VERSION = VersionVector.of(ReplicaId.of(2), 1);

    private final Replica replica = Replicas.open(1);

    /** Takes the change. */
    @Actor
    public void receiver() {
        replica.receive(PUSH);
    }

    /** Waits no time at all for it, then reads. */
    @Actor
    public void reader(ZJ_Result result) {
        result.r1 = isThere();
        result.r2 = replica.counter("stock").value();
    }

    private boolean isThere() {
        try {
            return replica.await(VERSION, Duration.ZERO);
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts this thread", e);
        }
    }
}
