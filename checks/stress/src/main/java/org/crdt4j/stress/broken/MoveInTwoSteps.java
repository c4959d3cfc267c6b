// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress.broken;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** Broken on purpose: an element moves in two updates, so somebody who looks in between sees it nowhere. A test checks that this is found. */
@JCStressTest
@Outcome(
        id = {"true, false", "true, true", "false, true"},
        expect = Expect.ACCEPTABLE,
        desc = "it is somewhere")
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "it is nowhere")
@State
public class MoveInTwoSteps {

    private final Replica replica =
            Replica.builder("replica").parts().id(ReplicaId.of(1)).open();
    private final ReplicatedSet<Integer> left = replica.set("left");
    private final ReplicatedSet<Integer> right = replica.set("right");

    /** The element is in the left set. */
    public MoveInTwoSteps() {
        left.add(1);
    }

    /** Moves it. */
    @Actor
    public void writer() {
        left.remove(1);
        right.add(1);
    }

    /** Looks left, then right. */
    @Actor
    public void reader(ZZ_Result result) {
        result.r1 = left.contains(1);
        result.r2 = right.contains(1);
    }
}
