// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a cluster for hours of virtual time, with an update per second and occasional faults. Its data does not grow, so its memory must not
 * grow either. {@code -Dcrdt4j.scale=23} runs it for a day.
 */
@Tag("long")
final class SoakTest {
    private static final int HOURS = 1 + Scale.of(1);
    private static final long SEED = Long.getLong("crdt4j.seed", 1);
    private static final int SITES = 4;

    /** How much more heap may be in use after any later hour than after the first, including that of the JVM itself. */
    private static final long GROWTH = 2 << 20;

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final List<SimulatedSite> sites = new ArrayList<>();
    private final int[] ports = new int[SITES];
    private final SimulatedCluster<Participant.Real> cluster = new SimulatedCluster<>(
            SEED, port -> new Participant.Real(sites.get(port - 1).open()));
    private final OrderlyStopCheck stops = new OrderlyStopCheck(cluster, sites);
    private long updates;

    @Test
    void memoryAfterManyHours_isThatAfterTheFirst() {
        Ledger unused = new Ledger();
        for (int i = 0; i < SITES; i++) {
            ports[i] = i + 1;
            sites.add(new SimulatedSite(i + 1, cluster, unused, null, Duration.ofMinutes(1)));
        }
        sites.forEach(site -> site.start(ports));
        long afterTheFirst = 0;
        for (int hour = 1; hour <= HOURS; hour++) {
            work();
            settle(hour);
            long alive = alive();
            System.out.printf(
                    Locale.ROOT,
                    "hour %d: %,d bytes alive, %,d updates, %,d frames so far%n",
                    hour,
                    alive,
                    updates,
                    cluster.frames);
            afterTheFirst = hour == 1 ? alive : afterTheFirst;
            long first = afterTheFirst;
            int now = hour;
            assertTrue(
                    alive <= first + GROWTH,
                    () -> first + " bytes are alive after the first hour, " + alive + " after " + now + ", seed "
                            + SEED);
        }
    }

    private void work() {
        cluster.faults = new Faults(0.01, 0.01, 0.02, 0, 100_000, 20_000_000, 64 << 10, 0, 0, Set.of());
        for (int second = 0; second < 3_600; second++) {
            SimulatedSite site = sites.get(random.nextInt(SITES));
            if (!site.isUp()) {
                site.start(ports);
            } else if (second % 120 == 0) {
                disturb(site);
            } else if (!site.node().isStopping) {
                update(site.replica());
                updates++;
            }
            cluster.run(Duration.ofSeconds(1));
        }
    }

    private void disturb(SimulatedSite site) {
        switch (random.nextInt(6)) {
            case 0 -> site.crash();
            case 1 -> site.node().slow = !site.node().slow;
            case 2 -> sites.forEach(each -> each.node().side = random.nextInt(2));
            case 3 -> cluster.attack(site.node(), HostileFrames.draw(random));
            case 4 -> stops.stop(site, random.nextBoolean());
            default -> cluster.heal();
        }
    }

    private void update(Replica replica) {
        String some = "some-" + random.nextInt(50);
        switch (random.nextInt(8)) {
            case 0, 1 -> replica.set("tags").add(some);
            case 2 -> replica.set("tags").remove(some);
            case 3 -> replica.counter("stock").increment();
            case 4 -> replica.map("prices").put(some, random.nextInt(1000));
            case 5 -> replica.set(some).add("short-lived");
            case 6 -> replica.set(some).delete();
            default -> transact(replica);
        }
    }

    private static void transact(Replica replica) {
        try {
            replica.boundedCounter("rights").increment(1);
            replica.boundedCounter("rights").decrement(1);
        } catch (InsufficientRightsException e) {
            throw new AssertionError("it has just got one", e);
        }
    }

    /** Repairs the network, and waits until all sites agree. */
    private void settle(int hour) {
        cluster.heal();
        cluster.faults = Faults.none();
        sites.stream().filter(site -> !site.isUp()).forEach(site -> site.start(ports));
        long end = cluster.now + TIMEOUT.toNanos();
        while (cluster.now < end && !ConvergenceCheck.agree(sites)) {
            cluster.run(Duration.ofSeconds(1));
        }
        assertTrue(ConvergenceCheck.agree(sites), () -> "no agreement after hour " + hour + ", seed " + SEED);
    }

    private long alive() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least - sites.stream().mapToLong(SimulatedSite::diskBytes).sum();
    }
}
