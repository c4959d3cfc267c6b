// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.faults.DeadlineScenarios;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the expiry of unopened spaces costs, and how it meets writers, failures and other processes. The tests start each round. */
@Tag("slow")
final class DeadlinesTest extends DeadlineScenarios {

    /* the clock of turns and inspections */
    private final AtomicLong systemMillis = new AtomicLong(1_000_000);

    /* The clock of the store is behind those of the processes, so each write counts from its own time. */
    @Override
    protected Store newStore() {
        return new MemoryStore(() -> Instant.EPOCH, new SplittableRandom(1));
    }

    private void round(Running process) {
        process.spaces().engine.dueSpaces.round(systemMillis::get);
        until(process.spaces().engine.dueSpaces::isIdle);
    }

    private CompletableFuture<Void> roundInBackground(Running process) {
        return CompletableFuture.runAsync(() -> round(process), task -> new Thread(task).start());
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(index -> prefix + index).toList();
    }

    @Test
    void round_loadsOnlyWhatIsDue_andWithoutWorkIsOneQuery() {
        abandonCarts(new Line(processes.store), this::withCarts, names("due/", 7));
        pass(SURELY_OVER);
        abandonCarts(new Line(processes.store), this::withCarts, names("idle/", 300));
        /* A notification during a load causes a read in the background, which could be counted for the second round. */
        Running server = processes.start(new Line(processes.store).deaf(), this::withCarts);

        round(server);
        assertEquals(7, server.spaces().stats().loads());
        names("due/", 7).forEach(name -> assertTrue(inStore(name).set("cart").isEmpty()));

        List<String> others = List.of("mark", "marks", "heads", "read", "feed", "append");
        List<Integer> calls = others.stream().map(server.line()::calls).toList();
        int queries = server.line().calls("marksBetween");
        round(server);
        assertEquals(queries + 1, server.line().calls("marksBetween"));
        assertEquals(calls, others.stream().map(server.line()::calls).toList());
    }

    @Test
    void deadline_isStoredByTheCommitOfItsChange() {
        Running server = processes.start(this::withCarts);
        Space ann = server.space("ann");
        stored(ann, () -> ann.counter("visits").increment());
        assertEquals(List.of(), deadlinesOf("ann"));
        int marks = server.line().calls("mark");
        Line.Held commit = server.line().holdAfter("append");

        ann.expiringMap("codes").put("login", "4711", DAY);

        commit.awaitArrival();
        assertEquals(1, deadlinesOf("ann").size());
        assertEquals(marks, server.line().calls("mark"));
    }

    /** Lets a process store a change and then stop, so that it never records the age of that change. */
    private void killAfterAChange(Running process) {
        Line.Held commit = process.line().holdAfter("append");
        process.space("ann").set("cart").add("tea");
        commit.awaitArrival();
    }

    @Test
    void cartOfAKilledProcess_countsFromItsChange_alsoIfItIsLoadedLater() {
        killAfterAChange(processes.start(this::withCarts));
        pass(TIME_TO_LIVE.minus(DAY));
        Running server = processes.start(this::withCarts);
        assertEquals(1, server.space("ann").set("cart").size());

        pass(DAY.multipliedBy(4));
        round(server);

        assertEquals(0, inStore("ann").set("cart").size());
    }

    @Test
    void cartOfAKilledProcess_getsItsDeadlineAtTheVisitForAnEarlierChange() {
        UnaryOperator<SpacesBuilder> settings = builder -> timed(builder).timeToLive("cart", Duration.ofMinutes(4));
        abandonCarts(new Line(processes.store), settings, List.of("ann"));
        pass(Duration.ofSeconds(60));
        killAfterAChange(processes.start(settings));
        pass(Duration.ofSeconds(200));
        Running server = processes.start(settings);
        round(server);
        assertEquals(2, inStore("ann").set("cart").size());
        long latest = Instant.parse("2030-01-01T00:05:30Z").toEpochMilli(); // a later mark would replace the right one
        deadlinesOf("ann")
                .forEach(mark -> assertTrue(Long.parseLong(mark.name().split("/", -1)[2], 16) <= latest, mark.name()));

        pass(Duration.ofSeconds(70));
        round(server);

        assertEquals(0, inStore("ann").set("cart").size());
    }

