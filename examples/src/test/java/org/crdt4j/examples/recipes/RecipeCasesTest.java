// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.examples.recipes.Leaderboard.Score;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the cases that the pages of the recipes describe, with many threads and with listeners that throw. */
final class RecipeCasesTest {

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int THREADS = 8;

    private final Nodes time = new Nodes();
    private final InstantSource clock = time.clock;
    private final Replica one = time.builder("one").open();
    private final Replica two = time.builder("two").open();

    @AfterEach
    void closeReplicas() {
        one.close();
        two.close();
    }

    @Test
    void presence_reportsAUserWithSeveralTabsOnce_evenIfTheListenerIsLate() {
        Deque<Runnable> calls = new ArrayDeque<>();
        try (Replica late = time.builder("late").listenerExecutor(calls::add).open()) {
            List<String> heard = new ArrayList<>();
            new PresenceWatcher(late, (user, isOnline) -> heard.add(user + " " + isOnline));
            Presence first = new Presence(late, LEASE);
            Presence second = new Presence(late, LEASE);
            first.connected("ann", "a");
            first.connected("ann", "b");
            second.connected("ann", "c");
            first.disconnected("ann", "a");
            first.disconnected("ann", "a");
            second.disconnected("ann", "c");
            assertTrue(second.isOnline("ann"));
            first.disconnected("ann", "b");
            assertFalse(second.isOnline("ann"));
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
            assertEquals(List.of("ann true", "ann false"), heard);
        }
    }

    @Test
    void presence_reportsAllUsersOfAKilledPod_toAListenerThatThrows() {
        Presence presence = new Presence(one, LEASE);
        List.of("ann", "bob", "cem").forEach(user -> presence.connected(user, "tab"));
        exchange();
        List<String> heard = new ArrayList<>();
        try (CapturedLog log = new CapturedLog(PresenceWatcher.class.getName())) {
            new PresenceWatcher(two, (user, isOnline) -> {
                heard.add(user + " " + isOnline);
                if (user.equals("bob")) {
                    throw new AssertionError("no socket is known");
                }
                throw new IllegalStateException("the socket is closed");
            });
            pass(LEASE);
            assertEquals(6, log.with("has failed").size());
        }
        Collections.sort(heard);
        assertEquals(List.of("ann false", "ann true", "bob false", "bob true", "cem false", "cem true"), heard);
        pass(Duration.ofHours(1));
        new Presence(two, LEASE).heartbeat();
        assertTrue(two.multiMap(Presence.USERS).isEmpty());
    }

    @Test
    void presence_afterAPartitionOfHours_reportsNoLeaveOfAConnectedUser() {
        Presence atOne = new Presence(one, LEASE);
        Presence atTwo = new Presence(two, LEASE);
        atOne.connected("ann", "tab");
        exchange();
        List<String> heard = new ArrayList<>();
        new PresenceWatcher(one, (user, isOnline) -> heard.add(user + " " + isOnline));
        for (int beat = 0; beat < 400; beat++) {
            pass(Duration.ofSeconds(10));
            atOne.heartbeat();
            atTwo.heartbeat();
        }
        assertTrue(two.multiMap(Presence.USERS).isEmpty());
        exchange();
        assertTrue(atTwo.isOnline("ann"));
        assertEquals(List.of("ann true"), heard);
    }

    @Test
    void presence_repairsAWrongRemoval_inTheNextHeartbeat() {
        Presence presence = new Presence(one, LEASE);
        presence.connected("ann", "tab");
        exchange();
        two.multiMap(Presence.USERS).clear();
        exchange();
        assertFalse(presence.isOnline("ann"));
        presence.heartbeat();
        assertTrue(presence.isOnline("ann"));
    }

    @Test
    void presence_ofManyThreads_endsWithTheOpenConnections() throws Exception {
        Presence presence = new Presence(one, LEASE);
        Map<String, Integer> balance = new ConcurrentHashMap<>();
        new PresenceWatcher(one, (user, isOnline) -> balance.merge(user, isOnline ? 1 : -1, Integer::sum));
        inThreads(thread -> {
            presence.connected("ann", "own-" + thread);
            for (int round = 0; round < 50; round++) {
                presence.connected("bob", "tab-" + thread);
                presence.heartbeat();
                assertTrue(presence.isOnline("bob"));
                presence.disconnected("bob", "tab-" + thread);
            }
        });
        assertEquals(Set.of("ann"), presence.online());
        Await.until("the listener has heard all", () -> balance.equals(Map.of("ann", 1, "bob", 0)));
    }

