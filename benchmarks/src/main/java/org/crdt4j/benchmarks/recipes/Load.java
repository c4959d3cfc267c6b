// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.recipes;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * The data and the requests of one pod. Each kind of call has its own thread, and is due at random times that do not depend on the
 * answers. Each answer after the warm-up is checked.
 */
final class Load {

    /** The measured calls. */
    enum Call {
        ALLOW,
        IS_ONLINE,
        IS_REVOKED,
        /** The floor of {@code allow}. It is made rarely, so that it adds little load. */
        PUT
    }

    /**
     * The nanoseconds of one kind of call.
     *
     * @param own how long the calls have taken
     * @param afterEnds the delays, from when a request was due, of those that {@linkplain Extent#followsAnEnd follow the end of a window}
     * @param others the delays of all other requests
     */
    record Times(Histogram own, Histogram afterEnds, Histogram others) {
        Times() {
            this(histogram(), histogram(), histogram());
        }

        List<Histogram> all() {
            return List.of(own, afterEnds, others);
        }

        private static Histogram histogram() {
            return new Histogram(TimeUnit.HOURS.toNanos(1), 3);
        }
    }

    private record Request(String key, boolean answer) {}

    /* The tokens expire evenly over this time, and new ones replace them at the same rate. */
    private static final Duration TOKEN_LIFE = Duration.ofHours(1);

    /* The second half of the users leave in turn after this time, and new ones replace them. */
    private static final Duration VISIT = Duration.ofMinutes(4);

    private final Jobs jobs;
    private final Extent extent;
    private final int pod;

    Load(Jobs jobs, Extent extent, int pod) {
        this.jobs = jobs;
        this.extent = extent;
        this.pod = pod;
    }

    /** Connects this pod's share of the users, and revokes its share of the tokens. */
    void fill() throws InterruptedException {
        for (int user = pod; user < extent.users(); user += Extent.PODS) {
            jobs.connected(user(user));
            pace(user);
        }
        for (int token = pod; token < extent.tokens(); token += Extent.PODS) {
            Duration life = TOKEN_LIFE.multipliedBy(token + 1L).dividedBy(extent.tokens());
            jobs.revoke(token(token), Instant.now().plus(life));
            pace(token);
        }
    }

    /* A pod that wrote at full speed would leave its peers behind, and its heartbeats would wait behind those writes. */
    private void pace(int item) throws InterruptedException {
        if (item / Extent.PODS % 1_000 == 0) {
            jobs.awaitPeers();
        }
    }

    /** Makes all requests of a run that begins at a reading of {@link System#nanoTime}. */
    Map<Call, Times> run(long start) {
        Map<Call, CompletableFuture<Times>> calls = Map.of(
                Call.ALLOW, inThread(() -> measure(Call.ALLOW, start, this::anyClient, jobs::allow)),
                Call.IS_ONLINE, inThread(() -> measure(Call.IS_ONLINE, start, this::anyUser, jobs::isOnline)),
                Call.IS_REVOKED, inThread(() -> measure(Call.IS_REVOKED, start, this::anyToken, jobs::isRevoked)),
                Call.PUT, inThread(() -> measure(Call.PUT, start, this::anyClient, this::put)));
        List<CompletableFuture<?>> churn = List.of(
                inThread(() -> replace(start, extent.users() / 2, VISIT, this::replaceUser)),
                inThread(() -> replace(start, extent.tokens(), TOKEN_LIFE, this::replaceToken)));
        Map<Call, Times> times = new EnumMap<>(Call.class);
        calls.forEach((call, thread) -> times.put(call, thread.join()));
        churn.forEach(CompletableFuture::join);
        return times;
    }

    private Times measure(Call call, long start, Function<SplittableRandom, Request> requests, Predicate<String> job) {
        Times times = new Times();
        SplittableRandom random = new SplittableRandom(10L * pod + call.ordinal());
        double interval = 1e9 * Extent.PODS / extent.rate() * (call == Call.PUT ? 30 : 1);
        long warmUp = extent.warmUp().toNanos();
        schedule(start, () -> (long) (interval * random.nextExponential()), due -> {
            Request request = requests.apply(random);
            long before = System.nanoTime();
            boolean answer = job.test(request.key());
            long after = System.nanoTime();
            if (due >= warmUp) {
                if (answer != request.answer()) {
                    throw new IllegalStateException(call + " has answered " + answer + " for " + request.key()
                            + ". On an overloaded machine, late heartbeats can cause that.");
                }
                times.own().recordValue(after - before);
                (extent.followsAnEnd(due) ? times.afterEnds() : times.others()).recordValue(after - start - due);
            }
        });
        return times;
    }

    private boolean put(String key) {
        jobs.put(key);
        return true;
    }

    private Request anyClient(SplittableRandom random) {
        int client = random.nextInt(extent.clients());
        return new Request("10." + (client >> 16) + "." + (client >> 8 & 255) + "." + (client & 255), true);
    }

    /* Half of the requests ask for a user who stays, and half for one who never comes. */
    private Request anyUser(SplittableRandom random) {
        int user = random.nextInt(extent.users() / 2);
        return random.nextBoolean() ? new Request(user(user), true) : new Request(user(-1 - user), false);
    }

    /* Half of the requests ask for a token whose revocation outlasts the run, and half for a valid one. */
    private Request anyToken(SplittableRandom random) {
        int token = random.nextInt(extent.tokens() / 2, extent.tokens());
        return random.nextBoolean() ? new Request(token(token), true) : new Request(token(-token), false);
    }

    /* Replaces this pod's share of some items once in each period, and returns how many it has replaced. */
    private int replace(long start, int items, Duration period, IntConsumer replacement) {
        int[] replaced = {0};
        long interval = period.toNanos() * Extent.PODS / items;
        schedule(start, () -> interval, due -> replacement.accept(replaced[0]++));
        return replaced[0];
    }

    private void replaceUser(int turn) {
        int half = Math.floorDiv(extent.users() / 2 + Extent.PODS - 1, Extent.PODS);
        jobs.disconnected(user((half + turn) * Extent.PODS + pod));
        jobs.connected(user((extent.users() + turn) * Extent.PODS + pod));
    }

    private void replaceToken(int turn) {
        jobs.revoke(
                token(extent.tokens() + turn * Extent.PODS + pod), Instant.now().plus(TOKEN_LIFE));
    }

    /* Gives the action the nanoseconds from the start to the time at which it was due. */
    private void schedule(long start, Supplier<Long> intervals, LongConsumer action) {
        long length = extent.length().toNanos();
        for (long due = intervals.get(); due < length; due += intervals.get()) {
            while (start + due - System.nanoTime() > 0) {
                LockSupport.parkNanos(start + due - System.nanoTime());
            }
            action.accept(due);
        }
    }

    private static <T> CompletableFuture<T> inThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task, "requests").start());
    }

    private static String user(int number) {
        return "user-" + number;
    }

    private static String token(int number) {
        SplittableRandom random = new SplittableRandom(number);
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }
}
