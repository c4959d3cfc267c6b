// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jol.info.GraphLayout;
import org.openjdk.jol.vm.VM;

/**
 * The heap of a replica, which a process with spaces has for each loaded one. If a limit is exceeded, create the new part on first use; see
 * "Adding a feature to the replica" in docs/internals/ARCHITECTURE.md.
 */
@Tag("long")
final class ReplicaSizeTest {

    /* What replicas share includes class loaders and their caches, which change by some 200 kB between two walks. */
    private static final int TOTAL_BYTES = 12_000_000;

    @BeforeAll
    static void needsCompressedReferences() {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
        assumeTrue(VM.current().sizeOfField("java.lang.Object") == Integer.BYTES);
    }

    /* what all replicas share does not count */
    private static void assertAtMost(long bytes, Supplier<Replica> replicas) {
        long copies = TOTAL_BYTES / bytes;
        Object[] all = Stream.generate(replicas).limit(copies + 1).toArray();
        long sharedBefore = GraphLayout.parseInstance(all[0]).totalSize();
        long total = GraphLayout.parseInstance(all).totalSize();
        long sharedAfter = GraphLayout.parseInstance(all[0]).totalSize();
        /* The collector may empty the shared caches meanwhile, and what it frees must not count as part of the copies. */
        long each = (total - Math.max(sharedBefore, sharedAfter)) / copies;
        assertTrue(each <= bytes, each + " bytes instead of at most " + bytes);
    }

    private static Replica open(int recentEventBytes) {
        return Replica.builder("shop").recentEventBytes(recentEventBytes).open();
    }

    @Test
    void empty() {
        assertAtMost(4_100, () -> open(0));
    }

    @Test
    void sevenWritesLoadedFromALog() {
        Replica writer = open(0);
        List<byte[]> log = new ArrayList<>();
        writer.onPush(log::add);
        List.of("milk", "tea", "bread").forEach(writer.<String>set("cart")::add);
        writer.<String, String>map("profile").put("name", "Ann");
        writer.<String, String>map("profile").put("city", "Dublin");
        writer.counter("visits").increment();
        writer.counter("visits").increment();

        assertAtMost(6_600, () -> {
            Replica loaded = open(0);
            assertEquals(log.size(), loaded.receiveAll(log).size());
            loaded.parts().onLocalEvent(event -> {});
            assertTrue(loaded.parts().succession().resume(writer.id(), 1));
            loaded.digest();
            loaded.parts().trim();
            return loaded;
        });
    }

    @Test
    void busyCounter() {
        assertAtMost(23_750, () -> {
            Replica busy = open(16 << 10);
            busy.parts().onLocalEvent(event -> {});
            for (int count = 0; count < 5_000; count++) {
                busy.counter("visits").increment();
            }
            return busy;
        });
    }
}
