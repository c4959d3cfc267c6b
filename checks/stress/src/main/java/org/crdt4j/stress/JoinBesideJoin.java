// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.Tally;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** Two threads join nothing to a count that they share, which makes its table on demand. Both are told that nothing is new. */
@JCStressTest
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "the count stays the same object")
@Outcome(expect = Expect.FORBIDDEN, desc = "a join that adds nothing is taken for news")
@State
public class JoinBesideJoin {

    private final Tally shared = Tally.of(ReplicaId.of(1), 1);

    /** Joins nothing. */
    @Actor
    public void first(ZZ_Result result) {
        result.r1 = shared.join(Tally.empty()) == shared;
    }

    /** Joins nothing. */
    @Actor
    public void second(ZZ_Result result) {
        result.r2 = shared.join(Tally.empty()) == shared;
    }
}