    @Test
    void cartOfAKilledProcess_expiresAtTheFirstVisit() {
        killAfterAChange(processes.start(this::withCarts));
        pass(SURELY_OVER);

        round(processes.start(this::withCarts));

        assertEquals(0, inStore("ann").set("cart").size());
    }

    @Test
    void cartOfAKilledProcess_neverCountsFromAnEarlierChange() {
        abandonCarts("ann");
        pass(TIME_TO_LIVE.minus(DAY));
        killAfterAChange(processes.start(withoutDeadlines(), this::withCarts));
        pass(TIME_TO_LIVE.minus(DAY));

        round(processes.start(this::withCarts));

        assertEquals(2, inStore("ann").set("cart").size());
    }

    @Test
    void cartThatIsUsedOften_hasFewMarks_andStays() {
        int sessions = Scale.isFull() ? 200 : 50;
        for (int session = 0; session < sessions; session++) {
            abandonCarts("ann");
            pass(Duration.ofDays(25).dividedBy(sessions));
        }
        assertTrue(deadlinesOf("ann").size() <= 33, deadlinesOf("ann").size() + " marks");
        Running server = processes.start(this::withCarts);

        pass(TIME_TO_LIVE.minus(DAY));
        round(server);
        assertEquals(1, inStore("ann").set("cart").size());
        pass(DAY.multipliedBy(4));
        round(server);
        assertEquals(0, inStore("ann").set("cart").size());
    }

    @Test
    void leaseOfAnEntry_goesOnAcrossLoadsAndProcesses() {
        Running author = processes.start(this::timed); // it keeps its identity, so the others have different ones
        stored(
                author.space("ann"),
                () -> author.space("ann").expiringMap("codes").put("login", "1", Duration.ofSeconds(30)));
        author.line().cut();
        for (int left = 2; left >= 0; left--) {
            pass(Duration.ofSeconds(10));
            try (Spaces next = processes.start(this::timed).spaces()) {
                assertEquals(left > 0, next.space("ann").expiringMap("codes").containsKey("login"));
            }
        }
    }

    @Test
    void entryThatIsPutDuringAVisit_keepsItsDeadline() {
        Running writer = processes.start(new Line(processes.store).deaf(), this::timed);
        Space ann = writer.space("ann");
        stored(ann, () -> ann.expiringMap("codes").put("first", "1", Duration.ofSeconds(5)));
        Running server = processes.start(new Line(processes.store).deaf(), this::timed);
        pass(Duration.ofSeconds(6));
        Line.Held read = server.line().holdAfter("read");
        CompletableFuture<Void> visit = roundInBackground(server);
        read.awaitArrival();

        stored(ann, () -> ann.expiringMap("codes").put("second", "2", DAY));
        writer.spaces().close();
        read.resume();
        done(visit);

        pass(DAY.multipliedBy(2));
        round(server);
        assertEquals(Map.of(), inStore("ann").expiringMap("codes").snapshot());
    }

    @Test
    void renewalsOfAShortLease_loadNothingElsewhere() {
        Running writer = processes.start(this::timed);
        Running server = processes.start(this::timed);
        Space ann = writer.space("ann");
        for (int beat = 0; beat < 20; beat++) {
            stored(ann, () -> ann.expiringMap("online").put("ann", "here", Duration.ofSeconds(15)));
            pass(Duration.ofSeconds(5));
            round(server);
        }
        assertEquals(0, server.spaces().stats().loads());
        assertTrue(deadlinesOf("ann").size() <= 4);

        writer.line().cut();
        pass(Duration.ofSeconds(11));
        round(server);
        assertTrue(inStore("ann").expiringMap("online").isEmpty());
    }