    @Test
    void rateLimit_ofManyThreads_letsExactlyTheLimitPass() throws Exception {
        RateLimit limit = new RateLimit(one, clock, "api", 150, MINUTE);
        AtomicInteger passed = new AtomicInteger();
        inThreads(thread -> passed.addAndGet(requests(limit, 50)));
        assertEquals(150, passed.get());
    }

    @ParameterizedTest
    @CsvSource({"1, PT1S", "100, PT1M", "7, PT24H"})
    void rateLimit_inAPartition_letsEachSidePassTheLimit(int most, Duration window) {
        RateLimit atOne = new RateLimit(one, clock, "api", most, window);
        RateLimit atTwo = new RateLimit(two, clock, "api", most, window);
        assertEquals(2 * most, requests(atOne, most + 5) + requests(atTwo, most + 5));

        time.pass(window); // the next window begins on time, although nothing has expired yet
        assertEquals(most, requests(atOne, most + 5));
        exchange();
        assertEquals(0, requests(atTwo, 5));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, -30})
    void rateLimit_neverRefusesASteadyClient_whoChangesToAPodWithAnotherClock(int secondsAhead) {
        InstantSource wrong = InstantSource.offset(clock, Duration.ofSeconds(secondsAhead));
        RateLimit atOne = new RateLimit(one, clock, "api", 21, MINUTE);
        RateLimit atTwo = new RateLimit(two, wrong, "api", 21, MINUTE);
        for (int request = 0; request < 100; request++) {
            assertTrue((request / 10 % 3 == 0 ? atOne : atTwo).allow("ann"), "request " + request);
            exchange();
            pass(Duration.ofSeconds(3));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rateLimit_sharesItsCounts_withAPodThatHasTheOldClass(boolean oldBegins) {
        RateLimit fresh = new RateLimit(one, clock, "api", 7, MINUTE);
        RateLimitWithoutSpread old = new RateLimitWithoutSpread(two, clock, "api", 7, MINUTE);
        for (int window = 0; window < 3; window++) {
            for (int request = 0; request < 10; request++) {
                boolean passes = (request % 2 == 0) == oldBegins ? old.allow("ann") : fresh.allow("ann");
                assertEquals(request < 7, passes, "request " + request + " of window " + window);
                exchange();
                pass(Duration.ofSeconds(6));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 30, 40})
    void rateLimit_holdsUntilTheEndOfAWindow_thatAClockHasProlonged(int secondsBack) {
        AtomicInteger error = new AtomicInteger();
        InstantSource wrong = () -> clock.instant().minusSeconds(error.get());
        RateLimit atOne = new RateLimit(one, wrong, "api", 5, MINUTE);
        RateLimit atTwo = new RateLimit(two, wrong, "api", 5, MINUTE);
        pass(Duration.ofSeconds(10));
        assertEquals(1, requests(atOne, 1));
        pass(Duration.ofSeconds(30));
        error.set(secondsBack);
        assertEquals(4, requests(atOne, 9));
        exchange();

        pass(Duration.ofSeconds(19 + secondsBack));
        assertEquals(0, requests(atOne, 3) + requests(atTwo, 3));
        pass(Duration.ofSeconds(1));
        assertEquals(5, requests(atTwo, 9));
    }

    @Test
    void rateLimit_takesNoCountOfAnEndedWindow_whenAClockReturnsToIt() {
        AtomicInteger error = new AtomicInteger();
        RateLimit limit = new RateLimit(one, () -> clock.instant().minusSeconds(error.get()), "api", 5, MINUTE);
        assertEquals(5, requests(limit, 9));
        pass(MINUTE);
        assertEquals(1, one.expiringMap("rate/api/counts").size(), "the count outlasts its window");
        error.set(60);
        assertEquals(5, requests(limit, 9));
    }

    @Test
    void rateLimit_holdsInAWindow_thatBeginsAgainAfterAClockWasSetBack() {
        AtomicInteger error = new AtomicInteger();
        RateLimit limit = new RateLimit(one, () -> clock.instant().minusSeconds(error.get()), "api", 5, MINUTE);
        pass(Duration.ofSeconds(65));
        assertTrue(limit.allow("bob"));
        error.set(10);
        assertTrue(limit.allow("bob"));
        pass(Duration.ofSeconds(5));
        assertEquals(5, requests(limit, 9));
        pass(Duration.ofSeconds(59));
        assertEquals(0, requests(limit, 3));
    }

    @Test
    void rateLimit_keepsItsCounts_whenAPodWithAFastClockEndsItsWindow() {
        RateLimit limit = new RateLimit(one, clock, "api", 5, MINUTE);
        assertEquals(5, requests(limit, 9));
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica peer = time.builder("peer").storage(storage).open()) {
            one.deltasSince(peer.version()).forEach(peer::receive);
        }
        InstantSource fast = InstantSource.offset(clock, MINUTE.multipliedBy(2));
        try (Replica peer = time.builder("peer").time(fast).storage(storage).open()) {
            peer.expire();
            peer.deltasSince(one.version()).forEach(one::receive);
        }
        assertTrue(one.expiringMap("rate/api/windows").isEmpty());

        assertEquals(0, requests(limit, 3));
        assertTrue(limit.allow("bob"));
        exchange();
        assertEquals(0, requests(new RateLimit(two, clock, "api", 5, MINUTE), 3));
    }

    @Test
    void rateLimit_takesAWindowOf366Days_andRefusesALongerOne() {
        InstantSource fromZero = InstantSource.offset(clock, Duration.ofMillis(-clock.millis()));
        RateLimit tooLong = new RateLimit(one, fromZero, "api", 2, Duration.ofDays(367));
        assertThrows(IllegalArgumentException.class, () -> tooLong.allow("ann"));
        assertEquals(Set.of(), one.names());

        RateLimit limit = new RateLimit(one, fromZero, "api", 2, Duration.ofDays(366));
        assertEquals(2, requests(limit, 3));
        pass(Duration.ofDays(366).minusMillis(1));
        assertEquals(0, requests(limit, 3));
    }

    @ParameterizedTest
    @CsvSource({"9999, true", "11000, false"})
    void presence_outlastsAPause_ofTwoThirdsOfTheLease(long pauseMillis, boolean staysOnline) {
        Presence observer = new Presence(two, Duration.ofDays(1));
        new Presence(one, LEASE).connected("ann", "tab");
        exchange();
        pass(LEASE.dividedBy(3).plusMillis(pauseMillis)); // the pause begins when a heartbeat is due
        assertEquals(staysOnline, observer.isOnline("ann"));
    }

    @Test
    void registry_showsTheNewAddress_whileTheOldProcessStillRunsWithAClockAhead() {
        InstantSource ahead = InstantSource.offset(clock, Duration.ofSeconds(30));
        ServiceRegistry old = new ServiceRegistry(one, ahead, "billing", LEASE);
        ServiceRegistry fresh = new ServiceRegistry(two, clock, "billing", LEASE);
        old.register("billing-0", "old:1");
        exchange();
        fresh.register("billing-0", "new:1");
        old.heartbeat();
        exchange();
        assertEquals(Map.of("billing-0", "new:1"), old.instances());
        old.close();
        exchange();
        assertEquals(Map.of("billing-0", "new:1"), fresh.instances());

        pass(LEASE.minusMillis(1));
        assertEquals(Map.of("billing-0", "new:1"), old.instances());
        pass(Duration.ofMillis(1));
        assertEquals(Map.of(), old.instances());
    }

    @Test
    void registry_ofManyThreads_keepsEachInstance() throws Exception {
        ServiceRegistry registry = new ServiceRegistry(one, clock, "billing", LEASE);
        inThreads(thread -> IntStream.range(0, 10).forEach(port -> {
            registry.register("instance-" + thread, "host:" + port);
            registry.heartbeat();
        }));
        assertEquals(
                Collections.nCopies(THREADS, "host:9"),
                List.copyOf(registry.instances().values()));
    }

    @Test
    void denyList_keepsTheLongestRevocation_andThenDropsIt() throws Exception {
        DenyList list = new DenyList(one, clock, MINUTE);
        inThreads(thread -> list.revoke("token", clock.instant().plus(Duration.ofDays(thread))));
        list.revoke("token", Instant.EPOCH);
        list.revoke("expired", Instant.EPOCH);
        assertFalse(list.isRevoked("expired"));
        pass(Duration.ofDays(THREADS - 1).plusSeconds(59));
        assertTrue(list.isRevoked("token"));
        pass(Duration.ofSeconds(1));
        assertEquals(Set.of(), one.names());
    }

    @Test
    void leaderboard_countsEachEventOnce_withManyThreadsTwoPodsAndAListenerThatThrows() throws Exception {
        Instant until = clock.instant().plus(MINUTE);
        new Leaderboard(two, clock, "game", 2, top -> {}).add("event-0", "player-0", 1, until);
        try (CapturedLog log = new CapturedLog();
                Leaderboard board = new Leaderboard(one, clock, "game", 2, top -> {
                    throw new IllegalStateException("the socket is closed");
                })) {
            inThreads(thread -> IntStream.range(0, 31)
                    .forEach(event -> board.add("event-" + event, "player-" + event % 3, 1, until)));
            exchange();
            List<Score> expected = List.of(new Score("player-0", 11), new Score("player-1", 10));
            Await.until("the sums", () -> board.top().equals(expected));
            assertTrue(one.stats().listenerFailures() > 0, log::toString);
            try (Leaderboard later = new Leaderboard(two, clock, "game", 2, top -> {
                throw new IllegalStateException("the first call fails too");
            })) {
                assertEquals(expected, later.top());
                later.add("another", "player-2", 5, until);
                assertEquals(new Score("player-2", 15), later.top().get(0));
            }
            pass(MINUTE);
            assertFalse(board.add("event-0", "player-0", 1, until));
            Await.until("an empty board", () -> board.top().isEmpty());
        }
    }

    @Test
    void badArguments_areRefused_andChangeNothing() {
        Instant tooLate = clock.instant().plus(Duration.ofDays(367));
        Class<IllegalArgumentException> refusal = IllegalArgumentException.class;
        assertThrows(refusal, () -> new Presence(one, Duration.ZERO));
        assertThrows(refusal, () -> new RateLimit(one, clock, "api", 1, Duration.ZERO));
        assertThrows(refusal, () -> new RateLimit(one, clock, "api", -1, MINUTE));
        assertThrows(refusal, () -> new ServiceRegistry(one, clock, "billing", LEASE).register("a", ""));
        assertThrows(refusal, () -> new ServiceRegistry(one, clock, "billing", Duration.ZERO).register("a", "b"));
        assertThrows(refusal, () -> new DenyList(one, clock, MINUTE.negated()));
        assertThrows(refusal, () -> new DenyList(one, clock, MINUTE).revoke("token", tooLate));
        assertThrows(refusal, () -> new Leaderboard(one, clock, "game", 0, top -> {}));
        assertThrows(refusal, () -> new Leaderboard(one, clock, "game", 1, top -> {}).add("e", "ann", 1, tooLate));
        assertEquals(Set.of(), one.names());
    }

    @Test
    void nameThatIsTooLong_isRefused_andDoesNotStopTheHeartbeats() {
        Presence presence = new Presence(one, LEASE);
        ServiceRegistry registry = new ServiceRegistry(one, clock, "billing", LEASE);
        String name = "x".repeat(2_000_000);
        assertThrows(LimitExceededException.class, () -> presence.connected(name, "tab"));
        assertThrows(LimitExceededException.class, () -> registry.register(name, "host:1"));
        presence.heartbeat();
        registry.heartbeat();
        assertEquals(Set.of(), presence.online());
        assertEquals(Map.of(), registry.instances());
    }

    private static int requests(RateLimit limit, int count) {
        return (int)
                IntStream.range(0, count).filter(request -> limit.allow("ann")).count();
    }

    private void exchange() {
        one.deltasSince(two.version()).forEach(two::receive);
        two.deltasSince(one.version()).forEach(one::receive);
    }

    private void pass(Duration duration) {
        time.pass(duration);
        one.expire();
        two.expire();
    }

    private static void inThreads(IntConsumer work) throws Exception {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Callable<Object>> tasks = IntStream.range(0, THREADS)
                    .mapToObj(thread -> Executors.callable(() -> work.accept(thread)))
                    .toList();
            for (Future<Object> result : threads.invokeAll(tasks, 2, TimeUnit.MINUTES)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
