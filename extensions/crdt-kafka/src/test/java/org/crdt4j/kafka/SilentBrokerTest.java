// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Each of three brokers goes silent in turn, in real time. The library, Kafka's clients and the brokers have their default timeouts. Starting
 * three brokers takes long, so all steps share them.
 */
@Isolated
@Tag("long")
@Tag("faults")
@DisabledOnOs(OS.WINDOWS)
final class SilentBrokerTest {

    private static final int SHARDS_IN_A_STEP = 12;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /* The manual asks for this much time between SIGTERM and SIGKILL. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(45);

    private final ExecutorService requests = Executors.newCachedThreadPool();
    private final Map<String, Set<Long>> confirmed = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();

    @Test
    void silentBroker_failsNoRequest_andLosesNoConfirmedWrite(@TempDir Path folder) throws Exception {
        try (BrokerProcesses brokers = BrokerProcesses.withDefaults(folder);
                Admin admin = Admin.create(brokers.properties())) {
            brokers.startAll(admin);
            try (KafkaObjects shop = open(brokers, "writer")) {
                Deque<String> unused = oneNameForEachShard(shop);
                List<String> open = take(unused);
                for (int broker = 0; broker < BrokerProcesses.COUNT; broker++) {
                    writeEach(shop, open, "before broker " + broker + " is silent");
                    BrokerProcesses.awaitBalance(admin, List.of("shop.changes", "shop.states"));
                    List<String> openAndClosed = new ArrayList<>(open);
                    openAndClosed.addAll(take(unused));
                    brokers.pause(broker);
                    writeEach(shop, openAndClosed, "when broker " + broker + " goes silent");
                    writeEach(shop, openAndClosed, "while broker " + broker + " is silent");
                    brokers.resume(broker);
                    writeEach(shop, openAndClosed, "when broker " + broker + " returns");
                }
            }
            assertEquals(List.of(), List.copyOf(problems));
            KafkaObjects successor = open(brokers, "successor");
            confirmed.forEach((name, written) ->
                    assertEquals(written, successor.<Long>set(name).elements(), name));
            closeWhileAllAreSilent(brokers, successor);
        } finally {
            requests.shutdownNow();
        }
    }

    private static KafkaObjects open(BrokerProcesses brokers, String instance) {
        return KafkaObjects.builder("shop", brokers.properties())
                .instance(instance)
                .open();
    }

    private static Deque<String> oneNameForEachShard(KafkaObjects shop) {
        Map<Integer, String> names = new TreeMap<>();
        IntStream.range(0, 1_000).mapToObj(each -> "cart/" + each).forEach(name -> names.put(shop.shardOf(name), name));
        return new ArrayDeque<>(names.values());
    }

    private static List<String> take(Deque<String> unused) {
        return Stream.generate(unused::remove).limit(SHARDS_IN_A_STEP).toList();
    }

    private void writeEach(KafkaObjects shop, List<String> names, String step) throws Exception {
        List<Callable<Long>> writes = new ArrayList<>();
        names.forEach(name -> writes.add(() -> write(shop, name, step)));
        List<Long> seconds = new ArrayList<>();
        for (Future<Long> done : requests.invokeAll(writes)) {
            seconds.add(done.get());
        }
        System.out.println("Seconds until each write is confirmed " + step + ": " + seconds);
        if (Collections.max(seconds) >= PATIENCE.toSeconds()) {
            problems.add("a request takes " + Collections.max(seconds) + " s " + step);
        }
    }

    /** Returns the seconds that the request has taken, including the opening of its shard. */
    private long write(KafkaObjects shop, String name, String step) throws InterruptedException {
        long start = System.nanoTime();
        long number = numbers.incrementAndGet();
        try {
            shop.confirm(() -> shop.<Long>set(name).add(number)).get(2, TimeUnit.MINUTES);
            confirmed
                    .computeIfAbsent(name, any -> ConcurrentHashMap.newKeySet())
                    .add(number);
        } catch (KafkaObjectsException | ExecutionException | TimeoutException failure) {
            problems.add(name + " fails " + step + ": " + failure);
        }
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
    }

    private void closeWhileAllAreSilent(BrokerProcesses brokers, KafkaObjects shop) throws Exception {
        for (int broker = 0; broker < BrokerProcesses.COUNT; broker++) {
            brokers.pause(broker);
        }
        try (Logged log = new Logged("'shop' has had no answer")) {
            shop.<Long>set(confirmed.keySet().iterator().next()).add(0L);
            long start = System.nanoTime();
            assertThrows(KafkaObjectsException.class, shop::close);
            Duration closing = Duration.ofNanos(System.nanoTime() - start);
            System.out.println("Seconds until close has reported the loss: " + closing.toSeconds());
            assertTrue(closing.compareTo(GRACE_PERIOD) < 0, closing::toString);
            assertFalse(log.lines().isEmpty(), "the log names the outage");
        }
    }
}
