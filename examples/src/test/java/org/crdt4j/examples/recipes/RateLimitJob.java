// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.crdt4j.examples.recipes.Cluster.Member;

/** Sends the requests of a steady, a greedy and many passing clients, and compares the answers with a list of them. */
final class RateLimitJob implements Cluster.Job<Predicate<String>> {

    private static final int LIMIT = 6;

    /* The end of the window is given by the clock of the pod, and as the true time. */
    private record Passed(int write, long end, Instant trueEnd, Instant time) {}

    private final Duration window;
    private final boolean hasOldPods;
    private final List<Passed> greedy = new ArrayList<>();
    private Instant nextSteady = Instant.MIN;
    private final List<Instant> passingClients = new ArrayList<>();
    private int clients;
    private int starts;

    /** With old pods, two of three processes run the class of 1.3.0 or 1.4.0, so that restarts upgrade and downgrade pods. */
    RateLimitJob(Duration window, boolean hasOldPods) {
        this.window = window;
        this.hasOldPods = hasOldPods;
    }

    @Override
    public Predicate<String> start(Member<Predicate<String>> member) {
        return switch (hasOldPods ? starts++ % 3 : 0) {
            case 1 -> new RateLimitWithoutSpread(member.replica, member.clock, "api", LIMIT, window)::allow;
            case 2 -> new RateLimitInTransactions(member.replica, member.clock, "api", LIMIT, window)::allow;
            default -> new RateLimit(member.replica, member.clock, "api", LIMIT, window)::allow;
        };
    }

    @Override
    public void work(Cluster<Predicate<String>> cluster) {
        if (cluster.hasJumpingClocks()) { // the windows are those of the clocks, so only a first request is certain
            boolean _ = cluster.anyMember().job.test("greedy");
            assertTrue(cluster.anyMember().job.test("client-" + clients++), "a new client is refused");
            return;
        }
        Instant now = cluster.now();
        if (!now.isBefore(nextSteady)) {
            nextSteady = now.plus(window.dividedBy(LIMIT - 1));
            assertTrue(cluster.anyMember().job.test("steady"), "the steady client is refused");
        }
        assertTrue(cluster.anyMember().job.test("client-" + clients++), "a new client is refused");
        passingClients.removeIf(now.minus(window.multipliedBy(2))::isAfter);
        passingClients.add(now);
        greedy.removeIf(passed -> passed.time().isBefore(now.minus(window).minusSeconds(120)));
        for (int request = 0; request < 2; request++) {
            requestGreedily(cluster, cluster.anyMember());
        }
    }

    private void requestGreedily(Cluster<Predicate<String>> cluster, Member<Predicate<String>> member) {
        long clock = member.clock.millis();
        List<Passed> counted = greedy.stream()
                .filter(passed -> member.knows(passed.write()) && passed.end() > clock)
                .toList();
        if (member.job.test("greedy")) {
            // A restart counts a lease by the wall clock, so a wrong clock can end it early.
            Duration doubt = cluster.sinceLastFault().compareTo(window) > 0 ? Duration.ZERO : Duration.ofMinutes(1);
            long certain = counted.stream()
                    .filter(passed -> passed.trueEnd().minus(doubt).isAfter(cluster.now()))
                    .count();
            assertTrue(certain < LIMIT, () -> "a request has passed after " + certain);
            long end = (clock / window.toMillis() + 1) * window.toMillis();
            greedy.add(new Passed(cluster.wroteAt(member), end, cluster.now().plusMillis(end - clock), cluster.now()));
        } else {
            assertTrue(counted.size() >= LIMIT, () -> "a request is refused after " + counted.size());
        }
    }

    @Override
    public void check(Cluster<Predicate<String>> cluster, Member<Predicate<String>> member) {
        // A count lives for up to two windows. Two clients come again and again, so each has counts of two
        // windows at three pods. All others come once.
        int entries = member.replica.expiringMap("rate/api/counts").size();
        Duration life = window.multipliedBy(2);
        long live = passingClients.stream()
                .filter(cluster.now().minus(life)::isBefore)
                .count();
        if (!cluster.hasJumpingClocks() && cluster.sinceLastFault().compareTo(life.plusMinutes(1)) > 0) {
            assertTrue(entries <= live + 2 * 2 * 3, () -> entries + " entries for " + live + " clients");
        }
    }
}
