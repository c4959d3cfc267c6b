// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;

/** Makes seeded requests at three connected pods that restart. The seed decides all but the answers, so classes can be compared. */
final class RateLimitHistory {

    static final int PODS = 3;
    static final int LIMIT = 4;

    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Instant ORIGIN = Instant.parse("2027-01-01T00:00:00Z");
    private static final int STEPS = 150;

    /** A request with its answer, its true time in milliseconds, and the errors of all clocks at that time. */
    record Request(long time, List<Long> errors, int pod, String client, boolean passes) {

        long clock() {
            return time + errors.get(pod);
        }

        long endOfWindow() {
            return (Math.floorDiv(clock(), WINDOW.toMillis()) + 1) * WINDOW.toMillis();
        }
    }

    private final Random random;
    private final List<Pod> pods = new ArrayList<>();
    private long millis;

    private final class Pod {
        final InMemoryStorage storage = new InMemoryStorage();
        final List<byte[]> pushes = new ArrayList<>();
        final int number = pods.size();
        final boolean isOld;
        long error;
        final InstantSource clock = () -> ORIGIN.plusMillis(millis + error);
        Replica replica;
        Predicate<String> limit;

        Pod(boolean isOld) {
            this.isOld = isOld;
            start();
        }

        void start() {
            replica = Replica.builder("pod-" + number)
                    .time(clock)
                    .ticker(() -> millis * 1_000_000)
                    .random(new Random(random.nextLong()))
                    .storage(storage)
                    .open();
            replica.onPush(pushes::add);
            limit = isOld
                    ? new RateLimitInTransactions(replica, clock, "api", LIMIT, WINDOW)::allow
                    : new RateLimit(replica, clock, "api", LIMIT, WINDOW)::allow;
        }
    }

    private RateLimitHistory(long seed, int oldPods) {
        random = new Random(seed);
        for (int pod = 0; pod < PODS; pod++) {
            pods.add(new Pod(pod < oldPods));
        }
    }

    /** Returns the requests of a history in which some pods have the class of 1.4.0, and clocks are set within an error. */
    static List<Request> of(long seed, int oldPods, Duration mostError) {
        return new RateLimitHistory(seed, oldPods).run(mostError.toMillis());
    }

    private List<Request> run(long mostError) {
        List<Request> requests = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            millis += random.nextInt(4_000);
            Pod pod = pods.get(random.nextInt(PODS));
            int event = random.nextInt(15);
            if (event == 0) {
                pod.replica.close();
                pod.start();
            } else if (event == 1) {
                pod.error = random.nextLong(-mostError, mostError + 1);
            }
            pods.forEach(each -> each.replica.expire());
            exchange();
            String client = "client-" + random.nextInt(5);
            List<Long> errors = pods.stream().map(each -> each.error).toList();
            requests.add(new Request(millis, errors, pod.number, client, pod.limit.test(client)));
            exchange();
        }
        pods.forEach(pod -> pod.replica.close());
        return requests;
    }

    private void exchange() {
        for (Pod from : pods) {
            List<byte[]> pushes = List.copyOf(from.pushes);
            from.pushes.clear();
            for (Pod to : pods) {
                if (to != from) {
                    pushes.forEach(to.replica::receive);
                    from.replica.deltasSince(to.replica.version()).forEach(to.replica::receive);
                }
            }
        }
    }
}
