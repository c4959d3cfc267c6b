// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Lets a site write many objects faster than the disks of its peers store them. In the end every site has to have the same ones. */
final class BulkLoads implements Checker {

    /** With this many, an answer has far more parts than may be in flight. */
    private static final int OBJECTS = 1_500;

    private static final String VALUE = "x".repeat(1_000);
    private static final int WRITES_BETWEEN_PAUSES = 50;
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final SimulatedCluster<Participant.Real> cluster;
    private final List<SimulatedSite> sites;
    private final RandomGenerator random;
    private final List<String> names = new ArrayList<>();

    BulkLoads(SimulatedCluster<Participant.Real> cluster, List<SimulatedSite> sites, RandomGenerator random) {
        this.cluster = cluster;
        this.sites = sites;
        this.random = random;
    }

    /** Makes the other disks slow, and writes until all objects are written or the site stops. */
    void load(SimulatedSite loader) {
        for (SimulatedSite site : sites) {
            site.node().diskBytesPerSecond = site == loader ? 0 : random.nextInt(30_000, 100_000);
        }
        for (int index = 1; index <= OBJECTS && loader.isUp() && !loader.node().isStopping; index++) {
            String name = "bulk/" + names.size();
            names.add(name);
            loader.attempt(() -> loader.replica().register(name).assign(VALUE));
            if (index % WRITES_BETWEEN_PAUSES == 0) {
                cluster.run(PAUSE);
            }
        }
    }

    /**
     * Loads a cluster that has no faults, and runs it until it has stopped sending. No site may then have joined an object more than twice for
     * each of its peers: a pull that arrives just after the end of an answer is answered again.
     */
    void loadAndCheckRows(SimulatedSite loader) {
        List<Long> before = rows();
        load(loader);
        long end = cluster.now + TIMEOUT.toNanos();
        List<Long> after;
        do {
            after = rows();
            cluster.run(Duration.ofSeconds(15));
        } while (cluster.now < end && !(after.equals(rows()) && ConvergenceCheck.agree(sites)));
        long limit = 2L * (sites.size() - 1) * OBJECTS;
        for (int index = 0; index < sites.size(); index++) {
            long joined = after.get(index) - before.get(index);
            if (joined > limit) {
                throw new IllegalStateException(sites.get(index) + " of " + sites.size() + " has joined " + joined
                        + " rows for " + OBJECTS + " objects");
            }
        }
    }

    private List<Long> rows() {
        return sites.stream().map(site -> site.replica().stats().rowsJoined()).toList();
    }

    @Override
    public void conclude(List<SimulatedSite> all) {
        for (String name : names) {
            Optional<Object> first = all.getFirst().replica().register(name).value();
            for (SimulatedSite site : all) {
                if (!site.replica().register(name).value().equals(first)) {
                    throw new IllegalStateException(site + " and " + all.getFirst() + " differ in " + name);
                }
            }
        }
    }
}
