// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.junit.jupiter.api.Test;

class RecentEventsTest {

    private static final ReplicaId ORIGIN = ReplicaId.of(1);

    private static final int MAX = 4_096;

    private final RecentEvents events = new RecentEvents(MAX, Integer.MAX_VALUE);
    private final List<Message.AnyPush> added = new ArrayList<>();

    private void add(int length) {
        int number = added.size() + 1;
        Message.Row row =
                new Message.Row("object", "type", VersionVector.empty(), CausalContext.empty(), new byte[length]);
        Message.AnyPush event = new Message.Push(ORIGIN, number, number, number - 1, row);
        added.add(event);
        events.add(event);
    }

    private List<Message.AnyPush> last(int count) {
        return events.find(new CausalContext.Builder()
                .add(ORIGIN, added.size() - count + 1, added.size())
                .build());
    }

    private void assertKept(int count) {
        List<Message.AnyPush> found = last(count);
        assertEquals(count, found.size());
        for (int i = 0; i < count; i++) {
            assertSame(added.get(added.size() - count + i), found.get(i));
        }
    }

    @Test
    void latestEvents_areFoundInOrder_howeverManyCame() {
        Random random = new Random(1);
        for (int i = 0; i < 3 * MAX; i++) {
            add(random.nextInt(100));
            if (i % 97 == 0) {
                assertKept(Math.min(1 + random.nextInt(500), added.size()));
            }
        }
    }

    @Test
    void longEvents_pushOutOlderOnes() {
        add(10);
        add(600_000);
        assertKept(2);
        add(600_000);
        assertEquals(List.of(), last(2));
        assertKept(1);
        add(2_000_000);
        assertEquals(List.of(), last(1));
        add(10);
        assertKept(1);
    }

    @Test
    void clear_leavesNone() {
        add(10);
        events.clear();
        assertEquals(List.of(), last(1));
        add(10);
        assertKept(1);
    }

    @Test
    void lostEvent_isResentWithTheEarlierOnesOfOthers_butNotWithThoseInTransit() {
        Message.Row row = new Message.Row("text", "type", VersionVector.empty(), CausalContext.empty(), new byte[1]);
        ReplicaId other = ReplicaId.of(2);
        Message.AnyPush earlier = new Message.Push(other, 1, 1, 0, row);
        events.add(earlier);
        add(1);
        events.add(new Message.Push(other, 2, 2, 1, row));
        add(1);
        CausalContext received =
                new CausalContext.Builder().add(ORIGIN, 1, 2).add(other, 1, 2).build();

        Message.Pull lacksTheFirst = new Message.Pull(VersionVector.empty(), false, CausalContext.of(ORIGIN, 2));

        assertEquals(List.of(earlier, added.get(0)), events.missedBy(lacksTheFirst, received));
    }
}
