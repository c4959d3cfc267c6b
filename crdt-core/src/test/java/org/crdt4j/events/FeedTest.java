// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.DAY;
import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.START;
import static org.crdt4j.events.Replicas.storedKeys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FeedTest {
    private final Replicas world = new Replicas();
    private final Feed<String> feed = Feed.of(world.a, "feed", LATENESS, DAY);

    private static List<String> ids(List<Feed.Post<String>> page) {
        return page.stream().map(Feed.Post::id).toList();
    }

    @Test
    void pages_neitherRepeatNorSkip() {
        List.of("a", "b", "c.1", "d").forEach(id -> feed.post(id, id, START));
        String cursor = feed.newest(2).get(1).cursor();
        feed.delete("c.1", START);
        feed.post("e", "new", START);
        feed.edit("a", "edited", world.ago(-5));
        assertEquals(List.of("b", "a"), ids(feed.before(cursor, Integer.MAX_VALUE)));
        for (String text : List.of("", "1.2", "x.y.z", Long.MAX_VALUE + ".2000000000.a")) {
            assertThrows(IllegalArgumentException.class, () -> feed.before(text, 1));
        }
    }

    @Test
    void reply_waitsForALimitedTime() {
        feed.reply("b", "lost", "", world.ago(10));
        feed.reply("c", "b", "", START);
        feed.reply("self", "self", "", world.ago(20));
        feed.upkeep();
        assertEquals(List.of(), feed.newest(9));
        feed.withReplyWait(Duration.ofSeconds(5)).upkeep();
        assertEquals(List.of("c", "b", "self"), ids(feed.newest(9)));
    }

    @Test
    void reply_staysWhenItsParentIsDropped() {
        feed.post("a", "", START);
        world.pass(DAY.plus(HOUR));
        feed.reply("b", "a", "", world.now);
        world.pass(Duration.ofMinutes(2));
        feed.upkeep();
        assertEquals(List.of("b"), ids(feed.newest(9)));
        assertEquals(Set.of("b"), storedKeys(world.a, "feed"));
    }

    @Test
    void deepThread_appearsWithItsFirstPost() {
        for (int id = 1; id < 5000; id++) {
            feed.reply("p" + id, "p" + (id - 1), "", START);
        }
        assertEquals(List.of(), feed.newest(1));
        feed.post("p0", "", START);
        assertEquals(5000, feed.newest(9999).size());
    }

    @Test
    void deletion_erasesTheContent() {
        feed.post("a", "secret", START);
        feed.delete("a", START);
        assertEquals(Arrival.REPEATED, feed.edit("a", "secret", world.ago(-1)));
        assertEquals(Arrival.REPEATED, feed.post("a", "secret", START));
        assertFalse(world.a.plainValue("feed").toString().contains("secret"));
    }

    @Test
    void listener_readsTheEventOfAPeer() {
        List<String> seen = new ArrayList<>();
        world.a.onChange("feed", change -> seen.addAll(ids(feed.newest(1))));
        Feed.of(world.b, "feed", LATENESS, DAY).post("a", "", START);
        world.sync();
        assertEquals(List.of("a"), seen);
    }
}
