// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/** The read that publishes a counter meets the increment of a peer. The receiving thread sees it, and the reader never goes back. */
@JCStressTest
@Outcome(
        id = {"1, 1, 2", "1, 2, 2", "2, 2, 2"},
        expect = Expect.ACCEPTABLE,
        desc = "in order")
@Outcome(expect = Expect.FORBIDDEN, desc = "an outdated count")
@State
public class PublishBesideReceiver {

    private static final byte[] PUSH =
            Replicas.pushOf(2, peer -> peer.counter("counter").increment());

    private final Replica replica = Replicas.open(1);
    private final ReplicatedCounter counter = replica.counter("counter");

    /** The next read will publish the counter. */
    public PublishBesideReceiver() {
        counter.increment();
        Replicas.repeat(Replicas.READS_TO_PUBLISH - 1, counter::value);
    }

    /** Receives, and reads. */
    @Actor
    public void receiver(III_Result result) {
        replica.receive(PUSH);
        result.r3 = (int) counter.value();
    }

    /** Reads twice, the second time through a new handle. */
    @Actor
    public void reader(III_Result result) {
        result.r1 = (int) counter.value();
        result.r2 = (int) replica.counter("counter").value();
    }
}
