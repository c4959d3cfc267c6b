// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.processes.faults.Fault;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs servers and clients of spaces in real processes, with sockets, PostgreSQL and faults.
 *
 * <ul>
 *   <li>{@code -Dcrdt4j.seed=7} is the seed of the first round. It fixes the settings and the faults, but not the timing.
 *   <li>{@code -Dcrdt4j.minutes=60} goes on with the next seeds for that long, and adds the faults that take long.
 *   <li>{@code -Dcrdt4j.faults=failover,delete,failover} injects only these faults, in a random order.
 * </ul>
 *
 * <p>A round has two servers and two to four clients, which use only the public API, and a synchronous standby. Half of the rounds go
 * through PgBouncer, and half keep the history. The seed also decides on upload rules, {@code timeToLive} and {@code forgetAfter}. All
 * servers run one follower, and one has a pool of only two connections. The processes change, read and listen at random, while the
 * round injects each fault once. Processes are killed, or closed during an outage or a failover. At the end,
 * all processes, their listeners, the table of the follower and a new process must agree.
 * The logs of spaces that are not opened again must show that their data has expired.
 *
 * <p>The round of the gate has one client, and only kills a server and loses answers, because each start of a process takes seconds.
 */
final class ProcessesTest {
    private static final List<String> USERS = List.of("ann", "bob");

    @Tag("slow")
    @Test
    void faults_breakNoPromise() throws Exception {
        Assumptions.assumeTrue(PostgresCluster.isInstalled(), PostgresCluster.MISSING);
        Assumptions.assumeTrue(
                PostgresCluster.hasPgBouncer(), "real processes were NOT tested: PgBouncer is not installed");
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("crdt4j.minutes", 0));
        long seed = Long.getLong("crdt4j.seed", 1);
        Path rounds = Files.createDirectories(Path.of("target", "rounds").toAbsolutePath());
        do {
            Path folder = Files.createTempDirectory(rounds, "seed-" + seed + "-");
            round(seed++).run(folder);
            delete(folder);
        } while (end - System.nanoTime() > 0);
    }

    private static Round round(long seed) {
        String names = System.getProperty("crdt4j.faults", "");
        if (!names.isEmpty()) {
            return new Round(seed, USERS, faults(names));
        } else if (Long.getLong("crdt4j.minutes", 0) > 0) {
            return new Round(seed, USERS, Fault.all());
        } else if (Scale.isFull()) {
            return new Round(seed, USERS, Fault.usual());
        }
        return new Round(seed, List.of("ann"), faults("kill-server,lose-answers"));
    }

    private static List<Fault> faults(String names) {
        return Stream.of(names.split(",")).map(ProcessesTest::named).toList();
    }

    private static Fault named(String name) {
        return Fault.all().stream()
                .filter(fault -> fault.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is none of the faults "
                        + Fault.all().stream().map(Fault::name).toList()));
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
