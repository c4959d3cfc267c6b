// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gossip nodes of the last release and of today share rides, payments, a feed and a stock. */
@Tag("long")
final class MixedEventNodesTest {
    private static final String TEA = "tea";
    private static final List<String> CALLS = List.of(
            "put", "put", "remove", "open", "confirm", "reject", "post", "reply", "edit", "erase", "deliver", "order",
            "order", "cancel");
    private static final int IDS_OF_AN_HOUR = 4;
    private static final int BUSY_HOURS = Scale.isFull() ? 24 : 9;

    private final List<AnyEventNode> running = new ArrayList<>();
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        running.forEach(AnyEventNode::stop);
    }

    private static AnyEventNode released() {
        return ReleasedVersion.last().start(AnyEventNode.class, EventNodeProgram.class);
    }

    private <T extends AnyEventNode> T start(T node, String name, AnyEventNode... seeds) {
        node.start(
                directory,
                name,
                () -> now,
                Stream.of(seeds).map(AnyEventNode::address).toList());
        running.add(node);
        return node;
    }

    private static void exchange(List<AnyEventNode> cluster) throws InterruptedException {
        for (AnyEventNode from : cluster) {
            for (AnyEventNode to : cluster) {
                assertTrue(to.await(from.version()));
            }
        }
    }

    /* An ID is used for two hours, so its events collide and come in any order, often with equal times. The last hours have none. */
    @Test
    void allShowAndDoWhatOneReleasedNodeDoesWithAllEvents() throws InterruptedException {
        long seed = Long.getLong("crdt4j.seed", 1);
        System.out.println("-Dcrdt4j.seed=" + seed);
        Random random = new Random(seed);
        AnyEventNode alone = start(released(), "alone");
        AnyEventNode old = start(released(), "old");
        AnyEventNode first = start(new EventNodeProgram(), "first", old);
        List<AnyEventNode> cluster =
                new ArrayList<>(List.of(old, first, start(new EventNodeProgram(), "second", old, first)));
        Set<String> expected = new TreeSet<>();
        Set<String> actions = new TreeSet<>();
        for (int hour = 0; hour < BUSY_HOURS + 6; hour++) {
            now = now.plus(Duration.ofHours(1));
            for (int count = 0; hour < BUSY_HOURS && count < 30; count++) {
                recordAtRandom(random, hour, alone, cluster);
            }
            Collections.shuffle(cluster, random);
            for (AnyEventNode node : cluster) {
                assertEquals(now, node.completeAsOf(List.of("old", "first", "second")));
            }
            for (AnyEventNode node : cluster) {
                actions.addAll(node.upkeep(now));
                exchange(cluster);
            }
            expected.addAll(alone.upkeep(now));
            List<String> ids = IntStream.range((hour - 5) * IDS_OF_AN_HOUR, (hour + 2) * IDS_OF_AN_HOUR)
                    .mapToObj(Integer::toString)
                    .toList();
            for (AnyEventNode node : cluster) {
                assertIterableEquals(alone.shown(TEA, ids), node.shown(TEA, ids), "hour " + hour);
            }
        }
        assertEquals(expected, actions);
        for (String end : List.of("/confirmed", "/rejected", "/oversold")) {
            assertTrue(actions.stream().anyMatch(key -> key.endsWith(end)), end);
        }
    }

    private void recordAtRandom(Random random, int hour, AnyEventNode alone, List<AnyEventNode> cluster) {
        String call = CALLS.get(random.nextInt(CALLS.size()));
        int id = hour * IDS_OF_AN_HOUR + random.nextInt(2 * IDS_OF_AN_HOUR);
        String detail = switch (call) {
            case "confirm", "reject" -> "bank";
            case "reply" -> Integer.toString(id - 1 - random.nextInt(3));
            default -> TEA;
        };
        int number = 1 + random.nextInt(5);
        Instant time = now.minus(Duration.ofMinutes(30L * random.nextInt(4)));
        alone.record(call, Integer.toString(id), detail, number, time);
        for (int copies = 1 + random.nextInt(2); copies > 0; copies--) {
            cluster.get(random.nextInt(cluster.size())).record(call, Integer.toString(id), detail, number, time);
        }
    }
}
