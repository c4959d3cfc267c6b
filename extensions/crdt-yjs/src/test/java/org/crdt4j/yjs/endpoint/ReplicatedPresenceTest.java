// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Users at two nodes, with a clock that the test sets. */
final class ReplicatedPresenceTest {

    private static final String PAGE = "page";
    private static final String ANN = "{\"name\":\"Ann\"}";
    private static final String BOB = "{\"name\":\"Bob\"}";

    private long now;
    private final Replica dublin = replica("dublin");
    private final Replica madrid = replica("madrid");
    private final YEndpoint<String> inDublin = endpoint(dublin);
    private final YEndpoint<String> inMadrid = endpoint(madrid);

    private Replica replica(String name) {
        return Replica.builder(name)
                .type(ReplicatedYDocument.type())
                .ticker(() -> now)
                .open();
    }

    private YEndpoint<String> endpoint(Replica replica) {
        return new YEndpoint<>(replica, (document, user) -> YAccess.WRITE, YLimits.defaults(), () -> now);
    }

    @AfterEach
    void close() {
        dublin.close();
        madrid.close();
    }

    private void synchronise() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }

    private void pass(long nanos) {
        now += nanos;
        inDublin.resume();
        inMadrid.resume();
        synchronise();
    }

    private static Map<Long, String> seenBy(Browser browser) {
        browser.talk();
        return browser.present;
    }

    @Test
    void visitsThatHaveEnded_leaveNoTrace() {
        for (long client = 1; client <= 50; client++) {
            Browser visitor = Browser.open(inDublin, PAGE, "ann");
            visitor.say(client, 1, ANN);
            pass(ReplicatedPresence.PAUSE.toNanos());
            visitor.session().close();
            pass(ReplicatedPresence.PAUSE.toNanos());
        }
        long bytes = madrid.explain("yjs-presence/" + PAGE).orElseThrow().bytes();
        assertTrue(bytes < 10, bytes + " bytes");
    }

    @Test
    void usersAtTwoNodes_seeEachOtherUntilTheyLeave() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        ann.say(7, 1, ANN);
        synchronise();
        Browser bob = Browser.open(inMadrid, PAGE, "bob");
        assertEquals(Map.of(7L, ANN), seenBy(bob), "who was there before");
        bob.say(8, 1, BOB);
        synchronise();
        assertEquals(Map.of(7L, ANN, 8L, BOB), seenBy(ann));
        ann.session().close();
        pass(ReplicatedPresence.PAUSE.toNanos());
        assertEquals(Map.of(8L, BOB), seenBy(bob));
    }

    @Test
    void movingCursor_isSentAFewTimesASecond() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        Browser bob = Browser.open(inMadrid, PAGE, "bob");
        long before = dublin.stats().localEvents();
        for (int clock = 1; clock <= 100; clock++) {
            ann.say(7, clock, "{\"cursor\":" + clock + "}");
        }
        assertEquals(1, dublin.stats().localEvents() - before);
        pass(ReplicatedPresence.PAUSE.toNanos());
        assertEquals(2, dublin.stats().localEvents() - before);
        assertEquals(Map.of(7L, "{\"cursor\":100}"), seenBy(bob));
    }

    @Test
    void usersOfAFailedNode_disappearAfterTheLease() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        ann.say(7, 1, ANN);
        synchronise();
        Browser bob = Browser.open(inMadrid, PAGE, "bob");
        now += ReplicatedPresence.LEASE.toNanos() / 2;
        inMadrid.resume();
        assertEquals(Map.of(7L, ANN), seenBy(bob));
        now += ReplicatedPresence.LEASE.toNanos();
        inMadrid.resume();
        assertEquals(Map.of(), seenBy(bob));
    }

    @Test
    void userWhoMovesToAnotherNode_staysVisible_thoughTheFirstNoticesLate() {
        Browser first = Browser.open(inDublin, PAGE, "ann");
        first.say(7, 1, ANN);
        synchronise();
        Browser bob = Browser.open(inMadrid, PAGE, "bob");
        Browser second = Browser.open(inMadrid, PAGE, "ann");
        second.say(7, 2, ANN);
        first.session().close();
        pass(ReplicatedPresence.PAUSE.toNanos());
        pass(ReplicatedPresence.PAUSE.toNanos());
        assertEquals(Map.of(7L, ANN), seenBy(bob));
        assertEquals(Map.of(7L, ANN), seenBy(Browser.open(inDublin, PAGE, "carol")));
    }

    @Test
    void browserThatLeavesAfterTheReplicaWasClosed_doesNoHarm() {
        Browser ann = Browser.open(inDublin, PAGE, "ann");
        ann.say(7, 1, ANN);
        dublin.close();
        ann.session().close();
        inDublin.resume();
        assertEquals(0, inDublin.sessions(PAGE));
        assertTrue(ann.closeCode == 0);
    }
}
