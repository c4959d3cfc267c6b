// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.replica.ReplicatedCounter;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.JJJ_Result;

/** Two threads count at one counter. Nothing is lost, and each sees at least what it has counted itself. */
@JCStressTest
@Outcome(id = "1, 3, 3", expect = Expect.ACCEPTABLE, desc = "the first was first, and looked before the second")
@Outcome(id = "3, 2, 3", expect = Expect.ACCEPTABLE, desc = "the second was first, and looked before the first")
@Outcome(id = "3, 3, 3", expect = Expect.ACCEPTABLE, desc = "both looked when both had counted")
@State
public class CountBesideCount {

    private final ReplicatedCounter counter = Replicas.open(1).counter("stock");

    /** Counts one. */
    @Actor
    public void one(JJJ_Result result) {
        counter.increment(1);
        result.r1 = counter.value();
    }

    /** Counts two. */
    @Actor
    public void two(JJJ_Result result) {
        counter.increment(2);
        result.r2 = counter.value();
    }

    /** Looks in the end. */
    @Arbiter
    public void end(JJJ_Result result) {
        result.r3 = counter.value();
    }
}
