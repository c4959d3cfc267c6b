// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.document.Document;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes of a cluster are upgraded one by one, so replicas of a released version and of today's exchange messages. */
@Tag("slow")
@Tag("thresholds")
final class OldAndNewReplicasTest {
    private AnyReplica old;
    private AnyReplica today;

    @BeforeEach
    void open() {
        old = ReleasedVersion.last().start(AnyReplica.class, ReplicaProgram.class);
        today = new ReplicaProgram();
        old.open(1);
        today.open(2);
    }

    @Test
    void theOldOne_runsOnReleasedClasses() {
        assertNotEquals(ReplicaProgram.class, old.getClass());
        assertEquals(ReplicaProgram.class.getName(), old.getClass().getName());
    }

    @Test
    void digests_bringBothToTheSameValues() {
        old.changeEveryType("eu");
        today.changeEveryType("us");
        Conversation.between(old, today);
        assertSame();
    }

    @Test
    void pushes_areUnderstoodBothWays() {
        old.changeEveryType("eu");
        old.pushes().forEach(today::receive);
        assertSame();
        today.changeEveryType("us");
        today.pushes().forEach(old::receive);
        assertSame();
    }

    @Test
    void everything_isUnderstoodByOneThatHasNothing() {
        today.changeEveryType("us");
        today.everything().forEach(old::receive);
        assertSame();
    }

    @Test
    void removesAndLaterWrites_winAtBoth() {
        today.add("set", "a");
        today.put("map", "k", 1);
        Conversation.between(old, today);
        old.remove("set", "a");
        old.put("map", "k", 2);
        old.increment("counter", 5);
        today.add("set", "b");
        Conversation.between(old, today);
        assertEquals("{b}", today.set("set"));
        assertEquals("{b}", old.set("set"));
        assertEquals("{k=2}", today.map("map"));
        assertEquals("{k=2}", old.map("map"));
        assertEquals("5", today.counter("counter"));
    }

    @Test
    void fewChanges_areFoundBetweenLargeStates() {
        today.changeEveryType("us");
        Conversation.between(old, today);
        for (int i = 0; i < 5_000; i++) {
            today.add("set", "more " + i);
        }
        Conversation.between(old, today);
        old.remove("set", "element-3");
        today.remove("set", "more 17");
        today.add("set", "last");
        Conversation.between(old, today);
        assertSame();
    }

    @Test
    void audit_findsNoDifferenceInAnyType() {
        old.changeEveryType("eu");
        today.changeEveryType("us");
        Conversation.between(old, today);
        Replica auditor = EveryType.replica("auditor").open();
        old.everything().forEach(auditor::receive);
        assertEquals(List.of(), today.receive(Conversation.steady(auditor::digest)), "the versions are equal");
        byte[] audit = auditor.parts().audit().orElseThrow();
        assertEquals(List.of(), old.receive(audit));
        assertEquals(List.of(), today.receive(audit));
    }

    @Test
    void audit_findsNoDifferenceInRecordsOfAMap() {
        Replica writer = EveryType.replica("writer").open();
        writer.mapOf("places", Document.type())
                .update("hall", place -> place.write(new EveryType.Place("Bern", 40, true)));
        writer.deltasSince(VersionVector.empty()).forEach(old::receive);
        assertEquals(writer.version().toText(), old.version());
        assertEquals(List.of(), old.receive(writer.parts().audit().orElseThrow()));
    }

    private void assertSame() {
        assertEquals(old.valuesOfEveryType(), today.valuesOfEveryType());
        assertEquals(old.version(), today.version());
    }
}