    @Test
    void oneProcessHasTheTurn_untilItsTimeIsOver() {
        abandonCarts("ann");
        pass(SURELY_OVER);
        Running stalled = processes.start(this::withCarts);
        Running other = processes.start(this::withCarts);
        Line.Held feed = stalled.line().holdBefore("feed");
        CompletableFuture<Void> first = roundInBackground(stalled);
        feed.awaitArrival();

        round(other);
        assertEquals(0, other.spaces().stats().loads());
        systemMillis.addAndGet(11_000);
        round(other);

        assertTrue(inStore("ann").set("cart").isEmpty());
        feed.resume();
        done(first);
        assertEquals(0, stalled.spaces().stats().loads());
    }

    @Test
    void visitWhoseCommitIsLost_leavesTheSpaceDue() {
        abandonCarts("ann");
        pass(SURELY_OVER);
        Running fenced = processes.start(this::withCarts);
        fenced.line().loseLease();
        round(fenced);
        assertEquals(1, deadlinesOf("ann").size());

        pass(Duration.ofSeconds(5));
        round(processes.start(this::withCarts));
        assertTrue(inStore("ann").set("cart").isEmpty());
    }

    @Test
    void damagedSpace_delaysNoOther_andIsTriedLessAndLessOften() throws FencedException {
        abandonCarts("ann", "bob", "cy");
        processes.store.lease(DAY).append(List.of(new Store.Append("bob", 0, List.of(new Store.Change("", new byte[] {99
        })))));
        pass(SURELY_OVER);
        Running server = processes.start(this::withCarts);

        for (int second = 0; second < 100; second++) {
            round(server);
            pass(Duration.ofSeconds(1));
        }

        assertTrue(inStore("ann").set("cart").isEmpty()
                && inStore("cy").set("cart").isEmpty());
        assertEquals(5, server.spaces().stats().failures()); // after 0, 5, 15, 35 and 75 seconds
        assertEquals(1, deadlinesOf("bob").size());
    }

    @Test
    @Tag("long")
    void longUpdate_delaysNoOtherSpace() {
        List<String> all = names("user/", 9);
        abandonCarts(new Line(processes.store), this::withCarts, all);
        Running server = processes.start(this::withCarts);
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        new Thread(() -> server.space("user/0").update(tx -> {
                    begun.complete(null);
                    done(mayEnd);
                }))
                .start();
        done(begun);
        pass(SURELY_OVER);

        CompletableFuture<Void> visits = roundInBackground(server);

        until(() ->
                all.stream().skip(1).allMatch(name -> inStore(name).set("cart").isEmpty()));
        mayEnd.complete(null);
        done(visits);
        assertTrue(inStore("user/0").set("cart").isEmpty());
    }

    @Test
    void spacesWithoutDeadlines_areLoadedOnce_atABoundedRate_byAllProcessesTogether() {
        abandonCarts(withoutDeadlines(), this::withCarts, names("user/", 120));
        List<Running> servers = List.of(processes.start(this::takingOverAll), processes.start(this::takingOverAll));

        for (int expected : new int[] {50, 100, 120, 120}) {
            servers.forEach(this::round);
            servers.forEach(this::round);
            assertEquals(
                    expected,
                    names("user/", 120).stream()
                            .filter(name -> !deadlinesOf(name).isEmpty())
                            .count());
            systemMillis.addAndGet(expected < 120 ? 1_000 : 10_000);
        }
        assertEquals(
                120,
                servers.stream()
                        .mapToLong(each -> each.spaces().stats().loads())
                        .sum());
    }

    @Test
    void commitWithoutADeadline_isFoundAfterTheFirstInspectionToo() {
        Running server = processes.start(this::takingOverAll);
        round(server);
        abandonCarts(withoutDeadlines(), this::withCarts, List.of("ann"));
        pass(SURELY_OVER);
        systemMillis.addAndGet(10_000);

        round(server);

        assertTrue(inStore("ann").set("cart").isEmpty());
    }

    @Test
    void commitWithoutADeadline_isNotHiddenByALaterOne() {
        Running server = processes.start(new Line(processes.store).deaf(), this::withCarts);
        Space ann = server.space("ann");
        stored(ann, () -> ann.counter("visits").increment());
        abandonCarts(withoutDeadlines(), this::withCarts, List.of("ann"));

        stored(ann, () -> ann.counter("visits").increment());

        until(() -> !deadlinesOf("ann").isEmpty());
    }

