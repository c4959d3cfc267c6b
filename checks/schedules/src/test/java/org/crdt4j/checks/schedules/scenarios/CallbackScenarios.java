// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedBoundedCounter;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.TakeResult;

/** Threads that write, beside listeners, sinks and threads that wait for a change. */
final class CallbackScenarios {

    private CallbackScenarios() {}

    /** A listener gets each change once and in order, from its first value on, and no two calls overlap. */
    static Plan listeners(Random random) {
        boolean byPrefix = random.nextBoolean();
        boolean writesBack = random.nextInt(3) == 0;
        boolean hasExecutor = random.nextInt(3) == 0;
        boolean hasOther = random.nextBoolean();
        List<byte[]> pushed =
                Replicas.pushes(Replicas.open(2), peer -> peer.counter("c").increment(1000));
        return new Plan("prefix=" + byPrefix + " writesBack=" + writesBack + " executor=" + hasExecutor, threads -> {
            ExecutorService pool = Executors.newFixedThreadPool(2);
            Replica replica = (hasExecutor ? Replicas.builder(1).listenerExecutor(pool) : Replicas.builder(1)).open();
            ReplicatedCounter counter = replica.counter("c");
            Subscription other = hasOther ? counter.onChange(change -> {}) : () -> {};
            Hearing hearing = new Hearing(
                    1111 + (writesBack ? 10_000 : 0), writesBack ? () -> counter.increment(10_000) : () -> {});
            Consumer<ObjectChange<?>> listener = event -> {
                var change = (ValueChange<?>) event.change();
                hearing.hear(((Number) change.before()).longValue(), ((Number) change.after()).longValue());
            };
            threads.together(
                    () -> {
                        counter.increment(1);
                        replica.update(tx -> tx.counter("c").increment(10));
                    },
                    () -> {
                        pushed.forEach(replica::receive);
                        other.close();
                        counter.increment(100);
                    },
                    () -> {
                        if (byPrefix) {
                            replica.onChange(
                                    "c",
                                    all -> hearing.hear(-1L, ((Number) all.getOrDefault("c", 0L)).longValue()),
                                    listener);
                        } else {
                            counter.onChange(first -> hearing.hear(-1L, first), listener);
                        }
                    });
            try (replica) {
                hearing.check();
            } finally {
                pool.shutdown();
            }
            assertEquals(0L, replica.stats().listenerFailures(), "failures");
        });
    }

    /** A listener that is added beside the first read of a deleted object hears the next change. That read creates the live object. */
    static Plan firstListener(Random random) {
        boolean byPrefix = random.nextBoolean();
        return new Plan("prefix=" + byPrefix, threads -> {
            try (Replica replica = Replicas.open(1)) {
                var set = replica.operations("s", OpAddWinsSet.<Integer>type());
                set.update(live -> live.add(1));
                set.delete();
                AtomicInteger calls = new AtomicInteger();
                threads.together(set::value, () -> {
                    if (byPrefix) {
                        replica.onChange("s", _ -> calls.incrementAndGet());
                    } else {
                        set.onChange(_ -> calls.incrementAndGet());
                    }
                });
                set.update(live -> live.add(2));
                assertEquals(1, calls.get(), "calls");
            }
        });
    }

    /** Follows the values of a counter that a listener gets. */
    private static final class Hearing {
        private final long total;
        private final Runnable inFirstCall;
        private final AtomicLong heard = new AtomicLong(-1);
        private final AtomicInteger inside = new AtomicInteger();
        private final CountDownLatch complete = new CountDownLatch(1);
        private final List<String> faults = new CopyOnWriteArrayList<>();

        Hearing(long total, Runnable inFirstCall) {
            this.total = total;
            this.inFirstCall = inFirstCall;
        }

        void hear(long before, long after) {
            if (inside.incrementAndGet() != 1 || heard.getAndSet(after) != before) {
                faults.add(before + " to " + after);
            }
            if (before == -1) {
                inFirstCall.run();
            }
            inside.decrementAndGet();
            if (after == total) {
                complete.countDown();
            }
        }

        void check() throws InterruptedException {
            boolean isComplete = complete.await(Replicas.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertTrue(isComplete, "a change was not reported: heard " + heard + " of " + total);
            assertEquals(List.of(), faults, "calls out of order");
        }
    }

