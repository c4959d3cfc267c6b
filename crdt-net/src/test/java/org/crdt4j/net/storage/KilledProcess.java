// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.crdt4j.replica.Replica;

/**
 * Writes until it is killed, each thread in a counter or a table of its own. Before a round of a thread it writes a small letter, afterwards a
 * capital one. The arguments are the directory, whether its end loses what the loss of power could lose, and the rounds that each thread has
 * had so far.
 */
final class KilledProcess {

    /** The first threads increment counters, and each further one writes a table. */
    static final int COUNTERS = 4;

    static final List<KilledProcessTable> TABLES = List.of(KilledProcessTable.values());
    static final int THREADS = COUNTERS + TABLES.size();
    private static final int CHECKPOINT = 200;

    private KilledProcess() {}

    static String counter(int thread) {
        return "counter " + thread;
    }

    public static void main(String[] arguments) {
        PrintStream out = System.out;
        Replica replica = Replica.builder("killed")
                .storage(DurableStorage.open(
                        Path.of(arguments[0]),
                        Durability.POWER_LOSS,
                        Boolean.parseBoolean(arguments[1]) ? new CachingDisk() : Disk.SYSTEM))
                .open();
        for (int number = 0; number < THREADS; number++) {
            int thread = number;
            long earlier = Long.parseLong(arguments[2 + thread]);
            new Thread(() -> {
                        for (int round = 1; !out.checkError(); round++) {
                            out.write('a' + thread);
                            out.flush();
                            if (thread < COUNTERS) {
                                replica.counter(counter(thread)).increment(1);
                            } else {
                                TABLES.get(thread - COUNTERS).write(replica, earlier + round - 1);
                            }
                            out.write('A' + thread);
                            out.flush();
                            if (thread == 0 && round % CHECKPOINT == 0) {
                                replica.checkpoint();
                            }
                        }
                    })
                    .start();
        }
    }
}
