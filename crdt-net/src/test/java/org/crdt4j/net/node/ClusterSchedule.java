// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.node.Faults.Incident;
import org.crdt4j.net.node.SimulatedCluster.Balancer;
import org.crdt4j.replica.BrokenRules;
import org.crdt4j.testing.WrongClocks;
import org.jspecify.annotations.Nullable;

/** A random schedule for a cluster of 3 to 7 nodes: updates, bulk loads, faults and orderly stops, then a quiet phase in which all guarantees must hold, although the clocks stay wrong. */
final class ClusterSchedule {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The result of a schedule, with the numbers of orderly stops that have handed everything over, and that have reported changes. */
    record Story(
            long traceHash,
            long updates,
            long frames,
            Map<Incident, Integer> incidents,
            int handedOver,
            int reported) {}

    private final SplittableRandom random;
    private final Faults faults;
    private final boolean reusesIdentity;
    private final SimulatedCluster<Participant.Real> cluster;
    private final Ledger ledger = new Ledger();
    private final WholeTransactionsCheck wholeTransactions = new WholeTransactionsCheck();
    private final List<Checker> checkers = List.of(
            wholeTransactions,
            new MonotonicVersionsCheck(),
            new NoResurrectionCheck(ledger),
            new CounterBoundsCheck(),
            new MemoryBoundsCheck(),
            new ListenersCheck(),
            new ConvergenceCheck(),
            new NoLostUpdateCheck(ledger),
            new ExactCountCheck(ledger));
    private final List<SimulatedSite> sites = new ArrayList<>();
    private final Map<Incident, Integer> incidents = new EnumMap<>(Incident.class);
    private final OrderlyStopCheck stops;

    /** Draws the orderly stops. Schedules with a broken rule have none, since the seeds that reveal such a rule are rare and known. */
    private final @Nullable SplittableRandom operator;

    /** Draws the writes that have a time, and further jumps of the clocks. Schedules with a broken rule have none of these either. */
    private final SplittableRandom timedWrites;

    /** Draws the transactions. A schedule with a broken rule has them only if that rule is about transactions. */
    private final @Nullable SplittableRandom bookings;

    /** Null unless this is one of the few schedules with bulk loads, which take most of the time. */
    private final @Nullable BulkLoads loads;

    private final @Nullable BrokenRules broken;
    private final int[] ports;
    private final boolean knowsAll;
    private long identities = 1000;

    private ClusterSchedule(long seed, Faults faults, @Nullable BrokenRules broken) {
        random = new SplittableRandom(seed);
        this.faults = faults;
        reusesIdentity = broken == BrokenRules.IDENTITY_REUSED;
        cluster = new SimulatedCluster<>(
                random.nextLong(),
                port -> new Participant.Real(sites.get(port - 1).open()));
        stops = new OrderlyStopCheck(cluster, sites);
        operator = broken == null ? new SplittableRandom(41 * seed + 13) : null;
        timedWrites = new SplittableRandom(43 * seed + 17);
        boolean hasBookings =
                broken == null || broken == BrokenRules.APPLIED_HALF || broken == BrokenRules.DEPENDENCIES_IGNORED;
        bookings = hasBookings ? new SplittableRandom(47 * seed + 19) : null;
        this.broken = broken;
        cluster.faults = faults;
        cluster.balancer = balancer(seed);
        cluster.isRoundRobin = isRoundRobin(seed);
        if (random.nextInt(3) == 0) {
            cluster.limits = cluster.limits.withQueues(1 + random.nextInt(4), 1 << 10);
        }
        loads = broken == null && seed % 8 == 1
                ? new BulkLoads(cluster, sites, new SplittableRandom(53 * seed + 23))
                : null;
        if (loads != null) { // a load has to overflow the outboxes
            cluster.limits = cluster.limits.withQueues(
                    cluster.limits.queuedPushes(), Math.min(cluster.limits.queuedBytes(), 256 << 10));
        }
        ports = new int[3 + random.nextInt(5)];
        knowsAll = random.nextBoolean();
        Duration retention = random.nextBoolean() ? Duration.ZERO : Duration.ofSeconds(2);
        for (int i = 0; i < ports.length; i++) {
            ports[i] = i + 1;
            SimulatedSite site = new SimulatedSite(i + 1, cluster, ledger, broken, retention);
            sites.add(site);
            site.setClock(skew());
            start(site);
        }
    }

    /**
     * Runs a schedule.
     *
     * @param seed determines the whole schedule
     * @param faults the possible faults
     * @param broken the rule to violate, null for none
     * @throws IllegalStateException if a guarantee is violated
     */
    static Story run(long seed, Faults faults, @Nullable BrokenRules broken) {
        ClusterSchedule schedule = new ClusterSchedule(seed, faults, broken);
        int steps = 30 + schedule.random.nextInt(50);
        for (int step = 0; step < steps; step++) {
            schedule.step();
            if (step == steps / 2) {
                schedule.loadDuringFaults();
            }
        }
        schedule.settle();
        return new Story(
                schedule.cluster.traceHash(),
                schedule.ledger.size(),
                schedule.cluster.frames,
                schedule.incidents,
                schedule.stops.handedOver,
                schedule.stops.reported);
    }

    /** Runs a schedule whose faults are derived from its seed. */
    static Story run(long seed, @Nullable BrokenRules broken) {
        return run(seed, Faults.draw(new SplittableRandom(~seed)), broken);
    }

