// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.junit.jupiter.api.Test;

/** Tokens cover what is visible beyond the version. {@code MonotonicReadsTest} has the law for all types. */
class ReadTokenTest {

    private Instant now = Instant.EPOCH;

    private final Replica writer = open(1);
    private final Replica eu = open(2);
    private final Replica us = open(3);

    private Replica open(int number) {
        return SmallMessages.of(Replica.builder("replica-" + number))
                .id(ReplicaId.of(number))
                .time(() -> now)
                .retention(Duration.ofMinutes(1))
                .open();
    }

    private byte[] add(String set, String element) {
        return Talk.push(writer, replica -> replica.set(set).add(element));
    }

    private static boolean accepts(Replica replica, ReadToken token) throws InterruptedException {
        return replica.await(ReadToken.parse(token.toText()), Duration.ZERO);
    }

    @Test
    void tokenWithoutGaps_hasTheTextOfTheVersion() {
        eu.receive(add("tags", "a"));
        eu.counter("sold").increment();
        assertEquals(eu.version().toText(), eu.readToken().toText());
        assertEquals(eu.readToken(), ReadToken.parse(eu.version().toText()));
        assertEquals("", us.readToken().toText());
    }

    @Test
    void pushAheadOfALostOne_isAwaited() throws Exception {
        byte[] first = add("tags", "a");
        byte[] second = add("cart", "milk");
        eu.receive(second);
        assertEquals(VersionVector.empty(), eu.version());

        CompletableFuture<Boolean> seen = us.awaitAsync(eu.readToken(), Duration.ofDays(1));
        us.receive(first);
        assertFalse(accepts(us, eu.readToken()));
        us.receive(second);
        assertTrue(seen.get(2, TimeUnit.MINUTES));
    }

    @Test
    void rowsOfAnAnswerWithoutItsEnd_areAwaited() throws Exception {
        add("cart", "milk");
        add("tags", "a");
        eu.receive(Talk.answer(writer, eu).get(0));
        assertEquals(Set.of("milk"), eu.set("cart").snapshot());
        ReadToken token = eu.readToken();
        assertFalse(accepts(us, token));
        Talk.exchange(writer, us);
        assertTrue(accepts(us, token));
    }

    @Test
    void gapThatNeverCloses_doesNotBlockReplicasWithTheSameData() throws Exception {
        add("tags", "lost with the writer");
        byte[] cart = add("cart", "milk");
        byte[] wishes = add("wishes", "tea");
        eu.receive(cart);
        eu.receive(wishes);
        us.receive(wishes);
        ReadToken token = eu.readToken();
        assertTrue(accepts(eu, token));
        assertFalse(accepts(us, token), "its latest event is the same, but it lacks the cart");

        us.counter("sold").increment();
        Talk.among(eu, us);
        assertEquals(0, us.version().get(writer.id()));
        assertTrue(accepts(us, token));
        assertTrue(accepts(eu, us.readToken()));
    }

    /* This is a known limit, which the page on replica IDs states. */
    @Test
    void gapOfARetiredWriter_staysInTheTokensOfLaterReplicas() throws Exception {
        eu.receive(add("tags", "a"));
        add("tags", "lost with the writer");
        eu.receive(add("cart", "milk"));
        eu.retire(writer.id());
        Talk.among(eu, us);
        assertEquals(List.of(eu.id()), us.version().origins());
        assertEquals(List.of(writer.id()), us.readToken().gaps().origins());
        assertTrue(accepts(eu, us.readToken()));
    }

    private void dropCartAndScanItsRange() {
        writer.set("cart").delete();
        writer.digest();
        now = now.plus(Duration.ofHours(1));
        writer.digest();
        byte[] firstRange = Talk.answer(writer, eu).get(0);
        Talk.replies(eu, firstRange).forEach(pull -> Talk.replies(writer, pull).forEach(eu::receive));
    }

    @Test
    void removalByAnIncompleteScan_isAwaited() throws Exception {
        List.of("cart", "tags", "wishes").forEach(set -> add(set, "milk"));
        Talk.among(writer, eu, us);
        dropCartAndScanItsRange();
        assertEquals(Set.of(), eu.set("cart").snapshot());
        assertEquals(us.version(), eu.version());
        ReadToken token = eu.readToken();
        assertTrue(accepts(eu, token));
        assertFalse(accepts(us, token));
        Talk.among(writer, us);
        assertTrue(accepts(us, token));
    }

    @Test
    void removalThatAnIncompleteScanHasPassedOn_isAwaited() throws Exception {
        List.of("cart", "tags", "wishes").forEach(set -> add(set, "milk"));
        Talk.among(writer, eu, us);
        add("cart", "tea");
        Replica asia = open(4);
        Talk.among(writer, eu, asia);
        dropCartAndScanItsRange();
        eu.messagesSince(us.version()).forEachRemaining(us::receive);
        assertEquals(Set.of(), us.set("cart").snapshot());
        assertEquals(Set.of("milk", "tea"), asia.set("cart").snapshot());
        ReadToken token = us.readToken();
        assertFalse(accepts(asia, token));
        Talk.among(writer, asia);
        assertTrue(accepts(asia, token));
    }

    @Test
    void versionOfAChange_includesIt_andNeverFalls() {
        List<VersionVector> versions = new ArrayList<>();
        eu.onChange("", change -> versions.add(change.version()));
        add("cart", "milk");
        add("tags", "a");
        Talk.answer(writer, eu).forEach(eu::receive);
        add("lost", "x");
        eu.receive(add("cart", "tea"));
        eu.counter("sold").increment();
        assertEquals(
                List.of("1=1", "1=2", "1=4", "1=4,2=1"),
                versions.stream().map(VersionVector::toText).toList(),
                "the version never falls, although the last change is on another object");
    }

    @Test
    void otherText_isRefused() {
        for (String text : List.of("milk", "1=2~milk", "1=2~1=3~", "1=2,")) {
            String message = assertThrows(CorruptDataException.class, () -> ReadToken.parse(text))
                    .getMessage();
            assertTrue(message.startsWith("'" + text + "' is not a read token"), message);
        }
    }
}
