// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the bytes and flushes that the pages of the recipes state, and prints them. */
final class RecipeCostsTest {

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Nodes nodes = new Nodes();

    @TempDir
    Path directory;

    @AfterEach
    void closeNodes() {
        nodes.close();
    }

    @Test
    void heartbeatOf3000IdleUsersOnThreePods_takesAtMost5kB() throws InterruptedException {
        List<Presence> pods = new ArrayList<>();
        for (int pod = 0; pod < 3; pod++) {
            GossipNode node = nodes.start(nodes.builder("pod-" + pod));
            assertTrue(node.awaitData(MINUTE) && node.awaitPeers(pod, MINUTE));
            pods.add(new Presence(node.replica(), LEASE));
        }
        IntStream.range(0, 3000).forEach(user -> pods.get(user % 3).connected("user-" + user, "tab"));
        nodes.awaitAllChanges();

        // The nodes also probe and compare in real time, so the median leaves out what a slow machine adds.
        List<Long> bytes = new ArrayList<>();
        for (int beat = 0; beat < 21; beat++) {
            nodes.pass(LEASE.dividedBy(3));
            long before = nodes.bytesSent();
            pods.forEach(Presence::heartbeat);
            nodes.awaitAllChanges();
            bytes.add(nodes.bytesSent() - before);
        }
        Collections.sort(bytes);
        System.out.println("presence, bytes of all nodes in a heartbeat: " + bytes);
        assertTrue(bytes.get(10) <= 5000, bytes::toString);
        pods.forEach(pod -> assertEquals(3000, pod.online().size()));
    }

    @Test
    void heartbeatOfAPodWith1000Users_takesOneFlush() {
        WatchedStorage storage = new WatchedStorage();
        try (Replica replica = nodes.builder("pod").storage(storage).open()) {
            Presence presence = new Presence(replica, LEASE);
            IntStream.range(0, 1000).forEach(user -> presence.connected("user-" + user, "tab"));
            AtomicInteger flushes = new AtomicInteger();
            AtomicBoolean isDirty = new AtomicBoolean(); // a storage skips a flush that has nothing to write
            storage.inAppend = () -> isDirty.set(true);
            storage.inForce = () -> flushes.addAndGet(isDirty.getAndSet(false) ? 1 : 0);
            for (int beat = 1; beat <= 20; beat++) {
                nodes.pass(LEASE.dividedBy(3));
                replica.expire();
                presence.heartbeat();
                assertEquals(beat, flushes.get());
            }
        }
    }

