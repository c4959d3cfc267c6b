// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.Retirements;
import org.crdt4j.set.Elements;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** More killed processes than 16 bits can number, each of which has written to a counter, a set and a map. */
@Tag("long")
class ManyKilledPodsTest {

    private static final int KEEPERS = 8;
    private static final int GROUPS = 64;
    private static final int GROUP = 129;
    private static final int PODS = KEEPERS * GROUPS * GROUP;

    /* an identity and its place among the shared ones, which the replicas of one process have in common */
    private static final int SHARED = 40;

    private static final ReplicaId ROOT = ReplicaId.of(1);

    private final Random random = new Random(1);
    private final List<Retirements.Retirement> retirements = new ArrayList<>();

    private static void write(Replica pod) {
        pod.set("online").add("pod");
        pod.map("leaders").put("shop", 1);
    }

    /* Pods one after the other would take quadratic time, so one replica plays a group of them, and keepers collect the groups. */
    private Replica group() {
        Replica pod = Replica.builder("pod").id(ReplicaId.random(random)).open();
        for (int life = 0; life < GROUP; life++) {
            ReplicaId killed = pod.id();
            pod.counter("sold").increment();
            write(pod);
            pod.state().become(ReplicaId.random(random), 0);
            retirements.add(new Retirements.Retirement(killed, 3, ROOT, 1, true));
        }
        return pod;
    }

    private static Replica collect(Replica keeper, int count, Supplier<Replica> parts) {
        for (int part = 0; part < count; part++) {
            parts.get().deltasSince(keeper.version()).forEach(keeper::receive);
        }
        return keeper;
    }

    /* one event retires all of them */
    private Replica keeper() {
        Replica keeper = collect(
                Replica.builder("keeper").open(),
                KEEPERS,
                () -> collect(Replica.builder("part").open(), GROUPS, this::group));
        Elements<String> texts = Elements.copyOf(
                retirements.stream().map(Retirements.Retirement::toText).toList());
        byte[] content = Codec.standard().plain().encode(Elements.format(), texts);
        Message.Row row = Message.Row.ofDelta(Retirements.OBJECT, GrowOnlySet.type(), content);
        keeper.receive(Talk.encode(new Message.Push(ROOT, 1, 1, 0, row)));
        write(keeper);
        return keeper;
    }

    /* the serial collector leaves some garbage in three of four runs */
    private static long heap() {
        long least = Long.MAX_VALUE;
        for (int run = 0; run < 4; run++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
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
        Replica keeper = keeper();
        assertEquals(2, keeper.version().size());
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
        assertEquals(2, reopened.version().size());
    }
}
