// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.stress;

import org.crdt4j.replica.ReplicatedMap;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/** The read that publishes a map meets a put. The writer reads its own value, and the reader never goes back to the older one. */
@JCStressTest
@Outcome(
        id = {"0, 0, 1", "0, 1, 1", "1, 1, 1"},
        expect = Expect.ACCEPTABLE,
        desc = "in order")
@Outcome(expect = Expect.FORBIDDEN, desc = "an outdated value of the map")
@State
public class PublishBesideWriter {

    private final ReplicatedMap<String, Integer> map = Replicas.open(1).map("map");

    /** The next read will publish the map. */
    public PublishBesideWriter() {
        map.put("key", 0);
        Replicas.repeat(Replicas.READS_TO_PUBLISH - 1, map::size);
    }

    /** Puts, and reads. */
    @Actor
    public void writer(III_Result result) {
        map.put("key", 1);
        result.r3 = map.get("key").orElseThrow();
    }

    /** Reads twice. */
    @Actor
    public void reader(III_Result result) {
        result.r1 = map.get("key").orElseThrow();
        result.r2 = map.get("key").orElseThrow();
    }
}
