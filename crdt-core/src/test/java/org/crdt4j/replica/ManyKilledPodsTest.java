// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More killed processes than 16 bits can number, each of which has written to a counter, a set and a map. */
@Tag("slow")
class ManyKilledPodsTest {

    private static final int FAN = 41;
    private static final int PODS = FAN * FAN * FAN;

    /* an identity and its place among the shared ones, which the replicas of one process have in common */
    private static final int SHARED = 40;

    private final Random random = new Random(1);

    /* One after the other would take quadratic time, so keepers collect them in a tree. All but the root are retired. */
    private Replica keeperOf(int levels) {
        Replica keeper = Replica.builder("pod").id(ReplicaId.random(random)).open();
        if (levels == 0) {
            keeper.counter("sold").increment();
            keeper.set("online").add("pod");
            keeper.map("leaders").put("shop", 1);
            return keeper;
        }
        for (int child = 0; child < FAN; child++) {
            Replica killed = keeperOf(levels - 1);
            killed.deltasSince(keeper.version()).forEach(keeper::receive);
            keeper.succession().retireAbsent(killed.id());
        }
        keeper.set("online").add("pod");
        keeper.map("leaders").put("shop", 2);
        return keeper;
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    /* returns the only reference to a replica that has both received and given a whole answer */
    private static AtomicReference<Replica> relay(Replica keeper) {
        Replica relay = Replica.builder("relay").open();
        Talk.deliver(relay, keeper, relay.digest());
        relay.counter("sold").increment();
        Replica newcomer = Replica.builder("newcomer").open();
        Talk.deliver(newcomer, relay, newcomer.digest());
        assertEquals(PODS + 1, newcomer.counter("sold").value());
        return new AtomicReference<>(relay);
    }

    @Test
    void clusterGoesOn_andEachPodCostsAtMost300Bytes(@TempDir Path directory) {
        Replica keeper = keeperOf(3);
        assertEquals(1, keeper.version().size());
        assertTrue(keeper.digest().length < 100);

        AtomicReference<Replica> relay = relay(keeper);
        long with = heap();
        relay.set(null);
        long bytes = (with - heap()) / PODS + SHARED;
        System.out.println(bytes + " bytes for each pod");
        assertTrue(bytes <= 300, () -> bytes + " bytes for each pod");

        Path export = directory.resolve("export");
        keeper.exportTo(export);
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica stored = Replica.builder("stored").storage(storage).open()) {
            stored.importFrom(export);
            stored.checkpoint();
        }
        Replica reopened = Replica.builder("stored").storage(storage).open();
        assertEquals(PODS, reopened.counter("sold").value());
        assertEquals(1, reopened.version().size());
    }
}
