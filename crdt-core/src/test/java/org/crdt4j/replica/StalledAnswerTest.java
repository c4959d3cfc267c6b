// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Iterator;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An answer takes longer than the retention. */
final class StalledAnswerTest {

    private final Replica sender = open("sender");
    private final Replica peer = open("peer");

    private static Replica open(String name) {
        return SmallMessages.of(Replica.builder(name)).retention(Duration.ZERO).open();
    }

    @Test
    void objectThatTakesTheNameOfADroppedOne_arrives() {
        sender.set("queue").add("old");
        Talk.exchange(sender, peer);
        sender.counter("first").increment();
        sender.set("queue").delete();
        Iterator<byte[]> answer = sender.messagesSince(peer.version());
        peer.receive(answer.next());

        sender.digest();
        sender.set("queue").add("new");
        sender.set("other").add("brief");
        sender.set("other").delete();
        sender.digest();
        assertEquals(2, sender.stats().collected());
        answer.forEachRemaining(peer::receive);
        Talk.among(sender, peer);

        assertEquals(Set.of("new"), peer.set("queue").snapshot());
        assertEquals(0, sender.stats().divergences() + peer.stats().divergences());
    }
}
