// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.junit.jupiter.api.Test;

/** What code needs that keeps the changes of replicas in a log. */
final class LoggedReplicaTest {

    private final List<LocalEvent> log = new ArrayList<>();

    private Replica logged(String name) {
        Replica replica = Replica.builder(name).open();
        replica.parts().onLocalEvent(log::add);
        return replica;
    }

    @Test
    void eventsFollowEachOther_andTheLastNumberIsInTheVersion() {
        Replica replica = logged("a");
        replica.<String>set("tags").addAll(Set.of("x", "y"));
        replica.update(tx -> {
            tx.counter("sold").increment();
            tx.<String>set("tags").remove("x");
        });
        long next = 1;
        for (LocalEvent event : log) {
            assertEquals(next, event.first());
            assertTrue(event.isWhole());
            next = event.last() + 1;
        }
        assertEquals(2, log.size());
        assertEquals(next - 1, replica.version().get(replica.id()));
    }

    @Test
    void reactionSaysWhetherAnEventIsInPlace() {
        Replica writer = logged("a");
        writer.counter("sold").increment();
        writer.counter("sold").increment();
        Replica reader = Replica.builder("b").open();
        assertEquals(
                Reaction.Outcome.WAITING, reader.receive(log.get(1).message()).outcome());
        assertEquals(
                Reaction.Outcome.APPLIED, reader.receive(log.get(0).message()).outcome());
        assertEquals(
                Reaction.Outcome.APPLIED, reader.receive(log.get(1).message()).outcome());
        assertEquals(2, reader.counter("sold").value());
    }

    @Test
    void reactionSaysThatAnAnswerBuildsOnWhatIsMissing() {
        Replica writer = logged("a");
        writer.counter("sold").increment();
        VersionVector before = writer.version();
        writer.counter("sold").increment();
        Replica reader = Replica.builder("b").open();
        assertTrue(writer.deltasSince(before).stream()
                .anyMatch(message -> reader.receive(message).outcome() == Reaction.Outcome.WAITING));
        assertTrue(writer.deltasSince(VersionVector.empty()).stream()
                .allMatch(message -> reader.receive(message).outcome() == Reaction.Outcome.APPLIED));
        assertEquals(2, reader.counter("sold").value());
    }

    @Test
    void messagesAreMadeOneByOne_whileTheReplicaChanges() {
        Replica writer = Replica.builder("a").open();
        for (int index = 0; index < 3_000; index++) {
            writer.<String>set("set" + index).add("x".repeat(100));
        }
        Replica reader = Replica.builder("b").open();
        VersionVector before = writer.version();
        int messages = 0;
        for (Iterator<byte[]> left = writer.messagesSince(VersionVector.empty()); left.hasNext(); messages++) {
            reader.receive(left.next());
            writer.counter("sent").increment();
        }
        assertTrue(messages > 2, messages + " messages");
        assertTrue(reader.version().covers(before));
        writer.deltasSince(reader.version()).forEach(reader::receive);
        assertEquals(messages, reader.counter("sent").value());
    }

    @Test
    void identityGoesOn_whenAllItsEventsWereTaken() {
        Replica before = logged("a");
        before.counter("sold").increment(5);
        before.<String>set("tags").add("x");
        ReplicaId replicaId = before.id();
        before.close();

        Replica after = Replica.builder("a again").open();
        log.forEach(event -> after.receive(event.message()));
        assertTrue(after.parts().succession().resume(replicaId, 7));
        assertEquals(replicaId, after.id());
        after.parts().onLocalEvent(log::add);
        after.counter("sold").increment(1);
        after.<String>set("tags").remove("x");

        Replica reader = Replica.builder("b").open();
        log.forEach(event -> assertEquals(
                Reaction.Outcome.APPLIED, reader.receive(event.message()).outcome()));
        assertEquals(6, reader.counter("sold").value());
        assertEquals(Set.of(), reader.<String>set("tags").elements());
        assertEquals(1, reader.version().size());
        Invariants.check(reader);
        Invariants.check(after);
    }

    @Test
    void identityStays_whenAnEventIsMissing() {
        Replica before = logged("a");
        before.counter("sold").increment(5);
        before.counter("sold").increment(5);
        Replica after = Replica.builder("a again").open();
        after.receive(log.get(1).message());
        assertFalse(after.parts().succession().resume(before.id(), 7));
        after.receive(log.get(0).message());
        assertTrue(after.parts().succession().resume(before.id(), 7));
    }
}