    @Test
    void timeToLiveThatIsSetLater_reachesStoredSpaces_andAProcessWithoutItDoesNoHarm() {
        abandonCarts(new Line(processes.store), this::timed, List.of("ann"));
        try (Spaces first = processes.start(this::takingOverAll).spaces()) {
            first.engine.dueSpaces.round(systemMillis::get);
            until(first.engine.dueSpaces::isIdle);
        }
        pass(SURELY_OVER);

        round(processes.start(this::timed));
        assertEquals(Set.of("milk"), inStore("ann").set("cart").snapshot());
        round(processes.start(this::withCarts));
        assertEquals(Set.of(), inStore("ann").set("cart").snapshot());
    }

    @Test
    void spacesOfOtherSettings_areNotLoaded_andAreLoggedOnce() {
        abandonCarts(new Line(processes.store), this::timed, List.of("customer/ann"));
        abandonCarts(
                new Line(processes.store),
                builder -> timed(builder).timeToLive("cart", DAY.multipliedBy(999)),
                List.of("customer/bob"));
        abandonCarts(withoutDeadlines(), this::timed, List.of("customer/cy"));
        Running server = processes.start(this::withCarts);

        assertEquals(1, warnings("takeOverExpiry", () -> roundsUntilCartsExpire(server)));
        assertEquals(0, server.spaces().stats().loads());
    }

    private static long warnings(String word, Runnable work) {
        List<String> messages = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.crdt4j.spaces");
        Level before = logger.getLevel();
        logger.setLevel(Level.WARNING);
        logger.setFilter(record -> !messages.add(record.getMessage()));
        try {
            work.run();
        } finally {
            logger.setFilter(null);
            logger.setLevel(before);
        }
        return messages.stream().filter(each -> each.contains(word)).count();
    }

    private UnaryOperator<SpacesBuilder> withDays(Map<String, Integer> timesToLive) {
        return builder -> {
            timesToLive.forEach((prefix, days) -> builder.timeToLive(prefix, DAY.multipliedBy(days)));
            return timed(builder);
        };
    }

    private static Set<String> objectsOf(Space space) {
        return Set.copyOf(space.names("", "", 100));
    }

    private void write(UnaryOperator<SpacesBuilder> settings, String space, List<String> objects) {
        try (Spaces spaces = processes.start(settings).spaces()) {
            objects.forEach(name -> spaces.space(space).set(name).add("milk"));
        }
    }

    /** Starts a process, lets it visit all that is due, and ends it. Returns how often it has warned of overdue data. */
    private long serve(UnaryOperator<SpacesBuilder> settings) {
        return warnings("overdue", () -> {
            Running server = processes.start(settings);
            for (int rounds = 0; rounds < 3; rounds++) {
                systemMillis.addAndGet(60_000);
                round(server);
            }
            assertEquals(0, server.spaces().stats().failures());
            server.spaces().close();
        });
    }

    @Test
    void overdueData_isReportedAtEveryStart_untilItIsTakenOver() {
        abandonCarts("ann");
        UnaryOperator<SpacesBuilder> changed = withDays(Map.of("cart", 33));
        assertEquals(0, serve(changed));
        pass(DAY.multipliedBy(50));

        assertEquals(List.of(1L, 1L), List.of(serve(changed), serve(changed)));
        assertEquals(Set.of("cart"), objectsOf(inStore("ann")));

        assertEquals(0, serve(builder -> changed.apply(builder).takeOverExpiry("ann")));
        assertEquals(Set.of(), objectsOf(inStore("ann")));
        assertEquals(0, serve(changed));
    }

