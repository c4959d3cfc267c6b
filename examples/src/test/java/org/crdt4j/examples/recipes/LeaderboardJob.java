// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.crdt4j.examples.recipes.Cluster.Member;
import org.crdt4j.examples.recipes.Leaderboard.Score;

/** Delivers events, a third of them again at any pod, and compares the top ten with the sums of a list of them. */
final class LeaderboardJob implements Cluster.Job<Leaderboard> {

    private record Event(String id, String player, int points, Instant until, List<Integer> writes) {}

    private final Duration window;
    private final Map<String, Event> ledger = new HashMap<>();
    private final List<Event> current = new ArrayList<>();
    private final Map<Integer, List<Score>> heard = new HashMap<>();

    LeaderboardJob(Duration window) {
        this.window = window;
    }

    @Override
    public Leaderboard start(Member<Leaderboard> member) {
        heard.put(member.pod, List.of());
        return new Leaderboard(member.replica, member.clock, "game", 10, top -> heard.put(member.pod, top));
    }

    @Override
    public void work(Cluster<Leaderboard> cluster) {
        Random random = cluster.random;
        current.removeIf(event -> event.until().plusSeconds(90).isBefore(cluster.now()));
        Instant until = cluster.now().plus(window);
        Event event = new Event(
                "event-" + ledger.size(),
                "player/" + random.nextInt(25),
                1 + random.nextInt(9),
                until,
                new ArrayList<>());
        ledger.put(event.id(), event);
        current.add(event);
        deliver(cluster, event);
        if (random.nextInt(3) == 0) {
            deliver(cluster, current.get(random.nextInt(current.size())));
        }
    }

    private static void deliver(Cluster<Leaderboard> cluster, Event event) {
        Member<Leaderboard> member = cluster.anyMember();
        boolean isCounted = member.job.add(event.id(), event.player(), event.points(), event.until());
        assertEquals(member.clock.instant().isBefore(event.until()), isCounted);
        if (isCounted) {
            event.writes().add(cluster.wroteAt(member));
        }
    }

    @Override
    public void check(Cluster<Leaderboard> cluster, Member<Leaderboard> member) {
        // The end of an event is not exact, so the replica decides about the events that are near or past it.
        Set<String> stored = member.replica
                .<String, String>expiringMap("leaderboard/game")
                .snapshot()
                .keySet();
        Set<String> counted = new HashSet<>(stored);
        Instant soon = cluster.now().plus(Cluster.CLOCK_ERROR);
        current.stream()
                .filter(event -> !cluster.hasJumpingClocks())
                .filter(event ->
                        event.until().isAfter(soon) && event.writes().stream().anyMatch(member::knows))
                .forEach(event -> counted.add(event.id()));
        Map<String, Long> sums = new HashMap<>();
        for (String id : counted) {
            Event event = Objects.requireNonNull(ledger.get(id));
            sums.merge(event.player(), (long) event.points(), Long::sum);
            if (!cluster.hasJumpingClocks() && cluster.sinceLastFault().compareTo(window.plusMinutes(2)) > 0) {
                assertTrue(
                        event.until().plus(Cluster.CLOCK_ERROR).isAfter(cluster.now()), () -> event + " still counts");
            }
        }
        List<Score> expected = sums.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .limit(10)
                .map(sum -> new Score(sum.getKey(), sum.getValue()))
                .toList();
        assertEquals(expected, member.job.top());
        assertEquals(expected, heard.get(member.pod));
    }

    @Override
    public void stop(Member<Leaderboard> member) {
        member.job.close();
    }
}