    /** Two replicas push to each other while both write. Each sink gets all events in order, and nothing hangs. */
    static Plan sinks(Random random) {
        boolean listens = random.nextBoolean();
        return new Plan("listens=" + listens, threads -> {
            Replica a = Replicas.open(1);
            Replica b = Replicas.open(2);
            List<Long> numbers = new CopyOnWriteArrayList<>();
            a.onPush(b::receive);
            b.onPush(a::receive);
            a.parts().onLocalEvent(event -> numbers.add(event.last()));
            if (listens) {
                a.onChange("", change -> b.set("s").size());
                b.onChange("", change -> a.set("s").size());
            }
            threads.together(
                    () -> {
                        a.set("s").add(1);
                        assertTrue(a.listenerCalls().awaitPushes(Replicas.LIMIT), "no push");
                        assertTrue(b.set("s").contains(1), "awaitPushes returned early");
                    },
                    () -> a.set("s").add(2),
                    () -> b.set("s").add(3));
            assertTrue(
                    a.listenerCalls().awaitPushes(Replicas.LIMIT)
                            && b.listenerCalls().awaitPushes(Replicas.LIMIT),
                    "no push");
            assertEquals(Set.of(1, 2, 3), a.set("s").value(), "at a");
            assertEquals(Set.of(1, 2, 3), b.set("s").value(), "at b");
            assertEquals(List.of(1L, 2L), numbers, "events");
            a.close();
            b.close();
        });
    }

    /** A wait ends with true when its events arrive, in any order, and the waiter then reads them. */
    static Plan await(Random random) {
        Replica peer = Replicas.open(2);
        List<byte[]> pushed = new ArrayList<>(Replicas.pushes(peer, r -> {
            r.set("s").add(1);
            r.counter("c").increment();
        }));
        boolean byState = random.nextBoolean();
        if (byState) {
            pushed.set(1, peer.deltasSince(VersionVector.empty()).get(0));
            pushed.addAll(peer.deltasSince(VersionVector.empty()));
        }
        Collections.shuffle(pushed, random);
        ReadToken token = peer.readToken();
        VersionVector version = peer.version();
        int way = random.nextInt(3);
        return new Plan("way=" + way + " byState=" + byState, threads -> {
            Replica replica = Replicas.open(1);
            ReplicatedSet<Integer> set = replica.set("s");
            threads.together(
                    () -> {
                        boolean isThere = way == 0
                                ? replica.await(token, Replicas.LIMIT)
                                : way == 1
                                        ? replica.await(version, Replicas.LIMIT)
                                        : replica.awaitAsync(token, Replicas.LIMIT)
                                                .get();
                        assertTrue(isThere, "a wake-up is lost");
                        assertTrue(
                                set.contains(1) && replica.counter("c").value() == 1, "await returned before the data");
                    },
                    () -> {
                        replica.receive(pushed.get(0));
                        boolean hasSeen = set.contains(1);
                        ReadToken own = replica.readToken();
                        assertTrue(
                                !hasSeen || !Replicas.open(3).await(own, Duration.ZERO), "a token lacks what was read");
                    },
                    () -> pushed.subList(1, pushed.size()).forEach(replica::receive));
            assertEquals(0, replica.stats().waiting(), "waiters");
        });
    }

    /** Three buyers at two replicas never get more than there is, and none is refused while there is enough. */
    static Plan rights(Random random) {
        int stock = 3 + random.nextInt(4);
        int here = random.nextInt(stock + 1);
        boolean decrements = random.nextBoolean();
        return new Plan("stock=" + stock + " here=" + here + " decrements=" + decrements, threads -> {
            Replica a = Replicas.open(1);
            Replica b = Replicas.open(2);
            a.onPush(b::receive);
            b.onPush(a::receive);
            a.boundedCounter("n").increment(here);
            b.boundedCounter("n").increment(stock - here);
            AtomicInteger sold = new AtomicInteger();
            BiFunction<Replica, Boolean, Task> buyer = (at, isLocal) -> () -> {
                ReplicatedBoundedCounter counter = at.boundedCounter("n");
                try {
                    if (isLocal) {
                        counter.decrement(2);
                        sold.addAndGet(2);
                    } else {
                        TakeResult result = counter.take(2, Replicas.LIMIT);
                        assertTrue(result != TakeResult.TIMED_OUT, "timed out");
                        sold.addAndGet(result == TakeResult.TAKEN ? 2 : 0);
                    }
                } catch (InsufficientRightsException refused) {
                    assertTrue(isLocal, refused.toString());
                }
                assertTrue(counter.value() >= 0 && counter.ownRights().signum() >= 0, "below zero");
            };
            threads.together(buyer.apply(a, false), buyer.apply(a, decrements), buyer.apply(b, false));
            assertTrue(
                    a.listenerCalls().awaitPushes(Replicas.LIMIT)
                            && b.listenerCalls().awaitPushes(Replicas.LIMIT),
                    "no push");
            assertTrue(sold.get() <= stock && (decrements || sold.get() == stock / 2 * 2), "sold " + sold);
            assertEquals((long) stock - sold.get(), a.boundedCounter("n").value(), "left at a");
            assertEquals((long) stock - sold.get(), b.boundedCounter("n").value(), "left at b");
        });
    }
}