    @Test
    void anyTwoSettings_deleteOnlyWhatTheyAgreeOn_andTheWriterStillDeletesTheRest() {
        List<String> objects = List.of("cart/1", "cart/saved/1", "draft 1;", "other");
        for (int seed = 0; seed < Scale.of(3, 25); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Map<String, Integer> writer = randomDays(random);
            Map<String, Integer> visitor = randomDays(random);
            String space = "seed " + seed + ": " + writer + " and " + visitor;
            write(withDays(writer), space, objects);
            Set<String> left = new TreeSet<>(objects);
            for (int days : List.of(10, 20, 30)) {
                pass(DAY.multipliedBy(12));
                serve(withDays(visitor));
                left.removeIf(name -> daysOf(name, writer) == daysOf(name, visitor)
                        && daysOf(name, writer) > 0
                        && daysOf(name, writer) <= days);
                assertEquals(left, objectsOf(inStore(space)), space);
            }

            serve(withDays(writer));

            left.removeIf(name -> daysOf(name, writer) > 0);
            assertEquals(left, objectsOf(inStore(space)), space);
            assertEquals(List.of(), deadlinesOf(space), space);
        }
    }

    private static Map<String, Integer> randomDays(SplittableRandom random) {
        Map<String, Integer> days = new TreeMap<>();
        for (String prefix : List.of("cart/", "cart/saved/", "draft 1;")) {
            if (random.nextInt(4) > 0) {
                days.put(prefix, (random.nextBoolean() ? 10 : 20) - (prefix.contains("saved") ? 1 : 0));
            }
        }
        return days;
    }

    private static int daysOf(String name, Map<String, Integer> days) {
        return days.keySet().stream()
                .filter(name::startsWith)
                .max(Comparator.comparingInt(String::length))
                .map(days::get)
                .orElse(0);
    }

    @Test
    void sameTimeUnderAnotherPrefix_countsFromTheFirstVisit() {
        write(withDays(Map.of("cart/", 10)), "ann", List.of("cart/1"));
        for (Set<String> left : List.of(Set.of("cart/1"), Set.<String>of())) {
            pass(DAY.multipliedBy(12));
            serve(withDays(Map.of("cart", 10)));
            assertEquals(left, objectsOf(inStore("ann")));
        }
    }

    @Test
    void timeThatItsServiceHasMadeLonger_isNotAppliedByAnotherService() {
        write(withDays(Map.of("cart", 10)), "ann", List.of("cart"));
        pass(DAY);
        serve(builder -> withDays(Map.of("cart", 300)).apply(builder).takeOverExpiry("ann"));
        pass(SURELY_OVER);

        serve(withDays(Map.of("cart", 10, "draft", 1)));

        assertEquals(Set.of("cart"), objectsOf(inStore("ann")));
    }

    @Test
    void entries_stillExpireAfterAFirstTimeToLiveIsSet() {
        try (Spaces first = processes.start(this::timed).spaces()) {
            first.space("ann").expiringMap("codes").put("login", "4711", DAY);
            first.space("ann").set("cart").add("piano");
        }
        for (int start = 0; start < 2; start++) {
            pass(SURELY_OVER);
            serve(this::withCarts);
        }

        assertEquals(Set.of("cart"), objectsOf(inStore("ann")));
    }

    @Test
    void cartThatAnotherServiceCannotRead_keepsItsDeadline() {
        record Item(String name) {}
        UnaryOperator<SpacesBuilder> owner = builder -> withCarts(builder)
                .codec(Codec.builder().register(Item.class, 100).build());
        try (Spaces first = processes.start(owner).spaces()) {
            first.space("ann").set("cart").add(new Item("milk"));
        }
        pass(SURELY_OVER);

        round(processes.start(builder -> withCarts(builder).timeToLive("draft", DAY)));

        assertEquals(1, deadlinesOf("ann").size());
    }

    private void roundsUntilCartsExpire(Running server) {
        round(server);
        pass(SURELY_OVER);
        systemMillis.addAndGet(60_000);
        round(server);
    }

    @Test
    void takeOver_coversOnlyItsPrefixes_alsoIfTheSpacesWereInspectedBefore() {
        List<String> all = List.of("guest/1", "customer/1", "trial/1");
        abandonCarts(new Line(processes.store), this::timed, all);
        round(processes.start(this::withCarts));

        roundsUntilCartsExpire(processes.start(
                builder -> withCarts(builder).takeOverExpiry("guest/").takeOverExpiry("trial/")));

        assertEquals(
                List.of(0, 1, 0),
                all.stream().map(name -> inStore(name).set("cart").size()).toList());
    }

