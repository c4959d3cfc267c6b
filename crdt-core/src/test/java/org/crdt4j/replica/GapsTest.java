// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Message;
import org.junit.jupiter.api.Test;

/** A peer that lacks a few events among many gets what it lacks, and not once more what it has. */
class GapsTest {

    private static final int ARTICLES = 2_000;

    private final Replica eu = replica(1);
    private final Replica us = replica(2);

    /* too few events are kept to be sent again one by one */
    private static Replica replica(long id) {
        return Replica.builder("replica" + id)
                .id(ReplicaId.of(id))
                .batchLimits(BatchLimits.STANDARD.withRecentEvents(10))
                .open();
    }

    private static void sell(Replica replica, int article) {
        replica.update(books -> {
            books.counter("stock/" + article).increment(-1);
            books.<Long, String>map("journal/" + article).put(replica.version().get(replica.id()), "one sold");
        });
    }

    private void sellAll() {
        for (int article = 0; article < ARTICLES; article++) {
            sell(eu, article);
        }
    }

    private static long bytes(List<byte[]> messages) {
        return messages.stream().mapToLong(message -> message.length).sum();
    }

    private List<byte[]> answer(byte[] question) {
        return Talk.replies(eu, question);
    }

    private byte[] question() {
        List<byte[]> questions = Talk.replies(us, eu.digest());
        assertEquals(Message.Pull.class, Talk.decode(questions.get(0)).getClass());
        return questions.get(0);
    }

    private void assertAgree() {
        Invariants.check(eu);
        Invariants.check(us);
        assertEquals(eu.version(), us.version());
        for (int article = 0; article < ARTICLES; article++) {
            assertEquals(
                    eu.counter("stock/" + article).value(),
                    us.counter("stock/" + article).value());
            assertEquals(
                    eu.map("journal/" + article).snapshot(),
                    us.map("journal/" + article).snapshot());
        }
    }

    @Test
    void objectsOnWhichThePeerHasEverything_areLeftOut() {
        List<byte[]> pushes = Talk.pushes(eu, replica -> sellAll());
        pushes.remove(7);
        pushes.forEach(us::receive);
        List<byte[]> answer = answer(question());
        answer.forEach(us::receive);
        assertAgree();
        assertEquals(2, us.stats().rowsJoined(), "the two objects of one lost event");
        assertTrue(bytes(answer) < 500, () -> bytes(answer) + " bytes");
    }

    @Test
    void objectsOnWhichEventsWait_areSent() {
        List<byte[]> pushes = Talk.pushes(eu, replica -> {
            sellAll();
            sell(replica, 7);
            sell(replica, 8);
        });
        pushes.remove(7);
        pushes.forEach(us::receive);
        assertEquals(1, us.stats().holes(), "the second sale of article 7 waits");
        answer(question()).forEach(us::receive);
        assertAgree();
        assertEquals(2, us.stats().rowsJoined());
    }

    @Test
    void answerForWhatAReplicaHad_isNotTakenForCompleteByOneThatHasForgottenIt() {
        List<byte[]> pushes = Talk.pushes(eu, replica -> sellAll());
        pushes.remove(7);
        pushes.forEach(us::receive);
        Replica forgetful = replica(3);
        answer(question()).forEach(forgetful::receive);
        assertNotEquals(eu.version(), forgetful.version());
        Talk.among(eu, forgetful);
        assertEquals(eu.version(), forgetful.version());
        assertEquals(eu.names(), forgetful.names());
    }

    @Test
    void messageOfAnAnswerThatIsLost_comesAgainAlone() {
        sellAll();
        List<byte[]> answer = answer(question());
        List<byte[]> requests = new ArrayList<>();
        for (int index = 0; index < answer.size(); index++) {
            if (index != 3) {
                us.receive(answer.get(index)).replies().forEachRemaining(requests::add);
            }
        }
        assertEquals(1, requests.size());
        List<byte[]> again = answer(requests.get(0));
        again.forEach(us::receive);
        assertAgree();
        assertEquals(2, again.size(), "the lost message, and the end of the answer");
        assertTrue(answer.size() > 8, () -> answer.size() + " messages");
    }
}
