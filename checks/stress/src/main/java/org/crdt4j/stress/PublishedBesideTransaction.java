// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedMap;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/** A transaction changes a counter and two published objects. A reader that has seen one of the changes sees the others too. */
@JCStressTest
@Outcome(
        id = {"0, 0, 0", "0, 0, 1", "0, 1, 1", "1, 1, 1"},
        expect = Expect.ACCEPTABLE,
        desc = "whole or not at all")
@Outcome(expect = Expect.FORBIDDEN, desc = "a part of the transaction")
@State
public class PublishedBesideTransaction {

    /** The record of the document. */
    public record Stock(int sold) {}

    private final Replica replica = Replicas.open(1);
    private final ReplicatedCounter counter = replica.counter("counter");
    private final ReplicatedMap<String, Integer> map = replica.map("map");
    private final ReplicatedDocument document = replica.document("document");

    /** The map and the record are published. */
    public PublishedBesideTransaction() {
        map.put("key", 0);
        document.write(new Stock(0));
        Replicas.repeat(Replicas.READS_TO_PUBLISH, map::size);
        document.read(Stock.class);
    }

    /** Changes all three. */
    @Actor
    public void writer() {
        replica.update(tx -> {
            tx.counter("counter").increment();
            tx.map("map").put("key", 1);
            tx.document("document").write(new Stock(1));
        });
    }

    /** Reads the counter until it has changed, for a limited time, and then the others. */
    @Actor
    public void reader(III_Result result) {
        for (int read = 0; read < Replicas.READS_TO_PUBLISH && result.r1 == 0; read++) {
            result.r1 = (int) counter.value();
        }
        result.r2 = map.get("key").orElseThrow();
        result.r3 = document.read(Stock.class).sold();
    }
}
