// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Somebody begins to listen while an element is added: it is in what the listener begins with, or it is told. Not neither, not both. */
@JCStressTest
@Outcome(id = "1, 0", expect = Expect.ACCEPTABLE, desc = "it was there before")
@Outcome(id = "0, 1", expect = Expect.ACCEPTABLE, desc = "it came afterwards")
@State
public class ListenerBesideWriter {

    private final Replica replica = Replicas.open(1);
    private final ReplicatedSet<Integer> tags = replica.set("tags");
    private final AtomicInteger there = new AtomicInteger();
    private final AtomicInteger told = new AtomicInteger();

    /** Adds the element. */
    @Actor
    public void writer() {
        tags.add(1);
    }

    /** Begins to listen. */
    @Actor
    public void listener() {
        tags.onChange(
                first -> there.addAndGet(first.size()),
                news -> told.addAndGet(news.change().added().size()));
    }

    /** Counts how often the element was heard of. */
    @Arbiter
    public void end(II_Result result) {
        result.r1 = there.get();
        result.r2 = told.get();
    }
}