    @Test
    void rateLimit_holdsOnlyTheClientsOfTwoWindows() {
        try (Replica replica = nodes.builder("pod").open()) {
            RateLimit limit = new RateLimit(replica, nodes.clock, "api", 100, MINUTE);
            List<Long> sizes = new ArrayList<>();
            for (int minute = 0; minute < 10; minute++) {
                for (int client = 0; client < 200; client++) {
                    assertTrue(limit.allow("10.0." + minute + "." + client));
                }
                sizes.add(storedBytes(replica));
                nodes.pass(MINUTE);
                replica.expire();
            }
            nodes.pass(MINUTE);
            replica.expire();
            System.out.println("rate limit, stored bytes of 200 clients: " + sizes + ", then " + storedBytes(replica));
            assertTrue(sizes.get(9) < sizes.get(0) * 2.2 && sizes.get(9) < sizes.get(1) * 1.1, sizes::toString);
            assertTrue(storedBytes(replica) < 500);
            assertEquals(Set.of(), replica.names());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT10S", "PT1M", "PT24H"})
    void rateLimit_removesTheCountsOfAWindow_evenlyOverTheNext(Duration window) {
        try (Replica replica = nodes.builder("pod").open()) {
            RateLimit limit = new RateLimit(replica, nodes.clock, "api", 100, window);
            IntStream.range(0, 2000).forEach(client -> limit.allow("10.0." + client / 256 + "." + client % 256));
            ReplicatedExpiringMap<String, Long> counts = replica.expiringMap("rate/api/counts");
            List<Integer> removed = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                int before = counts.size();
                nodes.pass(window.dividedBy(20));
                replica.expire();
                removed.add(before - counts.size());
            }
            assertEquals(0, counts.size());
            assertTrue(Collections.max(removed) <= 200, removed::toString);
        }
    }

    @Test
    void rateLimit_writesItsWindowOnce_andSendsNothingForARefusal() {
        try (Replica replica = nodes.builder("pod").open()) {
            RateLimit limit = new RateLimit(replica, nodes.clock, "api", 100, MINUTE);
            assertTrue(limit.allow("ann"));
            List<byte[]> pushes = new ArrayList<>();
            replica.onPush(pushes::add);
            for (int request = 1; request < 200; request++) {
                nodes.pass(Duration.ofMillis(100));
                assertEquals(request < 100, limit.allow("ann"));
            }
            assertEquals(99, pushes.size());
            for (byte[] push : pushes) {
                String text = new String(push, StandardCharsets.ISO_8859_1);
                assertTrue(text.contains("rate/api/counts") && !text.contains("windows"), text);
            }
        }
    }

    @Test
    void registry_keepsNothingOfDeployments() {
        try (Replica replica = nodes.builder("pod").open()) {
            for (int deployment = 0; deployment < 500; deployment++) {
                ServiceRegistry registry = new ServiceRegistry(replica, nodes.clock, "billing", LEASE);
                registry.register("billing-" + deployment, "10.0.0.1:8080");
                if (deployment % 2 == 0) { // the others are killed
                    registry.close();
                }
                nodes.pass(LEASE);
                replica.expire();
            }
            System.out.println("registry, stored bytes after 500 instances: " + storedBytes(replica));
            assertTrue(storedBytes(replica) < 500);
        }
    }

    @Test
    void eachCall_sendsOneShortMessage_andStoresLittle() {
        Instant later = nodes.clock.instant().plusSeconds(3600);
        measure("presence", 200, 30, replica -> {
            Presence presence = new Presence(replica, LEASE);
            return key -> presence.connected(key, "tab");
        });
        measure("rate limit", 200, 130, replica -> new RateLimit(replica, nodes.clock, "api", 9, MINUTE)::allow);
        measure("registry", 250, 130, replica -> {
            ServiceRegistry registry = new ServiceRegistry(replica, nodes.clock, "billing", LEASE);
            return key -> registry.register(key, "10.0.0.1:8080");
        });
        measure("deny-list", 200, 80, replica -> {
            DenyList list = new DenyList(replica, nodes.clock, MINUTE);
            return key -> list.revoke(key, later);
        });
        measure("flags", 200, 60, replica -> key -> new FeatureFlags(replica, () -> true).set(key, "true"));
        measure("leaderboard", 200, 100, replica -> {
            Leaderboard board = new Leaderboard(replica, nodes.clock, "game", 10, top -> {});
            return key -> board.add(key, "player-007", 25, later);
        });
    }

    /* Makes 200 calls with different keys of ten characters. */
    private void measure(String recipe, int mostSent, int mostStored, Function<Replica, Consumer<String>> job) {
        try (Replica replica = nodes.builder("pod").open()) {
            Consumer<String> call = job.apply(replica);
            List<Integer> pushes = new ArrayList<>();
            replica.onPush(push -> pushes.add(push.length));
            IntStream.range(100_000, 100_200).forEach(key -> call.accept("key-" + key));
            int sent = pushes.stream().mapToInt(Integer::intValue).sum() / 200;
            long stored = storedBytes(replica) / 200;
            String figures = recipe + ": a call sends " + sent + " bytes, and stores " + stored;
            System.out.println(figures);
            assertEquals(200, pushes.size());
            assertTrue(sent <= mostSent && stored <= mostStored, figures);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readOfAFlag_doesNotWaitForAWriteThatHangsInTheStorage(boolean hangsInFlush) {
        WatchedStorage storage = new WatchedStorage();
        try (Replica replica = nodes.builder("pod").storage(storage).open()) {
            FeatureFlags flags = new FeatureFlags(replica, () -> true);
            List<String> read = new ArrayList<>();
            Runnable readOnAnotherThread =
                    () -> read.add(CompletableFuture.supplyAsync(() -> flags.get("theme", "none"))
                            .completeOnTimeout("the read has waited", 20, TimeUnit.SECONDS)
                            .join());
            storage.inAppend = hangsInFlush ? () -> {} : readOnAnotherThread;
            storage.inForce = hangsInFlush ? readOnAnotherThread : () -> {};
            replica.counter("other").increment(); // while there is no flag yet
            flags.set("theme", "dark");
            flags.set("theme", "light");
            storage.inAppend = () -> {};
            storage.inForce = () -> {};
            assertTrue(read.size() >= 3 && Set.of("none", "dark", "light").containsAll(read), read::toString);
        }
    }

    private long storedBytes(Replica replica) {
        Path file = directory.resolve("export");
        replica.exportTo(file);
        return file.toFile().length();
    }
}
