// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds the time up to which a node {@linkplain GossipNode#completeAsOf has all changes}. Thread-safe.
 *
 * <p>A round begins when all expected nodes are present. It notes the time, and catches up with exactly the members that are present then.
 * A successor cannot answer for a member that has gone since, because that member may have handed its changes to a node that had already
 * answered. The round is repeated instead.
 */
final class Completeness {
    private final Driver driver;
    private final InstantSource clock;
    private final AtomicReference<Instant> proven = new AtomicReference<>(Instant.EPOCH);

    Completeness(Driver driver, InstantSource clock) {
        this.driver = driver;
        this.clock = clock;
    }

    Instant asOf(Collection<String> nodes, Duration timeout) {
        List<String> expected = List.copyOf(nodes);
        if (expected.isEmpty()) {
            throw new IllegalArgumentException(
                    "the list of nodes is empty: name all that may write, including this one");
        }
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout must not be negative: " + timeout);
        }
        try {
            if (!timeout.isZero()) {
                advance(expected, System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return proven.updateAndGet(this::unlessAhead);
    }

    /* A time from before the clock was set back would claim changes that are still to be made. */
    private Instant unlessAhead(Instant time) {
        return time.isAfter(clock.instant()) ? Instant.EPOCH : time;
    }

    private void advance(List<String> expected, long deadline) throws InterruptedException {
        while (!driver.hasLeft() && !driver.hasReplicaEnded()) {
            Instant start = clock.instant();
            boolean hasData = driver.readiness().hasData();
            Map<Long, String> others = otherMembers();
            List<String> absent = new ArrayList<>(expected);
            absent.remove(driver.participant().name());
            others.values().forEach(absent::remove);
            if (hasData && absent.isEmpty() && catchUp(others.keySet(), deadline)) {
                proven.updateAndGet(last -> unlessAhead(last).isAfter(start) ? last : start);
                return;
            }
            driver.awaitUntil(Duration.ofNanos(untilReview(deadline)), driver::hasLeft);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (untilReview(deadline) <= 0) {
                driver.log().incomplete(absent, hasData);
                return;
            }
        }
    }

    /* The keys leave out the incarnation, since a member that has restarted from its storage may be listed under two. */
    private Map<Long, String> otherMembers() {
        Map<Long, String> names = new HashMap<>();
        driver.stepFor((engine, now) -> engine.members().present())
                .forEach(member -> names.put(member.id().id(), member.name()));
        names.remove(driver.self().id());
        return names;
    }

    /* Returns false when the time is over, the node stops, or one of the members is gone. */
    private boolean catchUp(Set<Long> members, long deadline) throws InterruptedException {
        if (members.isEmpty()) {
            return true;
        }
        BlockingQueue<Integer> outcome = new ArrayBlockingQueue<>(1);
        PeerWaits.Request request = new PeerWaits.Request(
                true, members.size(), peer -> members.contains(peer.id()), Long.MAX_VALUE, outcome::add);
        long question = driver.stepFor((engine, now) -> engine.receipts().await(request, now));
        try {
            do {
                Integer reached = outcome.poll(untilReview(deadline), TimeUnit.NANOSECONDS);
                if (reached != null) {
                    return reached == members.size();
                }
            } while (untilReview(deadline) > 0 && otherMembers().keySet().containsAll(members));
            return false;
        } finally {
            driver.step((engine, now) -> engine.receipts().cancel(question));
        }
    }

    private static long untilReview(long deadline) {
        return Math.min(Receipts.REVIEW_NANOS, deadline - System.nanoTime());
    }
}
