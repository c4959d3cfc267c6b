// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** An element moves from one set to another in one transaction. Whoever looks at both sees it somewhere. */
@JCStressTest
@Outcome(id = "true, false", expect = Expect.ACCEPTABLE, desc = "before the move")
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "it moved between the two looks")
@Outcome(id = "false, true", expect = Expect.ACCEPTABLE, desc = "after the move")
@State
public class MoveBesideReader {

    private final Replica replica = Replicas.open(1);
    private final ReplicatedSet<Integer> left = replica.set("left");
    private final ReplicatedSet<Integer> right = replica.set("right");

    /** The element is in the left set. */
    public MoveBesideReader() {
        left.add(1);
    }

    /** Moves it. */
    @Actor
    public void writer() {
        replica.update(tx -> {
            tx.<Integer>set("left").remove(1);
            tx.<Integer>set("right").add(1);
        });
    }

    /** Looks left, then right. */
    @Actor
    public void reader(ZZ_Result result) {
        result.r1 = left.contains(1);
        result.r2 = right.contains(1);
    }
}