    /** Returns the load balancer of a schedule. It has a random source of its own, so that it does not change the steps. */
    static Balancer balancer(long seed) {
        return switch (new SplittableRandom(31 * seed + 7).nextInt(8)) {
            case 0, 1 -> Balancer.HIDES_SOURCE;
            case 2 -> Balancer.ADVERTISED;
            default -> Balancer.NONE;
        };
    }

    /** Returns whether the load balancer of a schedule takes the nodes in turn. */
    static boolean isRoundRobin(long seed) {
        return new SplittableRandom(37 * seed + 11).nextBoolean();
    }

    private long skew() {
        return faults.skewMillis() == 0 ? 0 : random.nextLong(-faults.skewMillis(), faults.skewMillis());
    }

    private void start(SimulatedSite site) {
        if (knowsAll) {
            site.start(ports);
        } else {
            site.start(site.port == 1 ? ports.length : site.port - 1);
        }
        site.noteDurable();
    }

    private void step() {
        SimulatedSite site = sites.get(random.nextInt(sites.size()));
        if (!site.isUp()) {
            start(site);
        } else if (random.nextDouble() < faults.rate()) {
            List<Incident> possible = faults.incidents().stream().sorted().toList();
            happen(possible.get(random.nextInt(possible.size())), site);
        } else if (!site.node().isStopping) {
            site.act(random, sites);
            if (broken == null && site.isUp()) {
                site.changeTimedValue(timedWrites);
            }
            if (bookings != null && site.isUp()) {
                site.book(bookings);
            }
            if (faults.incidents().contains(Incident.RESTORED_BACKUP) && random.nextInt(10) == 0) {
                site.makeBackup();
            }
        }
        observe();
        stopSometimes(site);
        if (broken == null && faults.incidents().contains(Incident.CLOCK_JUMP) && timedWrites.nextInt(10) == 0) {
            happen(Incident.CLOCK_JUMP, site);
        }
        run(Duration.ofMillis(random.nextInt(random.nextInt(10) == 0 ? 15_000 : 300)));
        observe();
    }

    private void loadDuringFaults() {
        if (loads != null) {
            sites.stream().filter(SimulatedSite::isUp).findFirst().ifPresent(loads::load);
            observe();
        }
    }

    /* Half of a transaction may show only until the next frame, so that check follows each event of the cluster. */
    private void run(Duration time) {
        cluster.runUntil(
                () -> {
                    sites.stream().filter(SimulatedSite::isUp).forEach(wholeTransactions::observe);
                    return false;
                },
                time);
    }

    /* Half of the stops hit the site that has just written or met a fault. The schedule goes on while the node waits. */
    private void stopSometimes(SimulatedSite last) {
        if (operator != null && operator.nextInt(20) == 0) {
            SimulatedSite site = operator.nextBoolean() ? last : sites.get(operator.nextInt(sites.size()));
            if (site.isUp() && !site.node().isStopping) {
                stops.stop(site, operator.nextBoolean());
            }
        }
    }

    private void observe() {
        for (SimulatedSite site : sites) {
            stops.observe(site);
            if (site.isUp()) {
                site.noteDurable();
                checkers.forEach(checker -> checker.observe(site));
            }
        }
    }

    // --- incidents

    private void happen(Incident incident, SimulatedSite site) {
        incidents.merge(incident, 1, Integer::sum);
        switch (incident) {
            case ONE_WAY_CUT ->
                cluster.cutOrHeal(
                        site.node(), sites.get(random.nextInt(sites.size())).node());
            case TWO_WAY_CUT -> sites.forEach(each -> each.node().side = random.nextInt(2));
            case CRASH -> site.crash();
            case TORN_TAIL -> site.failPowerWithin(random.nextInt(4));
            case LOST_DISK -> {
                site.crash();
                site.loseDisk(reusesIdentity ? site.replica().id() : ReplicaId.of(++identities));
                doubt();
            }
            case RESTORED_BACKUP -> {
                site.crash();
                site.restoreBackup();
                doubt();
            }
            case CLONED_DISK -> {
                site.cloneTo(sites.get(random.nextInt(sites.size())));
                doubt();
            }
            case CLOCK_JUMP -> site.setClock(WrongClocks.drawError(random));
            case SLOW_PEER -> site.node().slow = !site.node().slow;
            case HOSTILE_FRAME -> cluster.attack(site.node(), HostileFrames.draw(random));
        }
    }

    /* A limit of the model: a write that was only on a lost disk may or may not have reached a peer, so it may be there or not. */
    private void doubt() {
        ledger.doubt(entry -> sites.stream().anyMatch(site -> site.durable().get(entry.origin) >= entry.event));
    }

    // --- the end

    private void settle() {
        cluster.runUntil(() -> sites.stream().noneMatch(site -> site.isUp() && site.node().isStopping), TIMEOUT);
        cluster.heal();
        cluster.faults = Faults.none();
        sites.forEach(SimulatedSite::repair);
        sites.stream().filter(site -> !site.isUp()).forEach(this::start);
        long end = cluster.now + TIMEOUT.toNanos();
        do {
            while (cluster.now < end && !ConvergenceCheck.agree(sites)) {
                run(Duration.ofSeconds(1));
            }
            cluster.run(Duration.ofSeconds(2)); // messages that a slow node sent before it stopped may still arrive
        } while (cluster.now < end && !ConvergenceCheck.agree(sites));
        if (loads != null) {
            loads.loadAndCheckRows(sites.getLast());
            loads.conclude(sites);
        }
        observe();
        checkers.forEach(checker -> checker.conclude(sites));
    }
}