    @Test
    void spaceOfAnotherService_getsADeadlineByAWriteOrATakeOver_andNotByARead() {
        List<String> all = List.of("read", "written", "taken over later");
        abandonCarts(new Line(processes.store), this::timed, all);
        for (int start = 0; start < 2; start++) {
            try (Spaces spaces = processes.start(this::withCarts).spaces()) {
                all.forEach(
                        name -> assertEquals(1, spaces.space(name).set("cart").size()));
                spaces.space("written").counter("visits").increment();
            }
        }

        roundsUntilCartsExpire(processes.start(builder -> withCarts(builder).takeOverExpiry("taken")));

        assertEquals(
                List.of(1, 0, 0),
                all.stream().map(name -> inStore(name).set("cart").size()).toList());
    }

    @Test
    void processThatForgets_deletesTheCartsOfOneThatKeepsTraces_andLeavesTheTraces() {
        Running late = processes.start(
                new Line(processes.store).deaf(),
                builder -> builder.replicas(replica -> replica.time(() -> Instant.parse("2030-01-01T00:00:00Z"))));
        assertEquals(Set.of(), objectsOf(late.space("ann")));
        pass(Duration.ofSeconds(10));
        try (Spaces first = processes.start(this::withCarts).spaces()) {
            first.space("ann").map("prices").put("tea", 1);
            first.space("ann").map("prices").remove("tea");
            first.space("ann").set("cart").add("milk");
        }
        pass(DAY.multipliedBy(20));
        write(this::withCarts, "ann", List.of("cart 2"));
        for (int visit = 0; visit < 2; visit++) {
            pass(DAY.multipliedBy(20));
            serve(builder -> withCarts(builder).forgetAfter(DAY));
        }

        late.space("ann").map("prices").put("tea", 2); // it is older than the removal
        stored(late.space("ann"), () -> {});

        assertEquals(Set.of(), objectsOf(processes.start(this::timed).space("ann")));
    }

    @Test
    void deadlinesOfRelease050_deleteOnlyInSpacesThatAreTakenOver() {
        List<String> both = List.of("customer/ann", "guest/1");
        abandonCarts(withoutDeadlines(), this::timed, both);
        // A server of 0.5.0 gave these marks to all spaces, and a service of an older release has left no trace.
        long stamp = UUID.nameUUIDFromBytes((TIME_TO_LIVE.toMillis() + " 4 cart").getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits()
                & 0xFF_FFFF;
        String turn = "expiry/%06x".formatted(stamp);
        String due = "due/%06x/%016x".formatted(stamp, 0);
        assertTrue(processes.store.mark("$crdt4j", 0, turn, null, Map.of(turn, new byte[24])));
        both.forEach(space -> assertTrue(processes.store.mark(space, 0, due, null, Map.of(due, new byte[24]))));

        roundsUntilCartsExpire(processes.start(builder -> withCarts(builder).takeOverExpiry("guest/")));

        assertEquals(1, inStore("customer/ann").set("cart").size());
        assertEquals(0, inStore("guest/1").set("cart").size());
    }

    @Test
    void processThatInheritsRightsOfAnotherService_passesThemOn_andDeletesNothingUntilItOpensTheSpace()
            throws InterruptedException {
        try (Spaces first = processes.start(this::timed).spaces()) {
            first.space("ann").set("cart").add("piano");
            first.space("ann").boundedCounter("credit").increment(10);
        }
        Running heir = processes.start(this::withCarts);
        var credit = processes.start(this::timed).space("ann").boundedCounter("credit");
        assertTrue(credit.requestRights(1, Processes.LONG));
        assertEquals(1, heir.spaces().stats().loads());

        roundsUntilCartsExpire(heir);
        assertTrue(credit.requestRights(10, Processes.LONG));
        assertEquals(Set.of("piano"), inStore("ann").set("cart").snapshot());
        assertEquals(List.of(), deadlinesOf("ann"));

        assertEquals(Set.of(), heir.space("ann").set("cart").snapshot());
    }
}
